//! The view data and messages of the control bar, whose tabs are Nodes, Keys and Failures.

use serde::{Deserialize, Serialize};

/// A tab of the bar.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum ControlTab {
    /// The controls that add nodes and move slots.
    Nodes,
    /// The controls that add keys and send traffic.
    #[default]
    Keys,
    /// The controls that cause and end faults.
    Failures,
}

impl ControlTab {
    /// From left to right.
    pub const ALL: [ControlTab; 3] = [ControlTab::Nodes, ControlTab::Keys, ControlTab::Failures];

    /// The tab with this name, ignoring ASCII case; `None` if there is none.
    pub fn named(name: &str) -> Option<ControlTab> {
        ControlTab::ALL.into_iter().find(|tab| tab.name().eq_ignore_ascii_case(name))
    }

    /// The id of its name in the locale files.
    pub const fn label(self) -> &'static str {
        match self {
            ControlTab::Nodes => "bar-nodes",
            ControlTab::Keys => "bar-keys",
            ControlTab::Failures => "bar-failures",
        }
    }

    /// Its name in addresses, in the browser's storage and in element ids.
    pub const fn name(self) -> &'static str {
        match self {
            ControlTab::Nodes => "nodes",
            ControlTab::Keys => "keys",
            ControlTab::Failures => "failures",
        }
    }
}

/// A set of tabs. By default it is empty.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Tabs(u8);

impl Tabs {
    /// Whether the set contains this tab.
    pub const fn has(self, tab: ControlTab) -> bool {
        self.0 & (1 << tab as u8) != 0
    }

    /// Whether the set contains no tab.
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// A copy with this tab added if it was missing, or else removed.
    pub const fn toggled(self, tab: ControlTab) -> Tabs {
        Tabs(self.0 ^ (1 << tab as u8))
    }

    /// From left to right.
    pub fn iter(self) -> impl Iterator<Item = ControlTab> {
        ControlTab::ALL.into_iter().filter(move |tab| self.has(*tab))
    }
}

impl FromIterator<ControlTab> for Tabs {
    fn from_iter<T: IntoIterator<Item = ControlTab>>(tabs: T) -> Tabs {
        Tabs(tabs.into_iter().fold(0, |bits, tab| bits | (1 << tab as u8)))
    }
}

/// A group of controls in a panel or in the node menu. A lesson's part offers only those that it needs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Section {
    /// The field that writes new keys.
    AddKeys,
    /// The buttons that add sample keys.
    Samples,
    /// Looking up the slot and the master of a typed key.
    FindKey,
    /// The choice between no, even and hot-key traffic.
    Traffic,
    /// The switch that sends reads to replicas.
    ReplicaReads,
    /// The switch that makes the application write continuously.
    KeepWriting,
    /// The switch that adds `WAIT` to a pinned key's Write.
    Wait,
    /// The switch for the application's periodic refresh. Outside a lesson it is in the client settings.
    TopologyRefresh,
    /// Starts a server that is not yet in the cluster. It is offered where Add a master is not.
    AddServer,
    /// The button that starts a server and joins it as a master.
    AddMaster,
    /// The button that starts a server and joins it as a replica.
    AddReplica,
    /// The button that evens out the masters' slots.
    Rebalance,
    /// The controls that move a range of slots to another master.
    MoveSlots,
    /// The controls that give a replica another master.
    MoveReplica,
    /// The action that removes a node from the cluster.
    RemoveNode,
    /// The actions that make a replica the master by a manual failover.
    Promote,
    /// The chart of the keys per master.
    KeyCounts,
    /// The comparison of a migration with sharding by hash mod N.
    ModN,
    /// The controls that inject a fault into a node.
    FailNode,
    /// The controls that partition the network.
    CutNetwork,
    /// The buttons that end active faults.
    Restore,
    /// The buttons that lead to another topic. No lesson has them.
    Links,
}

/// The sections that are shown. By default, all are.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Sections {
    hidden: u32,
}

impl Sections {
    /// Whether this group of controls is offered.
    pub const fn has(self, section: Section) -> bool {
        self.hidden & (1 << section as u32) == 0
    }
}

impl FromIterator<Section> for Sections {
    fn from_iter<T: IntoIterator<Item = Section>>(shown: T) -> Sections {
        Sections { hidden: !shown.into_iter().fold(0, |bits, it| bits | (1 << it as u32)) }
    }
}

/// What the user does in the bar.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum BarMessage {
    /// Shows this tab's panel in place of whatever the column shows.
    Open(ControlTab),
    /// Opens or closes the timeline, where it has given way to a clock in the header.
    ToggleTimeline,
    /// Opens or closes the row of the pinned key, where it has given way to its label on the ring.
    TogglePinRow,
}

/// Where the open tab's panel is.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum PanelPlacement {
    /// The panel has its own space next to the picture.
    #[default]
    Column,
    /// The picture has the whole frame, until a tab is pressed.
    Collapsed,
    /// The panel covers part of the picture, until its tab is pressed again.
    Overlay,
}

/// The bar.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct BarView {
    /// Whether the panel is next to the picture, over it or hidden.
    pub placement: PanelPlacement,
    /// None while a topic or the client settings take the panel's place.
    pub open: Option<ControlTab>,
    /// Whether a new visitor has yet to do anything. The timeline and the views wait until then.
    pub is_first_screen: bool,
    /// Whether the clock in the header has opened the timeline.
    pub shows_timeline: bool,
}
