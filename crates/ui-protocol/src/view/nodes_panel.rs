//! The Nodes control: adding and removing nodes, and moving slots and replicas.

pub use crate::messages::nodes_panel::*;

use super::button::Button;
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct NodesPanelView {
    pub add_server: Button,
    pub add_master: Button,
    pub add_replica: Button,
    /// In a lesson it becomes Stop moving, which is otherwise on the card.
    pub rebalance: Button,
    pub new_cluster: Button,
    pub move_slots: Button,
    /// Why the layout cannot change now, and how many changes are queued.
    pub note: String,
    /// Why the last change failed.
    pub error: String,
    pub form: Option<MoveFormView>,
    /// The masters for a held replica, or the steps for open slots.
    pub choice: Option<Choice>,
    pub masters: MastersView,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MoveFormView {
    pub first: String,
    pub last: String,
    pub is_first_invalid: bool,
    pub is_last_invalid: bool,
    pub targets: Vec<(ContainerIx, String)>,
    pub target: Option<ContainerIx>,
    pub is_key_by_key: bool,
    /// What would move, or why nothing can.
    pub summary: Result<String, String>,
    pub submit: Button,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Choice {
    pub title: String,
    pub text: String,
    pub buttons: Vec<Button>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MigrationView {
    pub is_active: bool,
    pub title: String,
    pub progress: String,
    pub comparison: Option<Comparison>,
    /// What is left to do after it.
    pub next_step: Option<Button>,
}

/// The keys that move with slots, and those that would with hash mod N.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Comparison {
    pub title: String,
    pub total: String,
    pub rows: Vec<ComparisonRow>,
    pub note: String,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ComparisonRow {
    pub label: String,
    pub keys: String,
    pub percent: u8,
    pub hue: String,
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct MastersView {
    pub title: String,
    pub subtitle: String,
    pub rows: Vec<MasterRow>,
    /// For a table instead of bars: its sorted column, and whether that descends.
    pub order: Option<(Column, bool)>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MasterRow {
    pub node: ContainerIx,
    pub name: String,
    pub hue: String,
    pub slots: String,
    pub keys: String,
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
    pub held: Option<HeldReplicaView>,
    /// Whether slots move key by key; None where there is no such option.
    pub is_key_by_key: Option<bool>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct HeldReplicaView {
    pub replica: ContainerIx,
    pub is_dragged: bool,
    /// What to do, or why it cannot move.
    pub hint: String,
    /// The masters that it can move to, each with the hint while it is over them.
    pub targets: Vec<(ContainerIx, String)>,
}
