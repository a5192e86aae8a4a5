//! A network partition that the user is still drawing: the nodes to cut off, and the effect on their traffic.
//!
//! Playback is suspended during drawing. The finished partition is stored only as a network rule, so it can be changed,
//! moved and healed like one that was created in any other way.

use crate::simulation::partition::NetworkPartition;
use crate::simulation::run::Run;
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_protocol::messages::partition::{
    CutDirection, PartitionEffect, PartitionMessage, Scope,
};
use slotlab_ui_protocol::messages::slot_selection::SlotsMessage;
use slotlab_ui_protocol::messages::{Message, SelectionMessage};
use std::collections::BTreeSet;

/// A partition that is being drawn and has not been applied yet.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct PartitionDraft {
    /// The nodes that will be cut off.
    pub marked: BTreeSet<ContainerIx>,
    /// The chosen scope. It only applies when exactly two nodes are marked.
    pub(super) scope: Scope,
    /// The directions of traffic that will be affected.
    pub direction: CutDirection,
    /// The effect on packets.
    pub effect: PartitionEffect,
    /// Whether the client will be cut off together with the marked nodes.
    pub(crate) has_client: bool,
}

impl PartitionDraft {
    /// The effective scope: `Scope::Pair` is only possible with exactly two marked nodes.
    pub fn scope(&self) -> Scope {
        if self.marked.len() == 2 { self.scope } else { Scope::Others }
    }
    pub(super) fn cut(&self) -> NetworkPartition {
        let cut_off = self.marked.iter().copied().collect();
        NetworkPartition {
            cut_off,
            scope: self.scope(),
            direction: self.direction,
            effect: Some(self.effect),
        }
    }
    /// Marks `nodes`, or unmarks them if all of them are already marked.
    pub(super) fn mark(&mut self, nodes: &[ContainerIx]) {
        if nodes.iter().all(|ix| self.marked.contains(ix)) {
            self.marked.retain(|ix| !nodes.contains(ix));
        } else {
            self.marked.extend(nodes);
        }
    }
}

/// Returns all servers of the shard in which the stage draws the server `member`.
pub(super) fn shard(run: &Run, member: ContainerIx) -> Vec<ContainerIx> {
    let (placements, servers) = (run.shown_placement().roles(), run.shown_servers());
    let shard_of = |ix: ContainerIx| {
        let index = servers.iter().position(|&server| server == ix)?;
        placements.get(index).map(|placement| placement.representative(index))
    };
    servers.iter().copied().filter(|&ix| shard_of(ix) == shard_of(member)).collect()
}

impl PartitionDraft {
    /// Translates a stage message into an edit of this draft. This is decided here and not in the input handler,
    /// because the view on the screen may lag behind the session.
    pub(crate) fn intercept(&self, msg: &Message) -> Option<PartitionMessage> {
        Some(match msg {
            Message::Selection(SelectionMessage::Pick(ix) | SelectionMessage::OpenMenu(ix)) => {
                PartitionMessage::Mark(*ix)
            }
            Message::Selection(SelectionMessage::ExpandShard(Some(ix))) => {
                PartitionMessage::MarkShard(*ix)
            }
            Message::Selection(SelectionMessage::EnterShard(ix)) if !self.marked.contains(ix) => {
                PartitionMessage::MarkShard(*ix)
            }
            Message::Selection(SelectionMessage::Enter(_) | SelectionMessage::EnterShard(_)) => {
                PartitionMessage::Apply
            }
            Message::Slots(SlotsMessage::Select { at, .. }) => PartitionMessage::MarkSlotOwner(*at),
            _ => return None,
        })
    }
}
