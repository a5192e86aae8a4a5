//! The playground's bar: Nodes, Keys and Failures.

use serde::{Deserialize, Serialize};

/// A tab of the bar.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum ControlTab {
    Nodes,
    #[default]
    Keys,
    Failures,
}

impl ControlTab {
    /// From left to right.
    pub const ALL: [ControlTab; 3] = [ControlTab::Nodes, ControlTab::Keys, ControlTab::Failures];

    /// Its name in the browser's storage and in element ids.
    pub const fn name(self) -> &'static str {
        match self {
            ControlTab::Nodes => "nodes",
            ControlTab::Keys => "keys",
            ControlTab::Failures => "failures",
        }
    }
}

/// What the user does in the bar.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum BarMessage {
    /// Shows this tab's panel in place of whatever the column shows.
    Open(ControlTab),
}

/// The bar.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct BarView {
    /// False in articles and lessons.
    pub is_visible: bool,
    /// None while a topic or the client settings take the panel's place.
    pub open: Option<ControlTab>,
}
