//! The cluster as `redis-cli --cluster` would find it: whether its layout can change now, and the commands for that.

use crate::app::controls::cluster_commands::manager;
use crate::app::controls::drain::{has_slots, replicas};
use crate::app::run::Run;
use crate::app::run::host_access::address;
use crate::app::run::operations::sample::{open_transfers, running_manager};
use crate::manager::balance::{SlotShare, weigh};
use crate::node::cluster::Cluster;
use crate::protocol::internal::nodes::Role;
use crate::shapes::spec::ContainerIx;
use crate::sim::service::{Silence, SlotAnswer};
use crate::sim::{Place, World};
use crate::words::Slot;

/// `rebalance` leaves a difference of so many percent as it is.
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
    /// Only for moving a replica.
    NoOtherMaster,
}

impl Blocker {
    /// Whether it ends by itself when time passes.
    pub(crate) fn is_temporary(self) -> bool {
        matches!(self, Blocker::Moving | Blocker::Busy | Blocker::Joining(_))
    }
}

/// `is_moving_range`: the commands that move a range of slots have not all been sent.
pub(crate) fn blocker(run: &Run, is_moving_range: bool) -> Option<Blocker> {
    let world = run.world();
    let is_migrating = run.operations().is_migrating(world.now());
    let has_manager = running_manager(world).is_some();
    if is_moving_range || is_migrating && has_manager {
        return Some(Blocker::Moving);
    }
    if world.nodes().all(|(_, node)| node.cluster().assigned() == 0) {
        return Some(Blocker::NoCluster);
    }
    let members: Vec<(ContainerIx, &Cluster)> = members(world).collect();
    let slots: u32 = members.iter().map(|(_, it)| u32::from(it.me().slots().len())).sum();
    if let Some(node) = unreachable(world, &members) {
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
    all.filter(|(_, cluster)| 1 < cluster.known() || 0 < cluster.assigned())
}

/// Whether a command from the host gets a reply.
pub(crate) fn is_reachable(world: &World, node: ContainerIx) -> bool {
    !matches!(world.answer_from(Place::Host, node), SlotAnswer::Silent(why) if why != Silence::Held)
}

/// A running node that the host or the first master cannot reach. redis-cli skips one that is down.
fn unreachable(world: &World, members: &[(ContainerIx, &Cluster)]) -> Option<ContainerIx> {
    members.iter().map(|(ix, _)| *ix).find(|ix| !is_reachable(world, *ix)).or_else(|| {
        let entry = world.node(entry(world)?)?.cluster();
        let mut missed = entry.missed().filter_map(|it| world.container_of(entry.peer(it).id()));
        missed.find(|ix| members.iter().any(|(member, _)| member == ix))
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
pub(super) fn entry(world: &World) -> Option<ContainerIx> {
    masters(world).find(|ix| has_slots(world, *ix))
}

pub(super) fn is_balanced(slots: impl Iterator<Item = u16>) -> bool {
    let share = |slots: u16| SlotShare { node: 0, slots: slots.into(), weight: 1.0, balance: 0 };
    let mut shares: Vec<SlotShare> = slots.map(share).collect();
    let total = shares.len() as f32;
    !weigh(&mut shares, total, THRESHOLD)
}

pub(crate) fn rebalance_command(world: &World) -> Option<String> {
    let entry = entry(world)?;
    let (manager, entry) = (manager(world, entry), address(world, entry));
    Some(format!("{manager} rebalance {entry} --cluster-use-empty-masters"))
}

/// The node that a newcomer meets, and whose configuration a new server copies. A replica meets its master,
/// because it has to know that one before CLUSTER REPLICATE.
pub(crate) fn contact(world: &World, role: Role) -> Option<ContainerIx> {
    match role {
        Role::Master => entry(world),
        Role::Replica(Some(master)) => Some(master),
        Role::Replica(None) => masters(world).min_by_key(|ix| replicas(world, *ix).count()),
    }
}

pub(crate) fn join_command(world: &World, newcomer: &str, role: Role) -> Option<String> {
    let contact = contact(world, role)?;
    let add =
        format!("{} add-node {newcomer} {}", manager(world, contact), address(world, contact));
    Some(match role {
        Role::Master => add,
        Role::Replica(_) => {
            format!("{add} --cluster-slave --cluster-master-id {}", world.node_id(contact)?)
        }
    })
}

/// Where the host will reach a server that is added for this role; None if there is no room for one.
pub(super) fn next_address(world: &World, role: Role) -> Option<String> {
    let mut spec = world.spec().clone();
    let new = spec.add_beside(contact(world, role)?)?;
    let port = spec.servers().find(|(ix, _)| *ix == new)?.1.config.port;
    let namespace = spec.namespaces.get(usize::from(spec.container(new)?.namespace.0))?;
    let published = namespace.published.iter().find(|it| it.container_port == port);
    Some(match (published, namespace.owner.and(namespace.addresses.first())) {
        (Some(published), _) => format!("127.0.0.1:{}", published.host_port),
        (None, Some((_, ip))) => format!("{ip}:{port}"),
        (None, None) => format!("127.0.0.1:{port}"),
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
    let own = node.ok_or(Blocker::Unreachable(replica))?.cluster();
    let is_other = |id| own.my_master().is_some_and(|it| it != id) && own.find(&id).is_some();
    let targets: Vec<ContainerIx> = masters(world)
        .filter(|ix| is_reachable(world, *ix) && world.node_id(*ix).is_some_and(is_other))
        .collect();
    if targets.is_empty() { Err(Blocker::NoOtherMaster) } else { Ok(targets) }
}
