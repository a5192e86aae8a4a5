//! The open topic and view, and how the panels share the window with the stage.

use crate::page::{NarrationPace, StageKind, Topic};
use serde::{Deserialize, Serialize};

/// The query parameters that describe the open topic and view.
pub const QUERY_NAMES: [&str; 10] =
    ["topic", "key", "masters", "replicas", "hosts", "zones", "timeout", "moved", "view", "server"];

/// The query parameters for the options of the topic "What if".
const WHAT_IF_NAMES: [&str; 29] = [
    "tool",
    "seeds",
    "pairs",
    "vary",
    "directive",
    "values",
    "case",
    "pause",
    "goal",
    "check",
    "faults",
    "runs",
    "node-timeout",
    "latency",
    "rate",
    "wait",
    "conf",
    "also",
    "fix",
    "max-downtime",
    "max-lost-writes",
    "host",
    "zone",
    "example",
    "file",
    "no-failures",
    "omitted",
    "client",
    "client-option",
];

/// The option of the topic "What if" with this name, if there is one.
pub fn what_if_option(name: &str) -> Option<&'static str> {
    WHAT_IF_NAMES.into_iter().find(|known| *known == name)
}

/// The state of the navigation bar above the stage, and which parts of the page are visible.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct NavigationView {
    /// The open topic.
    pub topic: Topic,
    /// The open view.
    pub view: StageKind,
    /// Whether it is shown as tables.
    pub is_text: bool,
    /// Whether the topics are offered. An article chooses one.
    pub has_topics: bool,
    /// Whether the views are offered.
    pub has_views: bool,
    /// Whether the timeline is hidden.
    pub hides_time: bool,
    /// The address from its `?` on; empty for the first topic and view.
    pub query: String,
    /// The pace of the narration, while the speed is Auto.
    pub pace: Option<NarrationPace>,
    /// Where the panels are.
    pub panel_layout: PanelLayout,
    /// The tabs of the side panel; none if each panel has its own column.
    pub tabs: Vec<SideTab>,
    /// The tab in front.
    pub active_tab: SideTab,
    /// The server versions, with the one that runs selected. Only that one if it cannot be changed.
    pub servers: Vec<super::button::Button>,
}

impl NavigationView {
    /// Whether a panel can be seen if it is open.
    pub fn shows(&self, tab: SideTab) -> bool {
        !self.tabs.contains(&tab) || self.active_tab == tab
    }
}

/// How the panels leave the stage its space, from wide windows to narrow ones.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum PanelLayout {
    /// Each has its own column.
    Columns,
    /// They are tabs of one side panel.
    Tabs,
    /// The topic's text is one more tab.
    TextTab,
    /// The same tabs, below the stage.
    Sheet,
}

impl PanelLayout {
    /// Its class in the styles.
    pub const fn class(self) -> Option<&'static str> {
        match self {
            PanelLayout::Columns => None,
            PanelLayout::Tabs => Some("side-tabs"),
            PanelLayout::TextTab => Some("text-tab"),
            PanelLayout::Sheet => Some("sheet"),
        }
    }
}

/// A tab of the side panel.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum SideTab {
    /// The topic's text.
    #[default]
    Text,
    /// The project's files.
    Files,
    /// The selected node.
    Node,
    /// The key list.
    KeyList,
}

impl SideTab {
    /// The id of its label in the locale files.
    pub const fn label(self) -> &'static str {
        match self {
            SideTab::Text => "side-text",
            SideTab::Files => "files",
            SideTab::Node => "sheet-node",
            SideTab::KeyList => "key-list-title",
        }
    }
}
