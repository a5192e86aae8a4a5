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
    #[inline(never)]
    pub(super) fn next(
        &mut self,
        phase: Phase,
        ix: ContainerIx,
        world: &World,
        program: &Program,
    ) -> Option<Phase> {
        let Some(own) = world.node(ix).map(|node| node.cluster()).filter(|it| 1 < it.known_count())
        else {
            return Some(Phase::JoinFailed);
        };
        let cut_off = world.availability().cut_off;
        let members = || {
            let others =
                world.nodes().filter(|(other, _)| *other != ix && !cut_off.contains(other));
            let awake = others.filter(|(other, _)| world.state(*other) != ContainerState::Paused);
            awake.map(|(_, node)| node.cluster()).filter(|cluster| 0 < cluster.assigned_count())
        };
        self.known_by = members().filter(|it| it.find(&own.myself()).is_some()).count();
        if phase == Phase::Handshake {
            self.known_since = world.now();
            let knows_all = members().all(|it| own.find(&it.myself()).is_some());
            return (knows_all && self.known_by == members().count().max(1))
                .then_some(Phase::Known);
        }
        let waits = program.is_running() && world.now() < self.known_since + ROLE_TIMEOUT;
        match own.my_master().and_then(|id| world.container_of_any_id(id)) {
            Some(master) => Some(Phase::JoinedAsReplica(master)),
            None => (!waits).then_some(Phase::JoinedAsMaster),
        }
    }
}
