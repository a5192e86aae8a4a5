//! Tracks a node that joins a cluster through its phases, from the handshake to its role as master or replica.

use super::Phase;
use super::sample::Program;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::{ContainerState, World};

/// How long after the gossip `add-node` may still make the node a replica.
const ROLE_TIMEOUT: Millis = Millis::from_s(5);

#[derive(Clone, Debug, Default)]
pub(crate) struct Join {
    /// How many other nodes know it.
    pub(crate) known_by: usize,
    known_since: Time,
}

impl Join {
    /// The phase that follows `phase` for the joining node `ix`, or `None` if it is still in that phase.
    #[inline(never)]
    pub(super) fn next(
        &mut self,
        phase: Phase,
        ix: ContainerIx,
        world: &World,
        program: &Program,
    ) -> Option<Phase> {
        let Some(joiner) =
            world.node(ix).map(|node| node.cluster()).filter(|it| 1 < it.known_count())
        else {
            return Some(Phase::JoinFailed);
        };
        let cut_off = world.availability().cut_off;
        let members = || {
            let others =
                world.nodes().filter(|(other, _)| *other != ix && !cut_off.contains(other));
            let unpaused =
                others.filter(|(other, _)| world.state(*other) != ContainerState::Paused);
            unpaused.map(|(_, node)| node.cluster()).filter(|cluster| 0 < cluster.assigned_count())
        };
        self.known_by = members().filter(|it| it.find(&joiner.myself()).is_some()).count();
        if phase == Phase::Handshake {
            self.known_since = world.now();
            let knows_all = members().all(|it| joiner.find(&it.myself()).is_some());
            return (knows_all && self.known_by == members().count().max(1))
                .then_some(Phase::Known);
        }
        let may_become_replica =
            program.is_running() && world.now() < self.known_since + ROLE_TIMEOUT;
        match joiner.my_master().and_then(|id| world.container_of_any_id(id)) {
            Some(master) => Some(Phase::JoinedAsReplica(master)),
            None => (!may_become_replica).then_some(Phase::JoinedAsMaster),
        }
    }
}
