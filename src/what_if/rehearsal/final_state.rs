//! Harm that a script leaves behind, and that clients do not notice yet.

use crate::shapes::spec::{ContainerIx, Port};
use crate::sim::{Action, Group, Rule, Verdict, World};
use crate::what_if::node_state::NodeState;
use crate::what_if::simulation::wait_for;
use crate::words::Millis;

/// A replica sends an acknowledgement each second, which then meets the reset.
const RESET_TIME: Millis = Millis(1200);
/// How long a replica may take to sync again, beside its master's delay.
const SYNC_TIMEOUT: Millis = Millis::from_s(20);

/// A synced replica that would not sync again if its connection ended, as after a change of the password.
pub(super) fn replica_that_cannot_reconnect(world: &World) -> Option<ContainerIx> {
    let is_synced =
        |world: &World, ix: &ContainerIx| NodeState::of(world, *ix).is_some_and(|it| it.is_synced);
    let has_master = |ix: &ContainerIx| {
        NodeState::of(world, *ix).and_then(|it| NodeState::of(world, it.master?)).is_some()
    };
    let replicas: Vec<_> =
        world.container_ixs().filter(|ix| is_synced(world, ix) && has_master(ix)).collect();
    let (mut probe, port) = (world.clone(), Some(Port::Client));
    let reset = Rule {
        from: Group::Everyone,
        to: Group::Everyone,
        port,
        verdict: Verdict::Reset,
        both_ways: true,
    };
    probe.apply(&Action::Rule(reset.clone()), &mut ()).ok()?;
    probe.run_until(probe.now() + RESET_TIME, &mut ());
    probe.apply(&Action::Lift(reset), &mut ()).ok()?;
    let delay =
        world.nodes().map(|(_, node)| node.config().repl_diskless_sync_delay.min(600)).max()?;
    let unsynced = |world: &World| replicas.iter().copied().find(|ix| !is_synced(world, ix));
    wait_for(&mut probe, Millis(SYNC_TIMEOUT.0 + delay * 1000), |world| unsynced(world).is_none());
    unsynced(&probe)
}

/// The first of these servers that refuses its configuration, and the reason that it prints last.
pub(super) fn startup_error(
    world: &World,
    mut servers: impl Iterator<Item = ContainerIx>,
) -> Option<(ContainerIx, String)> {
    servers.find_map(|ix| {
        let server = world.server(ix).filter(|_| world.node(ix).is_none())?;
        Some((
            ix,
            server.fatal.as_ref().or(server.aborts.as_ref())?.trim().lines().last()?.to_owned(),
        ))
    })
}
