//! Extracts from a simulated failure the same times and counts that were measured on real servers.
//!
//! The real values come from debug logs with a resolution of 1 ms, except the time at which other nodes see a
//! promotion, which was polled every 25 ms. Each fact here corresponds to a log line there. The outages seen by the
//! recorder's writing clients, and the recorder's own delays, are not measured.

use super::lab::Lab;
use slotlab_common::model::ServerEvent;
use slotlab_common::model::server_event::Denial;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{NodeId, Time};
use std::collections::BTreeMap;

/// Times in milliseconds after the first action, or between two of these.
pub(crate) const TIMES: [&str; 17] = [
    "pfail_first",
    "pfail_last",
    "fail_quorum",
    "fail_after_first_pfail",
    "fail_message_last",
    "election_scheduled",
    "election_delay_logged",
    "election_started",
    "election_wait_real",
    "won",
    "vote_round",
    "promotion_seen_by_all",
    "state_fail_first",
    "state_ok_first_after_fail",
    "state_ok_last",
    "clear_fail_first",
    "reconfigured_first",
];

/// Plain counts.
pub(crate) const COUNTS: [&str; 7] = [
    "nodes_that_logged_pfail",
    "elections_started_count",
    "votes_granted_count",
    "votes_denied_count",
    "cant_failover_count",
    "rank_updates",
    "epoch_new_master",
];

/// How often the recordings' poller asked, in milliseconds.
const POLL_MS: u64 = 25;

/// A reference time before any simulated one.
const SINCE: Time = Time::from_unix_s(1_700_000_000);

/// What was measured in one run.
pub(crate) type Measures = BTreeMap<&'static str, f64>;

/// The facts reported since the experiment's first action at `start`.
struct EventsSince<'a> {
    start: Time,
    events: Vec<&'a (Time, ContainerIx, ServerEvent)>,
}

impl EventsSince<'_> {
    /// Milliseconds since `start`, as computed from a log: the log time is truncated to milliseconds, but the action's
    /// time is not.
    fn ms(&self, at: Time) -> f64 {
        let logged = Time::from_unix_ms(at.unix_ms());
        logged.micros_since(SINCE) as f64 / 1000.0 - self.start.micros_since(SINCE) as f64 / 1000.0
    }
    fn all(
        &self,
        pick: impl Fn(&ServerEvent) -> bool,
    ) -> impl Iterator<Item = (Time, ContainerIx)> {
        let hits = self.events.iter().filter(move |(_, _, fact)| pick(fact));
        hits.map(|&&(at, ix, _)| (at, ix))
    }
    fn first(&self, pick: impl Fn(&ServerEvent) -> bool) -> Option<f64> {
        self.all(pick).next().map(|(at, _)| self.ms(at))
    }
    fn last(&self, pick: impl Fn(&ServerEvent) -> bool) -> Option<f64> {
        self.all(pick).last().map(|(at, _)| self.ms(at))
    }
    fn count(&self, pick: impl Fn(&ServerEvent) -> bool) -> f64 {
        self.all(pick).count() as f64
    }
    /// The time at which each node first reported a matching fact.
    fn by_node(&self, pick: impl Fn(&ServerEvent) -> bool) -> Vec<f64> {
        let mut firsts = BTreeMap::new();
        for (at, ix) in self.all(pick) {
            firsts.entry(ix).or_insert(self.ms(at));
        }
        firsts.into_values().collect()
    }
}

/// Measures what happened since `start`.
pub(crate) fn of(lab: &mut Lab, start: Time) -> Measures {
    let since = |(at, _, _): &&(Time, ContainerIx, ServerEvent)| start <= *at;
    let facts = EventsSince { start, events: lab.collector.events.iter().filter(since).collect() };
    let mut measures = Measures::new();
    let mut note = |name: &'static str, value: Option<f64>| {
        value.into_iter().for_each(|value| _ = measures.insert(name, value));
    };
    let greatest = |values: Vec<f64>| values.into_iter().max_by(f64::total_cmp);

    let suspected = facts.by_node(|fact| matches!(fact, ServerEvent::Pfail { .. }));
    let first_suspect = suspected.iter().copied().min_by(f64::total_cmp);
    let quorum = facts.first(|fact| matches!(fact, ServerEvent::Fail { .. }));
    note("nodes_that_logged_pfail", Some(suspected.len() as f64));
    note("pfail_first", first_suspect);
    note("pfail_last", greatest(suspected));
    note("fail_quorum", quorum);
    note("fail_after_first_pfail", quorum.zip(first_suspect).map(|(fail, pfail)| fail - pfail));
    note(
        "fail_message_last",
        greatest(facts.by_node(|fact| matches!(fact, ServerEvent::FailReceived { .. }))),
    );
    elections(&facts, &mut note);
    let down = facts.first(|fact| matches!(fact, ServerEvent::StateFail { .. }));
    let mut ok = facts.all(|fact| matches!(fact, ServerEvent::StateOk)).map(|(at, _)| facts.ms(at));
    note("state_fail_first", down);
    note("state_ok_first_after_fail", down.and_then(|down| ok.find(|&at| down <= at)));
    note("state_ok_last", facts.last(|fact| matches!(fact, ServerEvent::StateOk)));
    note("clear_fail_first", facts.first(|fact| matches!(fact, ServerEvent::FailCleared { .. })));
    note(
        "reconfigured_first",
        facts.first(|fact| matches!(fact, ServerEvent::BecameReplica { .. })),
    );
    let promoted = facts.all(|fact| matches!(fact, ServerEvent::Promoted { .. }));
    let replicas = promoted.map(|(at, replica)| (at, replica, lab.world.node_id(replica)));
    let seen: Vec<f64> =
        replicas.flat_map(|(at, replica, id)| slot_move_times(&facts, at, replica, id)).collect();
    let mut polled = || lab.rng.below(POLL_MS * 1000) as f64 / 1000.0;
    let seen = seen.into_iter().map(|at| at + polled()).max_by(f64::total_cmp);
    seen.into_iter().for_each(|at| _ = measures.insert("promotion_seen_by_all", at));
    measures.values_mut().for_each(|value| *value = value.round() + 0.0);
    measures
}

fn elections(facts: &EventsSince<'_>, note: &mut impl FnMut(&'static str, Option<f64>)) {
    let scheduled = facts.first(|fact| matches!(fact, ServerEvent::ElectionScheduled { .. }));
    let started = facts.first(|fact| matches!(fact, ServerEvent::ElectionStarted { .. }));
    let won = facts.first(|fact| matches!(fact, ServerEvent::ElectionWon { .. }));
    let delay = facts.events.iter().find_map(|(_, _, fact)| match fact {
        ServerEvent::ElectionScheduled { delay, .. } => Some(*delay as f64),
        _ => None,
    });
    let epoch = facts.events.iter().find_map(|(_, _, fact)| match fact {
        ServerEvent::ElectionWon { epoch } => Some(epoch.0 as f64),
        _ => None,
    });
    note("election_scheduled", scheduled);
    note("election_delay_logged", delay);
    note("election_started", started);
    note("election_wait_real", started.zip(scheduled).map(|(started, planned)| started - planned));
    note("won", won);
    note("vote_round", won.zip(started).map(|(won, started)| won - started));
    note("epoch_new_master", epoch);
    let mut count = |name, pick: fn(&ServerEvent) -> bool| note(name, Some(facts.count(pick)));
    count("elections_started_count", |fact| matches!(fact, ServerEvent::ElectionStarted { .. }));
    count("votes_granted_count", |fact| matches!(fact, ServerEvent::Voted { .. }));
    count("votes_denied_count", is_logged_denial);
    count("cant_failover_count", |fact| matches!(fact, ServerEvent::CannotFailOver { .. }));
    count("rank_updates", |fact| matches!(fact, ServerEvent::RankUpdated { .. }));
}

/// Whether a fact is a vote denial that Redis logs. Nodes without a vote log none.
fn is_logged_denial(fact: &ServerEvent) -> bool {
    match fact {
        ServerEvent::VoteDenied { why: Denial::VoterIsReplica | Denial::NoSlots, .. } => false,
        fact => matches!(fact, ServerEvent::VoteDenied { .. }),
    }
}

/// When each node that never restarted first saw slots move to the promoted `replica`.
fn slot_move_times(
    facts: &EventsSince<'_>,
    promoted: Time,
    replica: ContainerIx,
    id: Option<NodeId>,
) -> Vec<f64> {
    let mut firsts = BTreeMap::new();
    let restarted = |node| {
        facts.all(|fact| matches!(fact, ServerEvent::Started { .. })).any(|(_, ix)| ix == node)
    };
    for (at, ix, fact) in &facts.events {
        let seen = *at >= promoted
            && !restarted(*ix)
            && match fact {
                ServerEvent::SlotsMoved { to, .. } => Some(*to) == id,
                ServerEvent::Promoted { .. } => *ix == replica,
                _ => false,
            };
        if seen {
            firsts.entry(*ix).or_insert(facts.ms(*at));
        }
    }
    firsts.into_values().collect()
}
