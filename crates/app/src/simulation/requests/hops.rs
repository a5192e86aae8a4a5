//! Converts an operation from the history into the few hops that the ring and the Requests view draw. Equal retries are
//! merged into one hop with a count.

use crate::simulation::run::Run;
use slotlab_client_tools::client::WaitReason;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Millis, Slot, Time};
use slotlab_engine::node::Node;
use slotlab_engine::sim::history::{Attempt, Operation, Outcome, Response};
use slotlab_engine::sim::{SlotAvailability, World};

/// The most hops that the Requests view draws.
pub(super) const MAX_HOPS: usize = 6;
/// The most hops that the ring draws before `add_details`: `MOVED`, `ASK`, the reply, a copy and a loss.
pub(super) const MAX_RING_HOPS: usize = 8;
/// How long after a write a replay searches for a replica that received it and is down by now.
const COPY_SEARCH: Millis = Millis(2000);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum HopKind {
    Send,
    /// A connection that could not be opened.
    Connect,
    /// The command has not left the client.
    Unsent,
    Moved,
    Ask,
    Reply,
    Error,
    ConnectionFailed,
    NoReply,
    /// The library reports an error to its caller, without a response to cause it.
    GiveUp,
    /// The node executes a command for which the client no longer waits.
    LateWrite,
    Replicate,
    NotReplicated,
    Lost,
    /// The `WAIT` that follows the write. It is an operation of its own.
    Wait,
    WaitReply,
}

impl HopKind {
    /// Whether it points from the client to a node.
    pub(crate) fn is_request(self) -> bool {
        matches!(self, HopKind::Send | HopKind::Connect | HopKind::Unsent)
    }
    /// Whether it ends an attempt.
    pub(crate) fn is_response(self) -> bool {
        use HopKind::{Ask, ConnectionFailed, Error, Moved, NoReply, Reply};
        matches!(self, Moved | Ask | Reply | Error | ConnectionFailed | NoReply)
    }
    pub(crate) fn has_arrow(self) -> bool {
        self.is_request() || self.is_response()
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Hop {
    pub(crate) kind: HopKind,
    /// The time of the hop. For a replication, the time at which the master executed the write.
    pub(crate) at: Time,
    /// The node involved, or `None` if the address belongs to no node.
    pub(crate) node: Option<ContainerIx>,
    /// The index of its attempt.
    pub(crate) attempt: usize,
    /// How many equal attempts it stands for.
    pub(crate) count: usize,
    /// The replicas that got the write, or that lack it.
    pub(crate) replicas: Vec<ContainerIx>,
}

impl Hop {
    fn new(kind: HopKind, at: Time, node: Option<ContainerIx>, attempt: usize) -> Hop {
        Hop { kind, at, node, attempt, count: 1, replicas: Vec::new() }
    }

    /// The id of its message, which has the attributes `name`, `note` and `says`.
    pub(crate) fn message(&self, operation: &Operation, has_map: bool) -> &'static str {
        let was_applied =
            operation.attempts.get(self.attempt).is_some_and(|it| it.applied.is_some());
        let is_mapped = self.node.is_some() && operation.mapped_node() == self.node;
        match self.kind {
            HopKind::Send => match self.previous_error(operation) {
                Some("ASK") => "hop-asking",
                Some("MOVED") => "hop-redirected",
                _ if 0 < self.attempt => "hop-retry",
                _ if operation.slot().is_none() => "hop-keyless",
                _ if is_mapped && has_map => "hop-mapped",
                _ => "hop-send",
            },
            HopKind::Connect => "hop-connect",
            HopKind::Unsent => "hop-unsent",
            HopKind::Moved => "hop-moved",
            HopKind::Ask => "hop-ask",
            HopKind::Reply if was_applied => "hop-written",
            HopKind::Reply if self.previous_error(operation) == Some("ASK") => "hop-asked-reply",
            HopKind::Reply => "hop-reply",
            HopKind::Error => "hop-error",
            HopKind::ConnectionFailed => "hop-not-connected",
            HopKind::NoReply => "hop-no-reply",
            HopKind::GiveUp => "hop-give-up",
            HopKind::LateWrite => "hop-late-write",
            HopKind::Replicate => "hop-replicate",
            HopKind::NotReplicated => "hop-not-replicated",
            HopKind::Lost => "hop-lost",
            HopKind::Wait => "hop-wait",
            HopKind::WaitReply => "hop-wait-reply",
        }
    }

    /// The error code that the attempt before this hop's attempt received.
    pub(crate) fn previous_error<'a>(&self, operation: &'a Operation) -> Option<&'a str> {
        operation.attempts.get(self.attempt.checked_sub(1)?)?.error_code()
    }

    /// The cluster at this hop.
    pub(super) fn world(&self, run: &Run, operation: &Operation) -> Option<World> {
        let write = execution(operation, self.attempt);
        let has_happened = |world: &World| match (self.kind, world.history().get(operation.id)) {
            (HopKind::Replicate, _) => {
                self.replicas.iter().all(|it| world.node_has_write(*it, &write))
            }
            (HopKind::Lost, Some(recorded)) => recorded.loss().is_some(),
            (_, recorded) => recorded.is_some(),
        };
        let now = run.world().now();
        let from = if self.kind == HopKind::NotReplicated {
            operation.loss().map_or(now, |it| Time(it.at.0 - 1).max(self.at))
        } else {
            self.at
        };
        run.timeline().find_world(from, now, &has_happened)
    }
}

/// The hops so far. `copies` are nodes that are known to have received the write.
pub(crate) fn of(
    world: &World,
    operation: &Operation,
    copies: &[ContainerIx],
    max: usize,
) -> Vec<Hop> {
    let mut others: Vec<Hop> = in_client(world, operation);
    others.extend(in_cluster(world, operation, copies));
    others.truncate(MAX_HOPS - 2);
    let groups = retry_groups(&operation.attempts, (max - others.len()) / 2);
    let mut hops: Vec<Hop> =
        groups.into_iter().flat_map(|(index, count)| of_attempt(operation, index, count)).collect();
    hops.extend(others);
    hops.arrange_by(|hop| hop.at);
    hops
}

/// Adds what the ring has room for: the replicas that lack a write which others have, a redirection that is not yet
/// followed, and the `WAIT` after a write.
pub(super) fn add_details(
    world: &World,
    operation: &Operation,
    wait: Option<&Operation>,
    hops: &mut Vec<Hop>,
) {
    if let Some(index) = hops.iter().position(|it| it.kind == HopKind::Replicate) {
        let copy = hops[index].clone();
        let replicas =
            copy.node.map(|it| replicas_of(world, it, &execution(operation, copy.attempt)));
        if let Some(replicas) = replicas.filter(|it| !it.is_empty()) {
            hops.insert(index + 1, Hop { kind: HopKind::NotReplicated, replicas, ..copy });
        }
    }
    // redis-cli has no attempt until it has connected to the node that a redirection names.
    let redirection = hops.last().filter(|it| matches!(it.kind, HopKind::Moved | HopKind::Ask));
    if let Some(at) = redirection.map(|it| it.at).filter(|_| operation.outcome == Outcome::Waiting)
    {
        hops.push(Hop::new(HopKind::Unsent, at, None, operation.attempts.len()));
    }
    if let Some(attempt) = wait.and_then(|it| it.attempts.last()) {
        let hop = |kind, at| Hop::new(kind, at, attempt.node, operation.attempts.len());
        hops.push(hop(HopKind::Wait, attempt.started_at));
        hops.extend(attempt.response.as_ref().map(|it| hop(HopKind::WaitReply, it.0)));
        hops.arrange_by(|hop| hop.at);
    }
}

fn response_kind(attempt: &Attempt) -> Option<HopKind> {
    Some(match (&attempt.response.as_ref()?.1, attempt.error_code()) {
        (_, Some("MOVED")) => HopKind::Moved,
        (_, Some("ASK")) => HopKind::Ask,
        (_, Some(_)) => HopKind::Error,
        (Response::ConnectionFailed(_), _) => HopKind::ConnectionFailed,
        (Response::NoReply, _) => HopKind::NoReply,
        _ => HopKind::Reply,
    })
}

fn request_kind(attempt: &Attempt) -> HopKind {
    let is_unsent = response_kind(attempt) == Some(HopKind::ConnectionFailed);
    if is_unsent { HopKind::Connect } else { HopKind::Send }
}

/// The properties that must match for two attempts to count as equal.
fn signature(attempt: &Attempt) -> impl PartialEq {
    let kinds = (request_kind(attempt), response_kind(attempt));
    (attempt.node, kinds, attempt.error_code(), attempt.applied.is_some())
}

/// One attempt of each group of equal ones, and the group's size. Of too many groups, the last is kept, then those that
/// were applied, then the first ones.
fn retry_groups(attempts: &[Attempt], max: usize) -> Vec<(usize, usize)> {
    let signature = |index: usize| signature(&attempts[index]);
    let is_last = |index: usize| index + 1 == attempts.len();
    let mut groups: Vec<(usize, usize)> = Vec::new();
    for index in 0..attempts.len() {
        match groups.iter_mut().find(|(first, _)| signature(*first) == signature(index)) {
            Some(group) => *group = (if is_last(index) { index } else { group.0 }, group.1 + 1),
            None => groups.push((index, 1)),
        }
    }
    groups.arrange_by(|(index, _)| (!is_last(*index), attempts[*index].applied.is_none()));
    groups.truncate(max);
    groups.arrange(Ord::cmp);
    groups
}

fn of_attempt(operation: &Operation, index: usize, count: usize) -> Vec<Hop> {
    let attempt = &operation.attempts[index];
    let hop = |kind, at| Hop { count, ..Hop::new(kind, at, attempt.node, index) };
    let response = response_kind(attempt);
    // An unbroken series of equal attempts is shown from its beginning.
    let is_equal = |other: &usize| signature(&operation.attempts[*other]) == signature(attempt);
    let first = (0..index).rev().take_while(is_equal).last().unwrap_or(index);
    let request = hop(request_kind(attempt), operation.attempts[first].started_at);
    let mut hops = vec![Hop { attempt: first, ..request }];
    if let Some((kind, (arrived, _))) = response.zip(attempt.response.as_ref()) {
        // The reply to a write is shown as it leaves the master, when no replica has the write yet.
        let applied = attempt.applied.as_ref().filter(|_| kind == HopKind::Reply);
        hops.push(hop(kind, applied.map_or(*arrived, |it| it.at)));
    }
    hops
}

/// The hops within the client, between and after its attempts.
fn in_client(world: &World, operation: &Operation) -> Vec<Hop> {
    let (last, next) = (operation.attempts.last(), operation.attempts.len());
    let responded_at = last.and_then(|it| it.response.as_ref()).map(|(at, _)| *at);
    let pending = world.application(operation.client).and_then(|client| client.waiting);
    let pending = pending.filter(|it| {
        operation.outcome == Outcome::Waiting
            && matches!(it.reason, WaitReason::Queued | WaitReason::Connecting)
    });
    let is_reconnecting = last.and_then(response_kind) == Some(HopKind::ConnectionFailed);
    let mut hops = Vec::new();
    if last.is_none() || pending.is_some() && responded_at.is_some() && !is_reconnecting {
        let node = pending.and_then(|it| it.node).or(operation.mapped_node());
        hops.push(Hop::new(
            HopKind::Unsent,
            responded_at.unwrap_or(operation.started_at),
            node,
            next,
        ));
    }
    let failed_at = operation
        .ended_at
        .filter(|at| operation.caller_error().is_some() && responded_at != Some(*at));
    hops.extend(failed_at.map(|at| Hop::new(HopKind::GiveUp, at, None, next)));
    hops
}

/// The hops of a write on the servers: late execution, replication and loss.
fn in_cluster(world: &World, operation: &Operation, copies: &[ContainerIx]) -> Vec<Hop> {
    let executions = || {
        let attempts = operation.attempts.iter().enumerate();
        attempts.filter_map(|(index, it)| Some((index, it, it.applied.as_ref()?.at)))
    };
    let Some((index, at)) = main_execution(operation) else { return Vec::new() };
    let (attempt, write) = (&operation.attempts[index], execution(operation, index));
    let late =
        executions().find(|(_, it, at)| it.response.as_ref().is_some_and(|(ended, _)| ended < at));
    let mut hops: Vec<Hop> = late
        .map(|(index, it, at)| Hop::new(HopKind::LateWrite, at, it.node, index))
        .into_iter()
        .collect();
    let (loss, mut holders) = (operation.loss(), holders(world, &write));
    if holders.is_empty() {
        holders = copies.to_vec();
    }
    let (kind, replicas) = if holders.is_empty() {
        let successor = loss.map(|it| it.owner).filter(|it| Some(*it) != attempt.node);
        let lacking = attempt.node.map(|master| replicas_of(world, master, &write));
        (HopKind::NotReplicated, successor.map(|it| vec![it]).or(lacking).unwrap_or_default())
    } else {
        (HopKind::Replicate, holders)
    };
    if !replicas.is_empty() {
        hops.push(Hop { replicas, ..Hop::new(kind, at, attempt.node, index) });
    }
    hops.extend(loss.map(|loss| Hop::new(HopKind::Lost, loss.at, Some(loss.owner), index)));
    hops
}

/// The attempt whose replication is drawn, and when it was applied: the last one that is not lost, or else the last.
fn main_execution(operation: &Operation) -> Option<(usize, Time)> {
    let attempts = operation.attempts.iter().enumerate();
    let applied = attempts.filter_map(|(index, it)| Some((index, it.applied.as_ref()?)));
    applied.max_by_key(|(_, it)| (it.loss.is_none(), it.at)).map(|(index, it)| (index, it.at))
}

/// A copy of the operation with only this attempt. If a write was applied twice, a node may have just one of the
/// executions.
fn execution(operation: &Operation, attempt: usize) -> Operation {
    let mut write = operation.clone();
    write.attempts = operation.attempts.get(attempt).cloned().into_iter().collect();
    write
}

/// The running nodes that have the write without having executed it.
fn holders(world: &World, operation: &Operation) -> Vec<ContainerIx> {
    let executed =
        |ix| operation.attempts.iter().any(|it| it.applied.is_some() && it.node == Some(ix));
    world
        .nodes()
        .map(|(ix, _)| ix)
        .filter(|ix| world.node_has_write(*ix, operation) && !executed(*ix))
        .collect()
}

/// The running replicas of a master that lack the write.
fn replicas_of(world: &World, master: ContainerIx, operation: &Operation) -> Vec<ContainerIx> {
    let lacks = |(ix, node): &(ContainerIx, &Node)| {
        master_of(world, node) == Some(master) && !world.node_has_write(*ix, operation)
    };
    world.nodes().filter(lacks).map(|(ix, _)| ix).collect()
}

pub(crate) fn master_of(world: &World, replica: &Node) -> Option<ContainerIx> {
    let cluster = replica.cluster();
    world.container_of_any_id(cluster.peer(cluster.me().master()?).id())
}

/// A node's master and the first slot that it claims, from its files if it is down.
pub(crate) fn role_of(world: &World, node: ContainerIx) -> (Option<ContainerIx>, Option<Slot>) {
    match world.node(node) {
        Some(it) => (master_of(world, it), it.cluster().me().slots().iter().next()),
        None => world.last_myself_line(node).map_or((None, None), |line| {
            (line.master.and_then(|id| world.container_of_any_id(id)), line.slots.iter().next())
        }),
    }
}

/// The master of a node's shard. A replaced master belongs to the shard of its successor.
pub(crate) fn shard_of(
    world: &World,
    availability: &SlotAvailability,
    node: ContainerIx,
) -> ContainerIx {
    // A replica may still follow a replaced master, which may itself be a replica by now.
    let parent = |node: &ContainerIx| {
        let owns_slots = availability.spans.iter().any(|span| span.owner == Some(*node));
        let (master, claim) = (!owns_slots).then(|| role_of(world, *node))?;
        master.or_else(|| availability.of(claim?).owner)
    };
    std::iter::successors(Some(node), parent).take(4).last().unwrap_or(node)
}

/// The first replicas that got a write which no running replica has any more.
pub(super) fn first_copies(run: &Run, operation: &Operation) -> Vec<ContainerIx> {
    let Some((index, at)) = main_execution(operation) else { return Vec::new() };
    let write = execution(operation, index);
    let has_copy = |world: &World| !holders(world, &write).is_empty();
    if has_copy(run.world()) {
        return Vec::new();
    }
    let world = run.timeline().find_world(at, at + COPY_SEARCH, &has_copy);
    world.map(|world| holders(&world, &write)).unwrap_or_default()
}
