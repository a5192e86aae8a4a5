//! The state machine of a cluster client. It does no I/O, and knows libraries only by their policy.
//!
//! `calls` routes a command, `retry` handles failures, `links` manages the connections and their queues, `refresh`
//! loads the slot map, and `pipeline` runs calls that do not block the caller.
//!
//! Invariants: the caller waits for at most one call, which gets at most one result. Every loop either counts against a
//! call's retry limits or waits for a timer.
//!
//! Not simulated: concurrent callers, TCP keepalive.

mod calls;
pub(crate) mod io;
mod links;
pub mod pipeline;
mod refresh;
mod retry;

pub(crate) use io::CallResult;
pub use io::{CallId, ClientEffect, ClientInput, RetryStats, SendPurpose};

use super::address::NodeAddress;
use super::failure::Failure;
use super::policy::{DiscoveryOrder, Policy, Reload};
use super::slot_map::SlotMap;
use super::state::{CachedRange, PendingCall, WaitReason};
use crate::cli::io::LinkId;
use pipeline::{CallEnd, CallMode, FailureCause};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Argv, Millis, Reply, Rng, Slot, Time};
use std::collections::{BTreeMap, VecDeque};

#[derive(Clone, Debug)]
pub(crate) struct ClusterClient {
    policy: Policy,
    pub(crate) seeds: Vec<NodeAddress>,
    /// The seed that a client without a slot map connects to.
    seed_index: usize,
    auth: Option<Argv>,
    rng: Rng,
    now: Time,
    map: SlotMap,
    refresh: refresh::RefreshState,
    links: BTreeMap<LinkId, Link>,
    /// The connection that carries the commands for each node.
    pool: BTreeMap<NodeAddress, LinkId>,
    /// How many connections to a node have failed in a row.
    node_failures: BTreeMap<NodeAddress, u32>,
    /// The current call, and those that go on after their timeout.
    calls: BTreeMap<CallId, Call>,
    /// The call that the caller waits for.
    current: Option<CallId>,
    timers: BTreeMap<u32, Timer>,
    /// Calls share one timer, so that long timeouts do not pile up.
    has_call_timer: bool,
    next_link: u32,
    next_call: u32,
    last_timer: u32,
    pub(crate) retry_stats: RetryStats,
    pub(crate) effects: Vec<ClientEffect>,
    pub(crate) result: Option<CallResult>,
    /// The pipelined calls that have ended.
    pub(crate) ended_calls: Vec<(CallId, CallEnd)>,
    /// The round-robin position for replica reads in each master's shard.
    read_cursors: BTreeMap<NodeAddress, usize>,
}

#[derive(Clone, Debug)]
struct Call {
    command: Argv,
    slot: Slot,
    /// The number of replicas that `WAIT` must confirm.
    wait_replicas: u32,
    started_at: Time,
    stage: Stage,
    /// The node of the current or last try.
    node: Option<NodeAddress>,
    /// Whether that node was picked arbitrarily, not from the slot map or a redirection.
    is_guess: bool,
    is_asking: bool,
    /// Whether a try got no reply.
    may_be_applied: bool,
    counts: CallCounters,
    mode: CallMode,
    /// Why the last try failed.
    cause: Option<FailureCause>,
}

#[derive(Clone, Copy, Debug, Default)]
struct CallCounters {
    retries: u32,
    redirects: u32,
    /// Consecutive connection errors since the last reload.
    errors: u32,
    moved_redirects: u32,
    ask_redirects: u32,
}

#[derive(Clone, Debug)]
enum Stage {
    Backoff(Reload, NextAttempt),
    Refresh(NextAttempt),
    Queued(LinkId),
    /// The command was discarded, but its caller still waits for a reply.
    Dropped,
    Sent,
}

/// The next step of a call once its wait is over.
#[derive(Clone, Debug)]
enum NextAttempt {
    Mapped,
    RandomMaster,
    Node(NodeAddress),
    Asking(NodeAddress),
    Fail(String),
}

/// A connection, including its later reconnects.
#[derive(Clone, Debug)]
struct Link {
    address: NodeAddress,
    phase: Phase,
    /// Whether it was opened only to load the slot map.
    is_dedicated: bool,
    was_ready: bool,
    /// Whether `READONLY` was sent on it.
    is_readonly: bool,
    dialed_at: Time,
    /// The number of failures since it was last ready.
    failures_since_ready: u32,
    /// The time of the first of those failures, or of the last reload that they caused.
    failing_since: Time,
    timer: Option<u32>,
    /// When the last reply came.
    replied_at: Time,
    /// The waiters whose commands are sent once the connection is ready.
    queue: Vec<Waiter>,
    /// The waiter for each outstanding reply, oldest first.
    pending: VecDeque<Waiter>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Phase {
    Connecting,
    Handshake,
    Ready,
    /// The server has closed it, and the client has not noticed.
    Broken,
    /// The pause before the next connection attempt.
    Paused,
}

/// The operation that waits for a connection or for a reply on it.
#[derive(Clone, PartialEq, Debug)]
enum Waiter {
    Call(CallId),
    /// A call that is sent after the reply to `ASKING`.
    Asking(CallId),
    /// A call that has this reply, and has sent `WAIT`.
    Wait(CallId, Reply),
    Handshake,
    Refresh,
    Discard,
}

#[derive(Clone, Debug)]
enum Timer {
    /// Closes a connection for this reason.
    Abort(LinkId, Failure),
    Redial(LinkId),
    Backoff(CallId),
    CallTimeout,
    PeriodicReload,
}

impl ClusterClient {
    /// `seeds` must not be empty.
    pub(crate) fn new(
        policy: &Policy,
        seeds: Vec<NodeAddress>,
        credentials: &[String],
        rng: Rng,
    ) -> ClusterClient {
        let mut map = SlotMap::default();
        if policy.discovery.order == DiscoveryOrder::Rotating {
            map.nodes.extend(seeds.iter().cloned());
        }
        let auth = ["AUTH".to_owned()].into_iter().chain(credentials.iter().cloned());
        ClusterClient {
            policy: *policy,
            seeds,
            seed_index: 0,
            auth: (!credentials.is_empty()).then(|| Argv::new(auth)),
            rng,
            now: Time::default(),
            map,
            refresh: refresh::RefreshState::default(),
            links: BTreeMap::new(),
            pool: BTreeMap::new(),
            node_failures: BTreeMap::new(),
            calls: BTreeMap::new(),
            current: None,
            timers: BTreeMap::new(),
            has_call_timer: false,
            next_link: 0,
            next_call: 0,
            last_timer: 0,
            retry_stats: RetryStats::default(),
            effects: Vec::new(),
            result: None,
            ended_calls: Vec::new(),
            read_cursors: BTreeMap::new(),
        }
    }

    pub(crate) fn handle(&mut self, now: Time, input: ClientInput) {
        self.now = now;
        match input {
            ClientInput::Connected(link) => self.on_connected(link),
            ClientInput::ConnectFailed(link, error) => {
                self.fail_link(link, &Failure::Connect(error));
            }
            ClientInput::Reply(link, reply) => self.on_reply(link, reply),
            ClientInput::Closed(link) => self.on_closed(link, &Failure::Closed),
            ClientInput::Reset(link) => self.on_closed(link, &Failure::Reset),
            ClientInput::Timer(id) => match self.timers.remove(&id) {
                Some(Timer::Abort(link, failure)) => self.abort(link, &failure),
                Some(Timer::Redial(link)) => self.redial(link),
                Some(Timer::Backoff(call)) => self.after_backoff(call),
                Some(Timer::CallTimeout) => self.on_call_timer(),
                Some(Timer::PeriodicReload) => self.on_periodic_reload(),
                None => {}
            },
        }
    }

    pub(crate) fn policy(&self) -> &Policy {
        &self.policy
    }

    /// Whether a call may still be sent.
    pub(crate) fn has_call(&self, call: CallId) -> bool {
        self.calls.contains_key(&call)
    }

    pub(crate) fn cached_map(&self, node_at: NodeLookup<'_>) -> Vec<CachedRange> {
        let range = |(first, last, address): (Slot, Slot, NodeAddress)| CachedRange {
            first,
            last,
            node: node_at(&address),
            address,
        };
        self.map.ranges.iter().cloned().map(range).collect()
    }

    pub(crate) fn pending_call(&self, node_at: NodeLookup<'_>) -> Option<PendingCall> {
        let call = self.calls.get(&self.current?)?;
        let reason = match &call.stage {
            Stage::Backoff(..) => WaitReason::Backoff,
            Stage::Refresh(_) => WaitReason::Refresh,
            Stage::Queued(link) if self.is_reconnecting(*link) => WaitReason::Queued,
            Stage::Queued(_) => WaitReason::Connecting,
            Stage::Dropped => WaitReason::Dropped,
            Stage::Sent => WaitReason::Reply,
        };
        let node = call.node.as_ref().and_then(node_at);
        Some(PendingCall { since: call.started_at, reason, node })
    }

    fn start_timer(&mut self, after: Millis, timer: Timer) -> u32 {
        self.last_timer = self.last_timer.checked_add(1).unwrap_or(1);
        self.timers.insert(self.last_timer, timer);
        self.effects.push(ClientEffect::Timer(self.last_timer, after));
        self.last_timer
    }
}

/// Finds the server that has an address.
pub type NodeLookup<'a> = &'a dyn Fn(&NodeAddress) -> Option<ContainerIx>;
