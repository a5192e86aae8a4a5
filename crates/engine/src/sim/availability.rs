//! Slot availability: what a client would get if it wrote to each hash slot now.
//!
//! [`World::availability`] computes this without sending a command. It assumes a client on the host with
//! an up-to-date slot map, which connects to the address that the owner announces, subject to
//! network rules and published ports.
//!
//! A slot's owner is the master that claims it with the highest config epoch. A stopped master
//! remains the owner until another claims the slot or it is forgotten. The slots of a stopped or
//! unreachable master are therefore unavailable at once, before any server detects the failure.
//!
//! Individual keys are not considered: a migrating slot has its owner's status, although a key that
//! has already moved would get `ASK`.

use super::World;
use super::ids::Pid;
use super::runtime::{BlockedIn, Mode, RuntimeState, ServerProcess, ServingState};
use crate::node::WriteHandling;
use crate::node::io::Port;
use slotlab_common::model::Epoch;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{NodeId, Slot, SlotSet, Time};
use std::cmp::Reverse;
use std::sync::Arc;

/// What a client would get if it wrote to a slot.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum SlotStatus {
    /// The write is accepted.
    Served,
    /// The client gets no reply for now, or cannot connect.
    Silent(NoReplyReason),
    /// The write is rejected with this error, such as `CLUSTERDOWN ...`.
    Refused(&'static str),
    /// The slot is not assigned to any master.
    Unowned,
}

impl SlotStatus {
    /// The write is delayed ([`NoReplyReason::Held`]), which does not count as an outage.
    pub const HELD: SlotStatus = SlotStatus::Silent(NoReplyReason::Held);

    /// Whether the write is accepted, at once or after a delay ([`SlotStatus::HELD`]).
    pub fn is_up(self) -> bool {
        matches!(self, SlotStatus::Served | SlotStatus::HELD)
    }
    /// Whether writes are rejected but reads are served, because of `min-replicas-to-write` or
    /// `cluster-allow-reads-when-down`.
    pub fn is_read_only(self) -> bool {
        matches!(self, SlotStatus::Refused(error) if WriteHandling::Reject(error).allows_reads())
    }
}

/// Why a client gets no reply from the owner of a slot.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum NoReplyReason {
    /// The server is not running, or no longer has the node ID that owns the slot.
    NotRunning,
    /// The server is loading its files and does not accept connections yet.
    Loading,
    /// The server is paused, as by `SIGSTOP`.
    Paused,
    /// The server is blocked in a command, such as `DEBUG SLEEP`.
    Busy,
    /// A network rule blocks the connection.
    Partitioned,
    /// The address that the server announces does not lead to it from the host, for example because
    /// the container that published its port has stopped.
    Unroutable,
    /// The server delays writes, during `CLIENT PAUSE` or a manual failover.
    Held,
}

/// A range of consecutive slots with the same owner.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SlotSpan {
    /// The first slot.
    pub first: Slot,
    /// The last slot, inclusive.
    pub last: Slot,
    /// The owner's container. `None` if the slots are unassigned, or no server has the owner's node
    /// ID any more.
    pub owner: Option<ContainerIx>,
    /// What a write to one of these slots would get.
    pub status: SlotStatus,
}

impl SlotSpan {
    /// The number of slots in the range.
    pub fn count(&self) -> u32 {
        u32::from(self.last.number() - self.first.number()) + 1
    }
}

/// The owner and availability of every slot at one time, as returned by [`World::availability`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SlotAvailability {
    /// Ranges that cover all 16384 slots, in ascending order.
    pub spans: Vec<SlotSpan>,
    /// The running servers that network rules keep from reaching a majority of the slot owners. If
    /// that is true of every server, only those that the host cannot reach are listed.
    pub cut_off: Vec<ContainerIx>,
    /// The number of slots that accept writes at once. Cached, because it is read for every sample of a timeline.
    served: u32,
    /// The number of slots that accept writes at once or after a delay.
    up: u32,
}

impl SlotAvailability {
    /// Creates a `SlotAvailability` from its fields. `spans` must cover all slots in ascending order.
    pub fn new(spans: Vec<SlotSpan>, cut_off: Vec<ContainerIx>) -> SlotAvailability {
        let uncounted = SlotAvailability { served: 0, up: 0, spans, cut_off };
        let served = uncounted.count(|status| status == SlotStatus::Served);
        SlotAvailability { served, up: uncounted.count(SlotStatus::is_up), ..uncounted }
    }
    /// The number of slots that accept writes at once ([`SlotStatus::Served`]).
    pub fn served(&self) -> u32 {
        self.served
    }
    /// The number of slots that accept writes at once or after a delay ([`SlotStatus::is_up`]).
    pub fn up(&self) -> u32 {
        self.up
    }
    /// The number of slots whose status satisfies the predicate.
    pub fn count(&self, predicate: impl Fn(SlotStatus) -> bool) -> u32 {
        self.spans.iter().filter(|span| predicate(span.status)).map(SlotSpan::count).sum()
    }
    /// Whether `owner` is listed in [`SlotAvailability::cut_off`]. False for `None`.
    pub fn is_cut_off(&self, owner: Option<ContainerIx>) -> bool {
        owner.is_some_and(|owner| self.cut_off.contains(&owner))
    }
    /// The range that contains `slot`.
    pub fn of(&self, slot: Slot) -> &SlotSpan {
        &self.spans[self.spans.partition_point(|span| span.last < slot)]
    }
    /// The containers that own slots, each once, ordered by their lowest slot.
    pub fn owners(&self) -> Vec<ContainerIx> {
        let mut unseen = self.statuses();
        let owners = self.spans.iter().filter_map(|span| span.owner);
        owners.filter(|ix| unseen[usize::from(ix.0)].take().is_some()).collect()
    }
    /// Each container's status for its slots, by container index, or `None` if it owns none. The
    /// list ends at the last container that owns slots.
    pub fn statuses(&self) -> Vec<Option<SlotStatus>> {
        let mut by_container = Vec::new();
        for span in &self.spans {
            let Some(index) = span.owner.map(|ix| usize::from(ix.0)) else { continue };
            by_container.resize(by_container.len().max(index + 1), None);
            by_container[index].get_or_insert(span.status);
        }
        by_container
    }
}

/// Slot availability over time, collected with [`AvailabilitySamples::sample`].
#[derive(Clone, PartialEq, Debug, Default)]
pub struct AvailabilitySamples {
    /// The time of each observed change and the availability from then on, oldest first.
    pub list: Vec<(Time, SlotAvailability)>,
    /// The value of `World::availability_revision` when availability was last checked.
    pub(crate) checked_revision: Option<u64>,
}

impl AvailabilitySamples {
    /// Adds a sample if availability has changed. Call it after each action and each
    /// [`World::step_event`] for exact times. Replaying a period already sampled adds nothing.
    #[inline]
    pub fn sample(&mut self, world: &World) {
        if self.checked_revision < Some(world.availability_revision()) {
            self.checked_revision = Some(world.availability_revision());
            self.add(world.now(), world.availability());
        }
    }
    /// A copy with the samples up to and including `now`, from which sampling can continue.
    #[must_use]
    pub fn until(&self, now: Time) -> AvailabilitySamples {
        let end = self.list.partition_point(|(at, _)| *at <= now);
        AvailabilitySamples { list: self.list[..end].to_vec(), checked_revision: None }
    }
    /// Adds a sample unless nothing changed. Of several changes at the same time, only the last is kept.
    fn add(&mut self, now: Time, availability: SlotAvailability) {
        if self.list.last().is_some_and(|(last, _)| now < *last) {
            return;
        }
        self.list.pop_if(|(at, _)| *at == now);
        if self.list.last().is_none_or(|(_, last)| *last != availability) {
            self.list.push((now, availability));
        }
    }
}

/// One node's claim of slots.
struct Claim {
    epoch: Epoch,
    container: Option<ContainerIx>,
    slots: Arc<SlotSet>,
}

impl World {
    /// The owner of every slot, and what a write to it from the host would get now. The
    /// [`availability`](crate::sim::availability) module gives the assumptions.
    pub fn availability(&self) -> SlotAvailability {
        let owned = owned_ranges(&self.claims());
        let mut status_cache = vec![None; self.containers.len()];
        let mut spans: Vec<SlotSpan> = Vec::with_capacity(owned.len());
        for (first, last, owner) in owned {
            let (owner, status) = match owner {
                None => (None, SlotStatus::Unowned),
                Some(None) => (None, SlotStatus::Silent(NoReplyReason::NotRunning)),
                Some(Some(ix)) => (
                    Some(ix),
                    *status_cache[usize::from(ix.0)].get_or_insert_with(|| self.slot_status(ix)),
                ),
            };
            spans.push(SlotSpan { first, last, owner, status });
        }
        let cut_off = if self.network.rules.is_empty() { Vec::new() } else { self.cut_off(&spans) };
        SlotAvailability::new(spans, cut_off)
    }

    /// All slots in order, with the server that has the newest claim.
    pub(in crate::sim) fn slot_owners(
        &self,
    ) -> impl Iterator<Item = (Slot, Slot, Option<ContainerIx>)> {
        owned_ranges(&self.claims())
            .into_iter()
            .map(|(first, last, owner)| (first, last, owner.flatten()))
    }

    /// A counter that increases whenever the result of [`World::availability`] may have changed.
    #[inline]
    pub fn availability_revision(&self) -> u64 {
        self.availability_revision
    }

    /// Records that a slot's owner, or its availability, may have changed.
    pub(in crate::sim) fn note_claim_change(&mut self) {
        self.availability_revision += 1;
        self.tracker.invalidate_owners();
    }

    /// Updates a server's cached slot claim and write handling, after an iteration in which something changed.
    pub(in crate::sim) fn refresh_serving_state(&mut self, pid: Pid) {
        let now = self.now;
        let Some(process) = self.process_mut(pid) else { return };
        let me = process.node.cluster().me();
        let state = if me.is_master() && me.owns_slots() {
            ServingState {
                epoch: me.config_epoch(),
                slots: me.slots().clone(),
                write_handling: process.node.write_handling(now),
            }
        } else {
            ServingState::default()
        };
        let id = process.node.cluster().myself();
        if state != process.serving_state {
            process.serving_state = state;
            self.note_claim_change();
        }
        // First compare with the ID that it started with, which is cheaper than a lookup.
        if self.runtime(pid.ix).node_id != Some(id) && self.container_of_any_id(id).is_none() {
            // CLUSTER RESET HARD gave it another one.
            Arc::make_mut(&mut self.ids).insert(id, pid.ix);
            self.runtime_mut(pid.ix).hard_resets += 1;
        }
    }

    /// Rechecks a server on a cron tick if its availability can change by time alone (a pause, or too few replicas).
    #[inline]
    pub(in crate::sim) fn refresh_timed_state(&mut self, pid: Pid) {
        let Some(process) = self.process_mut(pid) else { return };
        if !process.serving_state.serves_writes() || 0 < process.node.config().min_replicas_to_write
        {
            self.refresh_serving_state(pid);
        }
    }

    /// Preserves the slot claim of a server whose process has exited.
    pub(in crate::sim) fn preserve_claim(&mut self, ix: ContainerIx, process: &ServerProcess) {
        self.track_exit(ix, &process.node);
        if !process.serving_state.slots.is_empty() {
            let claim = (ix, process.serving_state.clone());
            Arc::make_mut(&mut self.stopped_claims).insert(process.node.cluster().myself(), claim);
        }
    }

    /// Drops a stopped node's preserved claim, because it has restarted and makes its own, or was forgotten.
    pub(in crate::sim) fn drop_preserved_claim(&mut self, id: NodeId) {
        if self.stopped_claims.contains_key(&id) {
            Arc::make_mut(&mut self.stopped_claims).remove(&id);
            self.note_claim_change();
        }
    }

    /// The servers that have lost a node ID which still owns slots, with that ID.
    pub(crate) fn former_owners(
        &self,
        availability: &SlotAvailability,
    ) -> Vec<(ContainerIx, NodeId)> {
        let unserved = || availability.spans.iter().filter(|span| span.owner.is_none());
        let former = self.stopped_claims.iter().filter(|(id, (ix, state))| {
            self.node_id(*ix) != Some(**id) && unserved().any(|it| state.slots.contains(it.first))
        });
        former.map(|(id, (ix, _))| (*ix, *id)).collect()
    }

    /// The slot claims of all running masters, and the preserved claims of stopped ones.
    fn claims(&self) -> Vec<Claim> {
        let mut claims = Vec::new();
        for (ix, node) in self.nodes() {
            let me = node.cluster().me();
            if me.is_master() && me.owns_slots() {
                let (epoch, slots) = (me.config_epoch(), me.slots().clone());
                claims.push(Claim { epoch, container: Some(ix), slots });
            }
        }
        for (id, (ix, state)) in &*self.stopped_claims {
            // A server that lost its files has a new node ID, so no container serves the old claim.
            let container = Some(*ix).filter(|ix| self.node_id(*ix) == Some(*id));
            claims.push(Claim { epoch: state.epoch, container, slots: state.slots.clone() });
        }
        claims
    }

    /// What a client on the host would get if it wrote to a slot that this server owns.
    pub fn slot_status(&self, ix: ContainerIx) -> SlotStatus {
        self.slot_status_from(Place::Host, ix)
    }

    /// Like [`World::slot_status`], for a client that runs in `at`.
    pub fn slot_status_from(&self, at: Place, ix: ContainerIx) -> SlotStatus {
        let server = Place::Container(ix);
        let local_status = self.local_slot_status(ix);
        let is_unresponsive = |reason| reason != NoReplyReason::Held;
        match (local_status, self.node(ix)) {
            (SlotStatus::Silent(reason), _) if is_unresponsive(reason) => local_status,
            (_, Some(_)) if at != server && !self.allows_both_ways(at, server, Port::Client) => {
                SlotStatus::Silent(NoReplyReason::Partitioned)
            }
            (_, Some(node)) if at == Place::Host && !self.is_reachable(ix, node) => {
                SlotStatus::Silent(NoReplyReason::Unroutable)
            }
            _ => local_status,
        }
    }

    /// Like [`World::slot_status`], but ignores the network between the client and the server.
    pub fn local_slot_status(&self, ix: ContainerIx) -> SlotStatus {
        let Some(runtime) = self.containers.get(usize::from(ix.0)) else {
            return SlotStatus::Silent(NoReplyReason::NotRunning);
        };
        let process = match &runtime.state {
            RuntimeState::Serving(process) => process,
            RuntimeState::Loading => return SlotStatus::Silent(NoReplyReason::Loading),
            RuntimeState::Absent
            | RuntimeState::Created
            | RuntimeState::Starting
            | RuntimeState::Job(_)
            | RuntimeState::Idle
            | RuntimeState::Exited(_) => return SlotStatus::Silent(NoReplyReason::NotRunning),
        };
        match process.mode {
            Mode::Frozen { .. } => return SlotStatus::Silent(NoReplyReason::Paused),
            Mode::Asleep { blocked_in: BlockedIn::Command, .. } => {
                return SlotStatus::Silent(NoReplyReason::Busy);
            }
            // This is only a brief delay, after which it continues reading.
            Mode::Asleep { blocked_in: BlockedIn::End, .. } | Mode::Live => {}
        }
        match process.node.write_handling(self.now) {
            WriteHandling::Execute => SlotStatus::Served,
            WriteHandling::Delay => SlotStatus::Silent(NoReplyReason::Held),
            WriteHandling::Reject(text) => SlotStatus::Refused(text),
        }
    }

    /// The running servers that network rules separate from a majority of the masters. If that is true of all, only
    /// those that the host cannot reach.
    fn cut_off(&self, spans: &[SlotSpan]) -> Vec<ContainerIx> {
        let mut masters: Vec<ContainerIx> = spans.iter().filter_map(|span| span.owner).collect();
        masters.arrange(Ord::cmp);
        masters.dedup();
        let needed = masters.len() / 2 + 1;
        let is_running_node = |ix: &ContainerIx| match &self.spec.containers[usize::from(ix.0)]
            .program
        {
            Program::Server(server) => server.config.cluster_enabled && self.node(*ix).is_some(),
            Program::Cli { .. } | Program::Shell(_) | Program::Other { .. } => false,
        };
        let servers: Vec<ContainerIx> = self.container_ixs().filter(is_running_node).collect();
        let linked = |a: ContainerIx, b: ContainerIx| {
            a == b || self.allows_both_ways(Place::Container(a), Place::Container(b), Port::Bus)
        };
        let lacks_majority = |ix: &ContainerIx| {
            masters.iter().filter(|&&master| linked(*ix, master)).count() < needed
        };
        let (isolated, connected): (Vec<ContainerIx>, Vec<ContainerIx>) =
            servers.into_iter().partition(lacks_majority);
        if connected.is_empty() {
            let is_cut_from_host = |ix: &ContainerIx| {
                !self.allows_both_ways(Place::Host, Place::Container(*ix), Port::Client)
            };
            isolated.into_iter().filter(is_cut_from_host).collect()
        } else {
            isolated
        }
    }
}

/// All slot ranges in order, with the container of the newest claim. The outer `None` means unassigned, the inner one
/// that no container has the owner's ID.
type OwnedRanges = Vec<(Slot, Slot, Option<Option<ContainerIx>>)>;

fn owned_ranges(claims: &[Claim]) -> OwnedRanges {
    let mut ranges: Vec<(Slot, Slot, usize)> = Vec::new();
    for (index, claim) in claims.iter().enumerate() {
        ranges.extend(claim.slots.ranges().into_iter().map(|(first, last)| (first, last, index)));
    }
    ranges.arrange(Ord::cmp);
    if ranges.windows(2).any(|pair| pair[1].0 <= pair[0].1) {
        ranges = resolve_claims(claims);
    }
    let mut owned: OwnedRanges = Vec::with_capacity(ranges.len());
    let mut next = 0;
    for (first, last, index) in ranges {
        fill(&mut owned, next, first.number());
        owned.push((first, last, Some(claims[index].container)));
        next = last.number() + 1;
    }
    fill(&mut owned, next, Slot::COUNT);
    owned
}

/// Appends the slots from `next` up to, but excluding, `end` as unassigned.
fn fill(owned: &mut OwnedRanges, next: u16, end: u16) {
    if let (true, Some(first), Some(last)) =
        (next < end, Slot::new(next), Slot::new(end.saturating_sub(1)))
    {
        owned.push((first, last, None));
    }
}

/// Resolves overlapping claims: the highest epoch wins, and of equal ones the first.
fn resolve_claims(claims: &[Claim]) -> Vec<(Slot, Slot, usize)> {
    let mut order: Vec<usize> = (0..claims.len()).collect();
    order.arrange_by(|&index| Reverse((claims[index].epoch, Reverse(index))));
    let (mut taken, mut ranges) = (SlotSet::EMPTY, Vec::new());
    for index in order {
        let free = claims[index].slots.without(&taken).ranges();
        ranges.extend(free.iter().map(|&(first, last)| (first, last, index)));
        taken = SlotSet::of_ranges([taken.ranges(), free].concat());
    }
    ranges.arrange(Ord::cmp);
    ranges
}
