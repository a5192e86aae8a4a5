//! Finds the state of a key on each node that has it or should have it. The keyspace is read directly, so looking
//! neither expires a key nor counts as an access.

use crate::Session;
use crate::simulation::run::Run;
use crate::simulation::run::view::server_state::{Member, Members, ProcessState};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::node::keyspace::Value;
use slotlab_engine::sim::World;
use slotlab_engine::sim::history::{Operation, Outcome};
use slotlab_engine::sim::key_census::find_key;
use slotlab_engine::sim::key_census::status::KeyState;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum CopyState {
    Current,
    /// The node is stopped or still loading.
    Unknown,
    /// A replica has another value than its master.
    Stale,
    /// A replica lacks a key that its master has.
    Missing,
    /// The node that serves the key lacks its last acknowledged write.
    Lost,
    /// The slot is migrating, and the key has left this node.
    Moved,
    /// A master has the key, but not its slot.
    NotOwner,
}

pub(super) struct KeyCopy<'a> {
    pub(super) node: ContainerIx,
    pub(super) is_replica: bool,
    pub(super) value: Option<&'a Value>,
    pub(super) state: CopyState,
}

pub(super) struct Copies<'a> {
    /// The node that serves the key comes first.
    pub(super) all: Vec<KeyCopy<'a>>,
    pub(super) lost_write: Option<&'a Operation>,
}

impl<'a> Copies<'a> {
    /// The copies after the hops that have arrived on the ring.
    pub(super) fn of(
        session: &'a Session,
        run: &'a Run,
        members: &Members,
        key: &[u8],
    ) -> Copies<'a> {
        let (world, slot) = (session.navigation.requests.arrived_world(run), Slot::of(key));
        let owner = world.availability().of(slot).owner;
        let has_key = |ix: ContainerIx| value(world, ix, key).is_some();
        let holder = migration_target(world, members, owner, key).or(owner);
        let lost_write = lost_write(world, key);
        let is_lost = lost_write.is_some()
            || find_key(world, key).is_some_and(|it| it.status.state == KeyState::Lost);
        let mut all = Vec::new();
        for member in &members.0 {
            let (node, master) = (member.ix, members.master_of(member).map(|it| &members.0[it]));
            let (is_holder, is_owner) = (Some(node) == holder, Some(node) == owner);
            if !(is_owner
                || is_holder
                || has_key(node)
                || master.is_some_and(|it| Some(it.ix) == holder))
            {
                continue;
            }
            let process = world.node(node);
            let is_replica =
                process.map_or(master.is_some(), |it| it.replication().master().is_some());
            let state = match master.or(holder.and_then(|it| members.get(it))) {
                _ if !is_known(member) => CopyState::Unknown,
                Some(master) if is_replica => replica_state(world, node, master, key),
                _ if is_holder && is_lost => CopyState::Lost,
                _ if is_holder || process.is_some_and(|it| !it.config().cluster_enabled) => {
                    CopyState::Current
                }
                _ if is_owner => CopyState::Moved,
                _ => CopyState::NotOwner,
            };
            let value = value(world, node, key).filter(|_| is_known(member));
            let index = if is_holder { 0 } else { all.len() };
            all.insert(index, KeyCopy { node, is_replica, value, state });
        }
        Copies { all, lost_write }
    }
}

/// The node to which the owner sends a client with ASK.
fn migration_target(
    world: &World,
    members: &Members,
    owner: Option<ContainerIx>,
    key: &[u8],
) -> Option<ContainerIx> {
    let source = world.node(owner.filter(|it| value(world, *it, key).is_none())?)?.cluster();
    let target = source.peer(source.migrating(Slot::of(key))?).id();
    Some(members.0[members.index_of(target)?].ix)
}

fn is_known(member: &Member) -> bool {
    matches!(member.state, ProcessState::Up | ProcessState::Paused)
}

/// What a node has under a key, unless it has expired by that node's clock.
fn value<'a>(world: &'a World, node: ContainerIx, key: &[u8]) -> Option<&'a Value> {
    let entry = world.node(node)?.keyspace().get(key)?;
    let now = Time(world.now().0.saturating_add_signed(world.clock_offset(node))).unix_ms();
    entry.expires.is_none_or(|at| now <= at).then_some(&entry.value)
}

pub(super) fn have_same_value(world: &World, nodes: [ContainerIx; 2], key: &[u8]) -> bool {
    match nodes.map(|ix| value(world, ix, key).and(world.node(ix))) {
        [Some(first), Some(second)] => first.keyspace().same_value(second.keyspace(), key),
        [first, second] => first.is_none() && second.is_none(),
    }
}

fn replica_state(world: &World, replica: ContainerIx, master: &Member, key: &[u8]) -> CopyState {
    let is_current = if is_known(master) {
        have_same_value(world, [replica, master.ix], key)
    } else {
        let write = last_write(world, key).filter(|it| it.node() == Some(master.ix));
        write.is_none_or(|it| world.node_has_write(replica, it))
    };
    match value(world, replica, key) {
        _ if is_current => CopyState::Current,
        Some(_) => CopyState::Stale,
        None => CopyState::Missing,
    }
}

fn modifies_key(operation: &Operation, key: &[u8]) -> bool {
    let mut applied = operation.attempts.iter().filter_map(|it| it.applied.as_ref());
    // Comparing every word is much faster than finding a command's keys.
    applied.any(|it| {
        it.commands.iter().any(|command| command.iter().any(|word| word == key))
            && it.keys().any(|name| name == key)
    })
}

fn last_write<'a>(world: &'a World, key: &[u8]) -> Option<&'a Operation> {
    world
        .history()
        .operations()
        .rfind(|it| it.outcome == Outcome::Acknowledged && modifies_key(it, key))
}

/// The key's last acknowledged write, if that is lost.
fn lost_write<'a>(world: &'a World, key: &[u8]) -> Option<&'a Operation> {
    // Without a loss, the whole history need not be searched.
    world.history().lost_writes().rfind(|it| modifies_key(it, key))?;
    last_write(world, key).filter(|it| it.lost_at().is_some())
}
