//! Computes from the history how long an application could not write.
//!
//! An outage lasts from a shard's last acknowledged write to its next one, if a call failed, was
//! retried or stalled in between. Writes to other shards do not end it.

use super::{Attempt, ClientKind, Operation, Outcome, Response};
use crate::sim::World;
use crate::sim::ids::ClientId;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Millis, Time};
use std::cell::LazyCell;
use std::collections::BTreeMap;

/// A call has stalled if it takes this much longer than network latency can explain.
const STALL: Millis = Millis(250);
/// The maximum one-way trips of a call that loads the slot map, connects and is redirected.
const MAX_TRIPS: u64 = 20;
/// The maximum one-way trips of a single attempt, including connecting.
const MAX_ATTEMPT_TRIPS: u64 = 4;
/// The writes of this period before a fault show which keys share a shard.
const LOOKBACK: Millis = Millis::from_s(60);

/// A period in which an application could not write to at least one shard.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct ApplicationOutage {
    /// The time of the fault, or of the last acknowledged write if that is later.
    pub from: Time,
    /// The time of the next acknowledged write; `None` while there is none.
    pub to: Option<Time>,
}

impl World {
    /// How long an application could not write after `since`: the total length of its
    /// [outages](World::application_outages), which is 0 if no call was affected.
    ///
    /// Returns `None` while it has not recovered, if no write was acknowledged after `since`, or
    /// if the history no longer reaches back that far.
    #[inline(never)]
    pub fn application_downtime(
        &self,
        client: Option<ClientId>,
        since: Time,
        until: Option<Time>,
    ) -> Option<Millis> {
        if 0 < self.history.dropped() && since < self.history.operations().next()?.started_at {
            return None;
        }
        let outages = self.application_outages(client, since, until);
        if outages.is_empty() {
            let mut later = self.calls_of(client).rev().take_while(|it| since <= it.started_at);
            return later.any(|it| it.outcome == Outcome::Acknowledged).then_some(Millis(0));
        }
        outages.iter().map(|it| Some(it.to?.since(it.from).0)).sum::<Option<u64>>().map(Millis)
    }

    /// The outages of an application after `since`, in order and without overlaps.
    ///
    /// Without `client`, all applications count as one. `until` is the time of the next fault, if
    /// any: later calls can end an outage but do not begin one.
    #[inline(never)]
    pub fn application_outages(
        &self,
        client: Option<ClientId>,
        since: Time,
        until: Option<Time>,
    ) -> Vec<ApplicationOutage> {
        let (mut outages, mut shard_of) = (Vec::new(), BTreeMap::new());
        // For each shard: its last acknowledged write, and the first affected call since.
        let mut shards: BTreeMap<Option<ContainerIx>, (Time, Option<&Operation>)> = BTreeMap::new();
        let availability = LazyCell::new(|| self.availability());
        let owner = |call: &Operation| availability.of(call.slot()?).owner;
        let mut first_call = None;
        for call in self.calls_of(client) {
            let start = since.max(*first_call.get_or_insert(call.started_at));
            let (key, end) = (call.command.get(1), call.ended_at.unwrap_or(self.now));
            if end < since {
                if since < end + LOOKBACK {
                    shard_of.insert(key, call.node().or(call.mapped_node()));
                }
                continue;
            }
            // A restarted application has other keys, and its map may name another master.
            let is_earlier = |it: &Operation| it.client < call.client && owner(it) == owner(call);
            let shard = *shard_of.entry(key).or_insert_with(|| {
                let down =
                    shards.iter().find(|(_, (_, affected))| affected.is_some_and(is_earlier));
                down.map_or(call.mapped_node(), |(shard, _)| *shard)
            });
            let (from, affected) = shards.entry(shard).or_insert((start, None));
            if until.is_none_or(|it| call.started_at < it) && self.is_affected(call) {
                affected.get_or_insert(call);
            }
            if call.outcome == Outcome::Acknowledged {
                if affected.take().is_some() {
                    outages.push(ApplicationOutage { from: *from, to: Some(end) });
                }
                *from = end;
            }
        }
        let open = shards.into_values().filter(|(_, affected)| affected.is_some());
        outages.extend(open.map(|(from, _)| ApplicationOutage { from, to: None }));
        merge(outages)
    }

    fn calls_of(&self, client: Option<ClientId>) -> impl DoubleEndedIterator<Item = &Operation> {
        self.history.operations().filter(move |it| {
            it.kind == ClientKind::Application
                && !it.is_auxiliary
                && client.is_none_or(|client| it.client == client)
        })
    }

    /// Whether a call failed, had a failed attempt other than a redirection, or stalled.
    fn is_affected(&self, call: &Operation) -> bool {
        let latency = self.latency();
        let limit = |trips: u64| STALL.micros() + trips * (latency.base_us + latency.jitter_us);
        let has_stalled = |attempt: &Attempt| {
            let end = attempt.response.as_ref().map_or(self.now, |(at, _)| *at);
            limit(MAX_ATTEMPT_TRIPS) < end.micros_since(attempt.started_at)
        };
        matches!(call.outcome, Outcome::Rejected | Outcome::Unknown)
            || call.attempts.iter().any(|it| has_failed(it) || has_stalled(it))
            || limit(MAX_TRIPS) < call.ended_at.unwrap_or(self.now).micros_since(call.started_at)
    }
}

fn has_failed(attempt: &Attempt) -> bool {
    matches!(attempt.response, Some((_, Response::ConnectionFailed(_) | Response::NoReply)))
        || attempt.error_code().is_some_and(|code| !matches!(code, "MOVED" | "ASK"))
}

/// Sorts the outages and joins those that overlap.
fn merge(mut outages: Vec<ApplicationOutage>) -> Vec<ApplicationOutage> {
    outages.arrange_by(|outage| outage.from);
    outages.dedup_by(|next, earlier| {
        let overlaps = earlier.to.is_none_or(|to| next.from <= to);
        if overlaps {
            earlier.to = earlier.to.zip(next.to).map(|(a, b)| a.max(b));
        }
        overlaps
    });
    outages
}
