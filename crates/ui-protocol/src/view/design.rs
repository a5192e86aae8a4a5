//! The view and the messages of the design editor, which lessons and the builder share.

use crate::view::button::Button;
use crate::view::point::Point;
use serde::{Deserialize, Serialize};

/// An item that can be dragged in the design editor.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Item {
    NewMaster,
    NewReplica,
    /// The node with this port.
    Node(u16),
}

/// Where an item can be dropped.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Target {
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
    Drop(Item, Target),
    /// Gives the offered setting with this index a value.
    Set(usize, u32),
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
    pub title: String,
    pub caption: String,
    /// How to edit.
    pub hint: String,
    /// Discards all edits.
    pub reset: Option<Button>,
    pub settings: Vec<SettingField>,
    pub test: Option<TestView>,
    pub playback: Option<PlaybackView>,
}

/// The edits that the user may make.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Editing {
    #[default]
    Nothing,
    /// Only which master a replica copies.
    Pairs,
    Nodes,
}

/// Hosts side by side, with their nodes. Positions are percentages of the area below the hosts' names.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Board {
    pub hosts: Vec<BoardHost>,
    pub nodes: Vec<BoardNode>,
    /// The path from each replica to its master, and whether the link is broken.
    pub links: Vec<(String, bool)>,
    /// The smallest width and height of the area, in pixels.
    pub min_size: (usize, usize),
    /// The radius of a replica and of a master, in pixels.
    pub radii: (usize, usize),
    pub is_compact: bool,
    pub editing: Editing,
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct BoardHost {
    pub name: String,
    pub note: String,
    pub is_down: bool,
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct BoardNode {
    /// Its port, where the board can be edited.
    pub id: u16,
    pub name: String,
    pub host: usize,
    /// Its role in the design. A played failure changes only the class and the texts.
    pub is_master: bool,
    pub master: Option<u16>,
    pub class: String,
    pub role: String,
    pub note: String,
    pub at: Point,
    pub label: LabelSide,
}

/// Where a node's role and note are written.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum LabelSide {
    #[default]
    Hidden,
    Left,
    Right,
    /// One line only.
    Below,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct SettingField {
    pub label: String,
    pub value: u32,
    pub choices: Vec<(u32, String)>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct TestView {
    pub title: String,
    pub rows: Vec<ResultRow>,
    pub is_running: bool,
    /// After a failed test of a scored task: what the design would score.
    pub note: Option<String>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ResultRow {
    pub label: String,
    /// None while it is not tested.
    pub passed: Option<bool>,
    pub verdict: String,
    pub is_selected: bool,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PlaybackView {
    pub steps: Vec<String>,
    pub step: usize,
    pub is_playing: bool,
}

/// The course's design, as it is in My labs.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct SavedDesignView {
    pub name: String,
    pub nodes: usize,
    pub board: Board,
}

impl Board {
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
