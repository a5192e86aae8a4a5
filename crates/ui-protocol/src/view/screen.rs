//! The options that decide which controls the screen has. The playground, an embed and a lesson each set them
//! differently.

use super::bar::{ControlTab, Section, Sections, Tabs};
use crate::article::{Article, Control};
use serde::{Deserialize, Serialize};

/// What the screen offers. Views and components read this instead of asking whether an embed or a lesson is open.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct ScreenOptions {
    /// The tabs that can be opened.
    pub tabs: Tabs,
    /// The tabs that also add their actions to the node menu and the ring. A step may open a tab for one button alone.
    pub whole_tabs: Tabs,
    /// The controls that those tabs and the node menu contain.
    pub sections: Sections,
    /// Whether the card describes the run. Otherwise it holds a lesson's step.
    pub follows_run: bool,
    /// Whether explanations and the tour accompany the picture.
    pub has_text: bool,
    /// Whether the header at the top of the page is shown.
    pub has_header: bool,
    /// Whether the header has the cluster's status. It is left out where it would answer a question.
    pub has_status: bool,
    /// Whether the Undo button is shown.
    pub has_undo: bool,
    /// Whether the playground's tools are offered. Otherwise a lesson has only the tabs that it lists.
    pub has_tools: bool,
    /// Whether the timeline of the run is offered.
    pub has_timeline: bool,
    /// Whether Play and the clock are offered, also where the timeline is not.
    pub has_clock: bool,
    /// Whether commands can be typed into the console.
    pub has_prompt: bool,
    /// Whether the lab's files can be opened.
    pub has_files: bool,
    /// Whether the event log and a node's details can be opened.
    pub has_log: bool,
    /// Whether pressing a node opens its menu.
    pub has_node_menu: bool,
    /// Whether slot boundaries can be dragged.
    pub has_slot_handles: bool,
    /// Whether another view than the ring can be chosen.
    pub has_views: bool,
    /// Whether buttons may lead to the rest of the site, such as the course and the teacher's tools.
    pub has_site_links: bool,
    /// Whether buttons may lead out of the open exercise. They may not if the page around the frame stores the work.
    pub has_exits: bool,
    /// Whether an embed offers to return to its author's lab.
    pub has_start_over: bool,
    /// Whether labs, progress and settings are saved in the browser.
    pub is_saved: bool,
    /// Whether a step is open that the learner has chosen from the Learn page, or could have.
    pub is_self_study: bool,
    /// Whether an incident is open whose cause is hidden, so that the console takes the place of the picture.
    pub hides_cause: bool,
    /// Whether the screen is in a frame of another page.
    pub is_framed: bool,
    /// Whether the screen is only the picture, a caption and the author's buttons.
    pub is_figure: bool,
}

impl ScreenOptions {
    /// The options of an embed with these attributes, or else of the playground.
    pub fn new(article: Option<&Article>) -> ScreenOptions {
        let has = |control| article.is_none_or(|it| !it.hidden_controls.contains(&control));
        let tabs = ControlTab::ALL.into_iter().filter(|_| has(Control::Tools)).collect();
        ScreenOptions {
            tabs,
            whole_tabs: tabs,
            sections: Sections::default(),
            follows_run: true,
            has_text: article.is_none_or(|it| !it.is_ring_only),
            has_header: has(Control::Bar),
            has_status: true,
            has_undo: true,
            has_tools: has(Control::Tools),
            has_timeline: has(Control::Time),
            has_clock: has(Control::Time),
            has_prompt: has(Control::Prompt),
            has_files: true,
            has_log: true,
            has_node_menu: true,
            has_slot_handles: true,
            has_views: article.is_none(),
            has_site_links: article.is_none(),
            has_exits: true,
            has_start_over: false,
            is_saved: article.is_none(),
            is_self_study: false,
            hides_cause: false,
            is_framed: article.is_some(),
            is_figure: false,
        }
    }

    /// The options of a figure, which has none of the playground's controls.
    pub fn figure() -> ScreenOptions {
        ScreenOptions {
            follows_run: true,
            is_framed: true,
            is_figure: true,
            ..ScreenOptions::default()
        }
    }

    /// Whether the bar of tabs is shown, which needs at least one tab.
    pub fn has_bar(self) -> bool {
        !self.tabs.is_empty()
    }

    /// Whether a tab has the controls of this section.
    pub fn offers(self, tab: ControlTab, section: Section) -> bool {
        self.tabs.has(tab) && self.sections.has(section)
    }
}
