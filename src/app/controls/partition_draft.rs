//! A line between nodes: whom the learner puts on the other side of it, and what it stops.
//!
//! While it is drawn, time stands still. What a finished line does is rules of the network and nothing
//! else, so whoever made them, a line can be changed, moved and healed.

pub use slotlab_protocol::msg::partition::PartitionMsg;

use super::slot_selection;
use crate::app::simulation::partition::{Cut, CutDirection, PartitionEffect, Scope};
use crate::app::simulation::run::Run;
use crate::protocol::msg::Msg;
use crate::shapes::spec::ContainerIx;
use std::collections::BTreeSet;

/// A line that is being drawn.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct PartitionDraft {
    /// Who is behind it.
    pub marked: BTreeSet<ContainerIx>,
    /// From whom it will part them, if they are two.
    pub(super) scope: Scope,
    /// Which ways it will stop.
    pub way: CutDirection,
    /// The effect on packets.
    pub harm: PartitionEffect,
    /// Whether the client will be cut off together with the marked nodes.
    pub(crate) has_client: bool,
}

impl PartitionDraft {
    /// From whom it will part them: only two can be parted from each other alone.
    pub fn scope(&self) -> Scope {
        if self.marked.len() == 2 { self.scope } else { Scope::Others }
    }
    pub(super) fn cut(&self) -> Cut {
        let behind = self.marked.iter().copied().collect();
        Cut { behind, scope: self.scope(), way: self.way, harm: Some(self.harm) }
    }
    /// Puts these behind the line, or takes them back if all of them are there.
    pub(super) fn mark(&mut self, nodes: &[ContainerIx]) {
        if nodes.iter().all(|ix| self.marked.contains(ix)) {
            self.marked.retain(|ix| !nodes.contains(ix));
        } else {
            self.marked.extend(nodes);
        }
    }
}

/// All servers of the shard that one of them is drawn with.
pub(super) fn shard(run: &Run, of: ContainerIx) -> Vec<ContainerIx> {
    let (parts, servers) = (run.shown_seats().parts(), run.shown_servers());
    let host = |ix: ContainerIx| {
        let place = servers.iter().position(|&server| server == ix)?;
        parts.get(place).map(|part| part.host(place))
    };
    servers.iter().copied().filter(|&ix| host(ix) == host(of)).collect()
}

impl PartitionDraft {
    /// While a line is drawn, whatever is done on the stage is about the line. Decided here and not where the
    /// key was pressed: what is on the screen may be a moment older.
    pub(crate) fn intercept(&self, msg: &Msg) -> Option<PartitionMsg> {
        Some(match msg {
            Msg::Pick(ix) | Msg::Menu(ix) => PartitionMsg::Mark(*ix),
            Msg::Unfold(Some(ix)) => PartitionMsg::Shard(*ix),
            Msg::EnterShard(ix) if !self.marked.contains(ix) => PartitionMsg::Shard(*ix),
            Msg::Enter(_) | Msg::EnterShard(_) => PartitionMsg::Cut,
            Msg::Slots(slot_selection::SlotsMsg::Take { at, .. }) => PartitionMsg::Slot(*at),
            _ => return None,
        })
    }
}
