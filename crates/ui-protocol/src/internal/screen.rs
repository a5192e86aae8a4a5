//! The options of the one screen, which the playground, an embed and a lesson configure.

use super::bar::{ControlTab, Sections, Tabs};
use crate::article::{Article, Control};
use serde::{Deserialize, Serialize};

/// What the screen offers. Views and components read this instead of asking whether an embed or a lesson is open.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct ScreenOptions {
    /// The tabs that can be opened.
    pub tabs: Tabs,
    /// The controls that those tabs and the node menu contain.
    pub sections: Sections,
    /// Whether the column describes the run. Otherwise it holds a lesson's step.
    pub follows_run: bool,
    /// Whether explanations and the tour accompany the picture.
    pub has_text: bool,
    pub has_header: bool,
    pub has_tools: bool,
    pub has_timeline: bool,
    pub has_prompt: bool,
    /// Whether another view than the ring can be chosen.
    pub has_views: bool,
    /// Whether buttons may lead to the rest of the site, such as the course and the teacher's tools.
    pub has_site_links: bool,
    /// Whether work and settings are saved in the browser.
    pub is_saved: bool,
    /// Whether the screen has to fit a frame, in which it cannot scroll as one page.
    pub is_framed: bool,
}

impl ScreenOptions {
    /// The options of an embed with these attributes, or else of the playground.
    pub fn new(article: Option<&Article>) -> ScreenOptions {
        let has = |control| article.is_none_or(|it| !it.without.contains(&control));
        ScreenOptions {
            tabs: ControlTab::ALL.into_iter().filter(|_| has(Control::Tools)).collect(),
            sections: Sections::default(),
            follows_run: true,
            has_text: article.is_none_or(|it| !it.ring_alone),
            has_header: has(Control::Bar),
            has_tools: has(Control::Tools),
            has_timeline: has(Control::Time),
            has_prompt: has(Control::Prompt),
            has_views: article.is_none(),
            has_site_links: article.is_none(),
            is_saved: article.is_none(),
            is_framed: article.is_some(),
        }
    }

    /// Whether the bar leads the column. A lesson has its tabs below the task.
    pub fn has_bar(self) -> bool {
        self.follows_run && !self.tabs.is_empty()
    }
}
