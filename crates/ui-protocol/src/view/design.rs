//! The view and the messages of the design editor, which lessons and the builder share.

use crate::view::button::Button;
use crate::view::point::Point;
use serde::{Deserialize, Serialize};

/// An item that can be dragged in the design editor.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Item {
    /// A master from the tray, which is not yet in the design.
    NewMaster,
    /// A replica from the tray, which is not yet in the design.
    NewReplica,
    /// The node with this port.
    Node(u16),
}

/// Where an item can be dropped.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Target {
    /// The host with this index, counted from 0.
    Host(usize),
    /// The master with this port.
    Master(u16),
    /// The Remove button, or the tray that holds new nodes. Dropping a node there removes it.
    Tray,
}

/// A user action in the design editor.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub enum DesignMessage {
    /// The node with this port was picked up.
    Select(u16),
    /// The item was released over the target.
    Drop(Item, Target),
    /// Gives the offered setting with this index a value.
    Set(usize, u32),
    /// Runs the task's failures against the design.
    Test,
    /// Plays the result with this index.
    Play(usize),
    /// Pauses at this step of the played result.
    Step(usize),
    /// Pauses, continues, or plays again after the last step.
    TogglePlay,
    /// Stops showing the played result.
    Close,
    /// Opens the lab of the course's design.
    OpenSaved,
    /// Downloads its Compose project.
    ExportSaved,
}

/// The view data of the design editor.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct DesignView {
    /// None in a task without the editor, unless a result is played.
    pub board: Option<Board>,
    /// The heading of the editor.
    pub title: String,
    /// A status line, or why the last edit was refused.
    pub caption: String,
    /// How to edit.
    pub hint: String,
    /// Discards all edits.
    pub reset: Option<Button>,
    /// The server settings that the task lets the user choose.
    pub settings: Vec<SettingField>,
    /// The failures to test and their results; `None` where there is no test.
    pub test: Option<TestView>,
    /// The test result that is being played, if any.
    pub playback: Option<PlaybackView>,
}

/// The edits that the user may make.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Editing {
    /// The board is read-only.
    #[default]
    Nothing,
    /// Only which master a replica copies.
    Pairs,
    /// Nodes can also be added, moved and removed.
    Nodes,
}

/// Hosts side by side, with their nodes. Positions are percentages of the area below the hosts' names.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Board {
    /// The hosts, from left to right.
    pub hosts: Vec<BoardHost>,
    /// The masters and replicas of all hosts.
    pub nodes: Vec<BoardNode>,
    /// The path from each replica to its master, and whether the link is broken.
    pub links: Vec<(String, bool)>,
    /// The smallest width and height of the area, in pixels.
    pub min_size: (usize, usize),
    /// The radius of a replica and of a master, in pixels.
    pub radii: (usize, usize),
    /// Whether the hosts are so narrow that the layout with smaller nodes is used.
    pub is_compact: bool,
    /// Which edits the user may make.
    pub editing: Editing,
}

/// One host on the board, drawn as a column.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct BoardHost {
    /// The column's heading, such as `host-1`.
    pub name: String,
    /// Shown with the name: its number of nodes, or its zone in a played failure.
    pub note: String,
    /// Whether it is down at this step of a played failure.
    pub is_down: bool,
}

/// One master or replica on the board.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct BoardNode {
    /// Its port, where the board can be edited.
    pub id: u16,
    /// Its visible name, which in a design is its port.
    pub name: String,
    /// An index into the board's `hosts`.
    pub host: usize,
    /// Its role in the design. A played failure changes only the class and the texts.
    pub is_master: bool,
    /// The `id` of the master that it replicates; `None` for a master or an unassigned replica.
    pub master: Option<u16>,
    /// The CSS classes for its shard's colour, its role and its state.
    pub class: String,
    /// Its role in words, which for a replica names its master.
    pub role: String,
    /// A second line, such as its number of keys; may be empty.
    pub note: String,
    /// Its centre, in percent of the board's area.
    pub at: Point,
    /// Where `role` and `note` are written.
    pub label: LabelSide,
}

/// Where a node's role and note are written.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum LabelSide {
    /// They are not drawn.
    #[default]
    Hidden,
    /// To the left of the node.
    Left,
    /// To the right of the node.
    Right,
    /// One line only.
    Below,
}

/// A server setting of the design, with the values to choose from.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct SettingField {
    /// The setting's name in the page's language.
    pub label: String,
    /// The value that the design has now.
    pub value: u32,
    /// Each offered value and its label.
    pub choices: Vec<(u32, String)>,
}

/// The failures that a design is tested against, with their results.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct TestView {
    /// The heading above the rows.
    pub title: String,
    /// One for each failure, in the order of the indices in `DesignMessage::Play`.
    pub rows: Vec<ResultRow>,
    /// Whether a test has started and has not finished yet.
    pub is_running: bool,
    /// After a failed test of a scored task: what the design would score.
    pub note: Option<String>,
}

/// One failure of a design's test, and its result.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ResultRow {
    /// Describes the failure.
    pub label: String,
    /// None while it is not tested.
    pub passed: Option<bool>,
    /// The result in words, or that it is untested or being tested.
    pub verdict: String,
    /// Whether this result is being played on the board.
    pub is_selected: bool,
}

/// The controls that play one tested failure step by step.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PlaybackView {
    /// The text of each step, in order.
    pub steps: Vec<String>,
    /// The index of the step that the board shows.
    pub step: usize,
    /// Whether the steps advance on their own.
    pub is_playing: bool,
}

/// The course's design, as it is in My labs.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct SavedDesignView {
    /// The title of the saved lab.
    pub name: String,
    /// The number of its masters and replicas together.
    pub nodes: usize,
    /// The drawing of its hosts and nodes.
    pub board: Board,
}

impl Board {
    /// The node that `item` refers to; `None` for a new node or an unknown port.
    pub fn node(&self, item: Item) -> Option<&BoardNode> {
        self.nodes.iter().find(|node| Item::Node(node.id) == item)
    }

    /// Whether dropping the item there would change the design.
    pub fn accepts(&self, item: Item, target: Target) -> bool {
        let (node, can_move) = (self.node(item), self.editing == Editing::Nodes);
        match target {
            Target::Host(host) => can_move && node.is_none_or(|it| it.host != host),
            Target::Tray => can_move && node.is_some(),
            Target::Master(id) => {
                let can_copy = |it: &BoardNode| !it.is_master && it.master != Some(id);
                self.editing != Editing::Nothing
                    && self.node(Item::Node(id)).is_some_and(|it| it.is_master)
                    && node.map_or(item == Item::NewReplica, can_copy)
            }
        }
    }
}
