//! The Nodes control: adding and removing nodes, and moving slots and replicas.

pub use crate::messages::nodes_panel::*;

use super::button::Button;
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

/// The Nodes panel: the controls that change the cluster's layout, and the keys per master.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct NodesPanelView {
    /// Starts a server without joining it to the cluster.
    pub add_server: Button,
    /// Starts a server and joins it as a master.
    pub add_master: Button,
    /// Starts a server and joins it as a replica of the master with the fewest.
    pub add_replica: Button,
    /// In a lesson it becomes Stop moving, which is otherwise on the card.
    pub rebalance: Button,
    /// Opens the topic for building another cluster.
    pub new_cluster: Button,
    /// Opens the form "Move slots…".
    pub move_slots: Button,
    /// Why the layout cannot change now, and how many changes are queued.
    pub note: String,
    /// Why the last change failed.
    pub error: String,
    /// The form "Move slots…"; `None` while it is closed.
    pub form: Option<MoveFormView>,
    /// The masters for a held replica, or the steps for open slots.
    pub choice: Option<Choice>,
    /// The chart or table of the keys per master.
    pub masters: MastersView,
}

/// The form that moves a range of slots to another master.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MoveFormView {
    /// The first slot of the range, as typed.
    pub first: String,
    /// The last slot of the range, inclusive, as typed.
    pub last: String,
    /// Whether `first` is no slot number, or its slot has no owner.
    pub is_first_invalid: bool,
    /// Whether `last` is no slot number, is below `first`, or gives the range several owners.
    pub is_last_invalid: bool,
    /// The masters to choose from, each with its name.
    pub targets: Vec<(ContainerIx, String)>,
    /// The master that is chosen to receive the slots, if any.
    pub target: Option<ContainerIx>,
    /// Whether the slots migrate one key at a time.
    pub is_key_by_key: bool,
    /// What would move, or why nothing can.
    pub summary: Result<String, String>,
    /// Starts the migration. It is disabled while nothing can move.
    pub submit: Button,
}

/// A question of the Nodes panel that the user answers with a button.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Choice {
    /// The heading, which says what is to be decided.
    pub title: String,
    /// The explanation below the heading.
    pub text: String,
    /// One for each option; empty if there is nothing to choose.
    pub buttons: Vec<Button>,
}

/// The progress or the result of the latest slot migration.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MigrationView {
    /// Whether the migration has not ended yet.
    pub is_active: bool,
    /// Says which master takes or gives how many slots.
    pub title: String,
    /// The text that says how much has moved so far.
    pub progress: String,
    /// The comparison with hash mod N; `None` without keys or without a known plan.
    pub comparison: Option<Comparison>,
    /// What is left to do after it.
    pub next_step: Option<Button>,
}

/// The keys that move with slots, and those that would with hash mod N.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Comparison {
    /// The heading, in the past tense once the migration has ended.
    pub title: String,
    /// The text with the number of all keys, to which the percentages refer.
    pub total: String,
    /// One bar for each way of assigning keys to masters.
    pub rows: Vec<ComparisonRow>,
    /// A caveat for cases in which the comparison could mislead; otherwise empty.
    pub note: String,
}

/// One bar of the comparison between slots and hash mod N.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ComparisonRow {
    /// Names the way of assigning keys to masters.
    pub label: String,
    /// The number of keys that move, with thousands separators.
    pub keys: String,
    /// The keys that move, in percent of all keys.
    pub percent: u8,
    /// The CSS class for the bar's colour.
    pub hue: String,
}

/// The keys per master, as bars or as a table.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct MastersView {
    /// The heading, which also says if the keys are spread unequally.
    pub title: String,
    /// Says that the numbers are those at the end of a migration; otherwise empty.
    pub subtitle: String,
    /// One for each master, in the order in which they are shown.
    pub rows: Vec<MasterRow>,
    /// For a table instead of bars: its sorted column, and whether that descends.
    pub order: Option<(Column, bool)>,
}

/// One master in the chart or table of the keys per master.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MasterRow {
    /// The container in which the master runs.
    pub node: ContainerIx,
    /// The master's name as the stage shows it.
    pub name: String,
    /// The CSS class for its shard's colour.
    pub hue: String,
    /// The number of its slots, with thousands separators.
    pub slots: String,
    /// The number of its keys with thousands separators, or a word if there is no count.
    pub keys: String,
    /// How many replicas it has.
    pub replicas: usize,
    /// The bar's length, in percent of the longest.
    pub percent: u8,
    /// The label and the length of the part that lies in one crowded slot.
    pub crowded: Option<(String, u8)>,
}

/// What the stage needs for dragging.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct NodeDragView {
    /// The replicas that can be dragged.
    pub replicas: Vec<ContainerIx>,
    /// The replica for which another master is being chosen, if any.
    pub held: Option<HeldReplicaView>,
    /// Whether slots move key by key; None where there is no such option.
    pub is_key_by_key: Option<bool>,
}

/// A replica for which the user is choosing another master.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct HeldReplicaView {
    /// The container in which the replica runs.
    pub replica: ContainerIx,
    /// Whether it is dragged with the pointer, rather than chosen with a button.
    pub is_dragged: bool,
    /// What to do, or why it cannot move.
    pub hint: String,
    /// The masters that it can move to, each with the hint while it is over them.
    pub targets: Vec<(ContainerIx, String)>,
}
