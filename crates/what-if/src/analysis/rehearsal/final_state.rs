//! Checks for damage that a script leaves behind but that clients do not notice yet, such as a replica that could not
//! sync again.

use crate::analysis::Cluster;
use crate::analysis::node_state::NodeState;
use crate::analysis::simulation::wait_for;
use slotlab_common::model::Config;
use slotlab_common::model::spec::{ContainerIx, Port};
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::{Action, PlaceSet, Rule, RuleEffect, World};

/// How long connections are reset for. A replica sends an acknowledgement each second, so one of them hits the reset.
const RESET_TIME: Millis = Millis(1200);
/// How long a replica may take to sync again, not counting its master's sync delay.
const SYNC_TIMEOUT: Millis = Millis::from_s(20);

/// A replica that would not sync again if its connection ended, as after a change of the password. One that was not in
/// sync `before` does not count.
pub(super) fn replica_that_cannot_reconnect(before: &World, world: &World) -> Option<ContainerIx> {
    let is_synced =
        |world: &World, ix: &ContainerIx| NodeState::of(world, *ix).is_some_and(|it| it.is_synced);
    let has_master = |ix: &ContainerIx| {
        NodeState::of(world, *ix).and_then(|it| NodeState::of(world, it.master?)).is_some()
    };
    let was_broken = |ix: &ContainerIx| {
        NodeState::of(before, *ix).is_some_and(|it| it.master.is_some() && !it.is_synced)
    };
    let replicas: Vec<_> =
        world.container_ixs().filter(|ix| has_master(ix) && !was_broken(ix)).collect();
    let (mut probe, port) = (world.clone(), Some(Port::Client));
    let reset = Rule {
        from: PlaceSet::Everyone,
        to: PlaceSet::Everyone,
        port,
        verdict: RuleEffect::Reset,
        both_ways: true,
    };
    probe.apply(&Action::Rule(reset.clone()), &mut ()).ok()?;
    probe.run_until(probe.now() + RESET_TIME, &mut ());
    probe.apply(&Action::RemoveRule(reset), &mut ()).ok()?;
    let unsynced = |world: &World| replicas.iter().copied().find(|ix| !is_synced(world, ix));
    wait_for(&mut probe, sync_timeout(world), |world| unsynced(world).is_none());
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
            server
                .config_error
                .as_ref()
                .or(server.startup_error.as_ref())?
                .trim()
                .lines()
                .last()?
                .to_owned(),
        ))
    })
}

/// How long a replica may take to sync again.
pub(super) fn sync_timeout(world: &World) -> Millis {
    let delay =
        world.nodes().map(|(_, node)| node.config().repl_diskless_sync_delay.min(600)).max();
    Millis(SYNC_TIMEOUT.0 + delay.unwrap_or(0) * 1000)
}

/// Whether the nodes had one password and now have several, so that no client can log in to all.
pub(super) fn has_split_passwords(cluster: &Cluster, world: &World) -> bool {
    let passwords_differ =
        |all: Vec<&Config>| all.windows(2).any(|pair| pair[0].requirepass != pair[1].requirepass);
    let final_configs =
        cluster.members.iter().filter_map(|member| Some(world.node(member.ix)?.config()));
    !passwords_differ(cluster.configs().collect()) && passwords_differ(final_configs.collect())
}
