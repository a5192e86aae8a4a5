//! What clients get for each slot, as runs of the ring, and of which shard each server is.

use super::server_state::Members;
use crate::app;
use crate::node::Node;
use crate::sim::service::{Service, SlotAnswer};
use crate::words::order::Arrange;

/// A run of slots with one owner.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OwnedSlots {
    /// First slot.
    pub first: u16,
    /// Last slot.
    pub last: u16,
    /// The owner's place among the members; None if nobody owns them.
    pub owner: Option<usize>,
    /// What a client is answered.
    pub answer: SlotAnswer,
}

impl OwnedSlots {
    /// How many slots.
    pub fn len(&self) -> u32 {
        u32::from(self.last - self.first) + 1
    }
    /// Never: a run has a slot.
    pub fn is_empty(&self) -> bool {
        false
    }
}

/// The ring, run by run, from slot 0 on.
pub fn runs(members: &Members, service: &Service) -> Vec<OwnedSlots> {
    let place = |ix| members.0.iter().position(|member| member.ix == ix);
    let run = |span: &crate::sim::service::SlotSpan| OwnedSlots {
        first: span.first.number(),
        last: span.last.number(),
        owner: span.owner.and_then(place),
        answer: span.answer,
    };
    service.spans.iter().map(run).collect()
}

/// Slots that their owner lets go of, and another master takes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Trip {
    /// First slot.
    pub first: u16,
    /// Last slot.
    pub last: u16,
    /// The place of the one among the members,
    pub from: usize,
    /// and of the other.
    pub to: usize,
}

/// All slots on their way, slots side by side together.
pub fn trips(run: &app::run::Run, members: &Members) -> Vec<Trip> {
    let mut trips: Vec<Trip> = Vec::new();
    for (from, member) in members.0.iter().enumerate() {
        let Some(cluster) = run.world().node(member.ix).map(Node::cluster) else { continue };
        for (slot, to) in cluster.all_migrating() {
            let Some(to) = members.place(cluster.peer(to).id()) else { continue };
            let slot = slot.number();
            match trips.last_mut() {
                Some(last) if (last.from, last.to, last.last + 1) == (from, to, slot) => {
                    last.last = slot;
                }
                _ => trips.push(Trip { first: slot, last: slot, from, to }),
            }
        }
    }
    let place = |ix| members.0.iter().position(|member| member.ix == ix);
    for migration in super::atomic_migrations::all(run).iter().filter(|it| it.ended().is_none()) {
        let Some((from, to)) = place(migration.source).zip(place(migration.target)) else {
            continue;
        };
        trips.extend(migration.job.slots.ranges().into_iter().map(|(first, last)| Trip {
            first: first.number(),
            last: last.number(),
            from,
            to,
        }));
    }
    trips
}

/// Each member's shard: for life once there is a cluster, before that as things are.
pub fn of_shards(run: &app::run::Run, members: &Members, service: &Service) -> Vec<Option<usize>> {
    let (seats, now) = (run.shown_seats(), run.world().now());
    if seats.are_settled() {
        (0..members.0.len()).map(|place| seats.shard(place, now)).collect()
    } else {
        shards(members, &runs(members, service))
    }
}

/// Each member's shard, a number from 0: shards are ordered by where their largest run begins, and a
/// replica is of its master's shard.
fn shards(members: &Members, runs: &[OwnedSlots]) -> Vec<Option<usize>> {
    let mut largest: Vec<Option<OwnedSlots>> = vec![None; members.0.len()];
    for run in runs {
        if let Some(place) = run.owner
            && largest[place].is_none_or(|best| best.len() < run.len())
        {
            largest[place] = Some(*run);
        }
    }
    let mut masters: Vec<(u16, usize)> = largest
        .iter()
        .enumerate()
        .filter_map(|(place, run)| Some((run.as_ref()?.first, place)))
        .collect();
    masters.arrange(Ord::cmp);
    let mut shard = vec![None; members.0.len()];
    for (number, &(_, place)) in masters.iter().enumerate() {
        shard[place] = Some(number);
    }
    for (place, member) in members.0.iter().enumerate() {
        if shard[place].is_none() {
            let master = members.master_of(member);
            shard[place] = master
                .filter(|&master| largest[master].is_some())
                .and_then(|m| masters.iter().position(|&(_, p)| p == m));
        }
    }
    shard
}

/// The class of a shard's hue; from the ninth on hues come again.
pub fn hue(shard: Option<usize>) -> &'static str {
    const HUES: [&str; 8] = ["sh-a", "sh-b", "sh-c", "sh-d", "sh-e", "sh-f", "sh-g", "sh-h"];
    shard.map_or("sh-none", |shard| HUES[shard % HUES.len()])
}
