//! Inspects the cluster as `redis-cli --cluster` would, to decide whether its layout can change now, and builds the
//! commands for such changes.

use crate::controls::cluster_commands::{cli_at, cluster_manager};
use crate::controls::drain::{has_slots, replicas};
use crate::simulation::run::Run;
use crate::simulation::run::host_access::{address, is_reachable};
use crate::simulation::run::operations::sample::{open_transfers, running_manager};
use slotlab_client_tools::manager::balance::{SlotShare, compute_balances};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_engine::node::cluster::Cluster;
use slotlab_engine::sim::World;
use slotlab_ui_protocol::view::nodes_panel::Role;
use std::net::{Ipv4Addr, SocketAddrV4};

/// The imbalance in percent that `rebalance` tolerates.
const THRESHOLD: f32 = 2.0;

/// Why the layout cannot change now.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Blocker {
    NoCluster,
    Moving,
    /// Another command of `redis-cli --cluster` runs, or a migration is ending.
    Busy,
    Unreachable(ContainerIx),
    OpenSlots,
    Joining(ContainerIx),
    Down,
    /// There is no other master for a replica to move to.
    NoOtherMaster,
}

impl Blocker {
    /// Whether the blocker goes away by itself as time passes.
    pub(crate) fn is_temporary(self) -> bool {
        matches!(self, Blocker::Moving | Blocker::Busy | Blocker::Joining(_))
    }
}

/// Why the layout cannot change now, if it cannot. `is_moving_range` is true while the commands that move a slot range
/// have not all been sent.
pub(crate) fn blocker(run: &Run, is_moving_range: bool) -> Option<Blocker> {
    blocker_among(run, is_moving_range, false)
}

/// Why no node can join or leave now. Unlike moving slots, that does not need the nodes that cannot be reached.
pub(crate) fn membership_blocker(run: &Run, is_moving_range: bool) -> Option<Blocker> {
    blocker_among(run, is_moving_range, true)
}

fn blocker_among(run: &Run, is_moving_range: bool, only_connected: bool) -> Option<Blocker> {
    let world = run.world();
    let is_migrating = run.operations().is_migrating(world.now());
    let has_manager = running_manager(world).is_some();
    if is_moving_range || is_migrating && has_manager {
        return Some(Blocker::Moving);
    }
    if world.nodes().all(|(_, node)| node.cluster().assigned_count() == 0) {
        return Some(Blocker::NoCluster);
    }
    let members: Vec<_> =
        if only_connected { connected(world).collect() } else { members(world).collect() };
    let slots: u32 = members.iter().map(|(_, it)| u32::from(it.me().slots().len())).sum();
    if !only_connected && let Some(node) = unreachable(world) {
        Some(Blocker::Unreachable(node))
    } else if has_manager {
        Some(Blocker::Busy)
    } else if !open_transfers(world).is_empty() {
        Some(Blocker::OpenSlots)
    } else if slots != u32::from(Slot::COUNT)
        || members.iter().any(|(ix, it)| has_slots(world, *ix) && !it.state_ok())
    {
        Some(Blocker::Down)
    } else {
        joining(run, &members).map(Blocker::Joining).or(is_migrating.then_some(Blocker::Busy))
    }
}

/// The running nodes that have slots or have met another node.
fn members(world: &World) -> impl Iterator<Item = (ContainerIx, &Cluster)> {
    let all = world.nodes().map(|(ix, node)| (ix, node.cluster()));
    all.filter(|(_, cluster)| 1 < cluster.known_count() || 0 < cluster.assigned_count())
}

/// The members that both the host and the majority can reach.
pub(super) fn connected(world: &World) -> impl Iterator<Item = (ContainerIx, &Cluster)> {
    let cut_off = world.availability().cut_off;
    members(world).filter(move |(ix, _)| is_reachable(world, *ix) && !cut_off.contains(ix))
}

pub(crate) fn is_connected(world: &World, node: ContainerIx) -> bool {
    connected(world).any(|(ix, _)| ix == node)
}

/// A running node that the host or the first master cannot reach. redis-cli skips one that is down.
pub(crate) fn unreachable(world: &World) -> Option<ContainerIx> {
    members(world).map(|(ix, _)| ix).find(|ix| !is_reachable(world, *ix)).or_else(|| {
        let entry = world.node(entry_node(world)?)?.cluster();
        let mut failing =
            entry.failing_peers().filter_map(|it| world.container_of(entry.peer(it).id()));
        failing.find(|ix| members(world).any(|(member, _)| member == *ix))
    })
}

/// A new node that gossip has not yet introduced to all others, or that does not accept keys yet.
fn joining(run: &Run, members: &[(ContainerIx, &Cluster)]) -> Option<ContainerIx> {
    let knows = |one: &Cluster, other: &Cluster| one.find(&other.myself()).is_some();
    let mut new = members
        .iter()
        .filter(|(ix, it)| it.me().slots().is_empty() && (run.is_added(*ix) || !it.is_replica()));
    let is_ready = |new: &Cluster| {
        new.state_ok() && members.iter().all(|(_, other)| knows(new, other) && knows(other, new))
    };
    new.find(|(_, it)| !is_ready(it)).map(|(ix, _)| *ix)
}

/// The running masters, with or without slots.
pub(super) fn masters(world: &World) -> impl Iterator<Item = ContainerIx> {
    members(world).filter(|(_, it)| !it.is_replica()).map(|(ix, _)| ix)
}

/// The master whose address the commands name.
pub(super) fn entry_node(world: &World) -> Option<ContainerIx> {
    masters(world).find(|ix| has_slots(world, *ix))
}

pub(super) fn is_balanced(slots: impl Iterator<Item = u16>) -> bool {
    let share = |slots: u16| SlotShare { node: 0, slots: slots.into(), weight: 1.0, balance: 0 };
    let mut shares: Vec<SlotShare> = slots.map(share).collect();
    let total = shares.len() as f32;
    !compute_balances(&mut shares, total, THRESHOLD)
}

pub(crate) fn needs_rebalance(world: &World) -> bool {
    let masters = masters(world).filter_map(|ix| world.node(ix));
    !is_balanced(masters.map(|it| it.cluster().me().slots().len()))
}

pub(crate) fn rebalance_command(world: &World) -> Option<String> {
    let entry = entry_node(world)?;
    let (manager, entry) = (cluster_manager(world, entry), address(world, entry));
    Some(format!("{manager} rebalance {entry} --cluster-use-empty-masters"))
}

/// The node that a newcomer meets, and whose configuration a new server copies. A replica meets its master,
/// because it has to know that one before CLUSTER REPLICATE.
pub(crate) fn contact_node(world: &World, role: Role) -> Option<ContainerIx> {
    let mut masters = connected(world).filter(|(_, it)| !it.is_replica()).map(|(ix, _)| ix);
    match role {
        Role::Master => masters.find(|ix| has_slots(world, *ix)),
        Role::Replica(Some(master)) => Some(master),
        Role::Replica(None) => masters.min_by_key(|ix| replicas(world, *ix).count()),
    }
}

/// The commands that add a node to the cluster. If a node is unreachable, `add-node` would wait for it, so the
/// underlying commands are sent directly.
pub(crate) fn join_commands(
    world: &World,
    newcomer: SocketAddrV4,
    role: Role,
) -> Option<Vec<String>> {
    let contact = contact_node(world, role)?;
    let master = world.node_id(contact).filter(|_| role != Role::Master);
    if unreachable(world).is_none() {
        let (manager, entry) = (cluster_manager(world, contact), address(world, contact));
        let option = master.map(|id| format!(" --cluster-slave --cluster-master-id {id}"));
        return Some(vec![format!(
            "{manager} add-node {newcomer} {entry}{}",
            option.unwrap_or_default()
        )]);
    }
    let (cli, peer) = (cli_at(world, contact, newcomer), world.node(contact)?.cluster().me());
    let meet = format!("{cli} cluster meet {} {} {}", peer.ip()?, peer.port(), peer.bus_port());
    Some(
        [meet]
            .into_iter()
            .chain(master.map(|id| format!("{cli} cluster replicate {id}")))
            .collect(),
    )
}

/// Where the host will reach a server that is added for this role; None if there is no room for one.
pub(super) fn next_address(world: &World, role: Role) -> Option<SocketAddrV4> {
    let mut spec = world.spec().clone();
    let new = spec.add_server_like(contact_node(world, role)?)?;
    let port = spec.servers().find(|(ix, _)| *ix == new)?.1.config.port;
    let namespace = spec.namespaces.get(usize::from(spec.container(new)?.namespace.0))?;
    let published = namespace.published.iter().find(|it| it.container_port == port);
    Some(match (published, namespace.owner.and(namespace.addresses.first())) {
        (Some(published), _) => SocketAddrV4::new(Ipv4Addr::LOCALHOST, published.host_port),
        (None, Some((_, ip))) => SocketAddrV4::new(*ip, port),
        (None, None) => SocketAddrV4::new(Ipv4Addr::LOCALHOST, port),
    })
}

/// The masters that a replica can move to. It can move while other nodes are down.
pub(crate) fn masters_for(
    world: &World,
    replica: ContainerIx,
    blocker: Option<Blocker>,
) -> Result<Vec<ContainerIx>, Blocker> {
    if let Some(blocker) = blocker.filter(|it| it.is_temporary()) {
        return Err(blocker);
    }
    let node = world.node(replica).filter(|_| is_reachable(world, replica));
    let view = node.ok_or(Blocker::Unreachable(replica))?.cluster();
    let is_other = |id| view.my_master().is_some_and(|it| it != id) && view.find(&id).is_some();
    let targets: Vec<ContainerIx> = masters(world)
        .filter(|ix| is_reachable(world, *ix) && world.node_id(*ix).is_some_and(is_other))
        .collect();
    if targets.is_empty() { Err(Blocker::NoOtherMaster) } else { Ok(targets) }
}
