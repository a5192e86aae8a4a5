//! Which tools the playground shows, and its main button.

use crate::view::steps::StepButton;
use serde::{Deserialize, Serialize};

/// The page outside an article.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PlaygroundView {
    /// False only on the first screen of a new visitor.
    pub has_all_tools: bool,
    /// The tools that nothing has needed yet.
    pub hidden: Vec<ToolGroup>,
    /// The next step of a tour or of the narration.
    pub main: Option<StepButton>,
    /// Whether the first tour is under way or just finished. The course is then offered below the main button.
    pub is_first_tour: bool,
}

/// Controls that appear together.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum ToolGroup {
    /// The prompt with its last reply.
    Console,
    /// The timeline and the chapters.
    Timeline,
    /// The choice of views.
    Views,
    /// The buttons Files, Log and Node.
    Panels,
    /// The buttons on the stage.
    Actions,
    /// The server version.
    Version,
}

impl ToolGroup {
    /// All groups.
    pub const ALL: &[ToolGroup] = &[
        ToolGroup::Console,
        ToolGroup::Timeline,
        ToolGroup::Views,
        ToolGroup::Panels,
        ToolGroup::Actions,
        ToolGroup::Version,
    ];

    /// The page's class while the group is hidden.
    pub const fn hidden_class(self) -> &'static str {
        match self {
            ToolGroup::Console => "hides-console",
            ToolGroup::Timeline => "hides-time",
            ToolGroup::Views => "hides-views",
            ToolGroup::Panels => "hides-panels",
            ToolGroup::Actions => "hides-tools",
            ToolGroup::Version => "hides-version",
        }
    }
}
