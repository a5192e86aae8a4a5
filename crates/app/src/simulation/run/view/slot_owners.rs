//! Computes the slot ranges of the ring with their owners, the slots being migrated, and the shard of each server.

use super::server_state::Members;
use crate::simulation::run::Run;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::node::Node;
use slotlab_engine::sim::availability::{SlotAvailability, SlotStatus};

/// A range of consecutive slots with the same owner and the same answer to clients.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OwnedSlots {
    /// First slot.
    pub first: u16,
    /// Last slot.
    pub last: u16,
    /// The owner's index among the members; `None` if the slots are unassigned.
    pub owner: Option<usize>,
    /// The answer that a client gets for these slots.
    pub answer: SlotStatus,
}

impl OwnedSlots {
    /// How many slots.
    pub fn len(&self) -> u32 {
        u32::from(self.last - self.first) + 1
    }
    /// Always false: a range has at least one slot.
    pub fn is_empty(&self) -> bool {
        false
    }
}

/// All slot ranges in order, from slot 0.
pub(crate) fn slot_ranges(members: &Members, availability: &SlotAvailability) -> Vec<OwnedSlots> {
    let index_of = |ix| members.0.iter().position(|member| member.ix == ix);
    let to_range = |span: &slotlab_engine::sim::availability::SlotSpan| OwnedSlots {
        first: span.first.number(),
        last: span.last.number(),
        owner: span.owner.and_then(index_of),
        answer: span.status,
    };
    availability.spans.iter().map(to_range).collect()
}

/// A range of slots that is being migrated from one master to another.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MigratingRange {
    /// First slot.
    pub first: u16,
    /// Last slot.
    pub last: u16,
    /// The source's index among the members.
    pub from: usize,
    /// The target's index among the members.
    pub to: usize,
}

/// All slots that are being migrated, with adjacent slots merged into ranges.
pub(crate) fn migrating_ranges(run: &Run, members: &Members) -> Vec<MigratingRange> {
    let mut ranges: Vec<MigratingRange> = Vec::new();
    for (from, member) in members.0.iter().enumerate() {
        let Some(cluster) = run.world().node(member.ix).map(Node::cluster) else { continue };
        for (slot, to) in cluster.all_migrating() {
            let Some(to) = members.index_of(cluster.peer(to).id()) else { continue };
            let slot = slot.number();
            match ranges.last_mut() {
                Some(last) if (last.from, last.to, last.last + 1) == (from, to, slot) => {
                    last.last = slot;
                }
                _ => ranges.push(MigratingRange { first: slot, last: slot, from, to }),
            }
        }
    }
    let member_index = |ix| members.0.iter().position(|member| member.ix == ix);
    for migration in super::atomic_migrations::all(run).iter().filter(|it| it.ended().is_none()) {
        let Some((from, to)) = member_index(migration.source).zip(member_index(migration.target))
        else {
            continue;
        };
        ranges.extend(migration.job.slots.ranges().into_iter().map(|(first, last)| {
            MigratingRange { first: first.number(), last: last.number(), from, to }
        }));
    }
    ranges
}

/// Each member's shard number. It is stable once a cluster has formed, and follows the current owners before that.
pub(crate) fn shard_numbers(
    run: &Run,
    members: &Members,
    availability: &SlotAvailability,
) -> Vec<Option<usize>> {
    let (placement, now) = (run.shown_placement(), run.world().now());
    if placement.are_settled() {
        (0..members.0.len()).map(|index| placement.shard(index, now)).collect()
    } else {
        shards(members, &slot_ranges(members, availability))
    }
}

/// Each member's shard number, from 0. Shards are ordered by the start of their largest range, and a replica is in its
/// master's shard.
fn shards(members: &Members, ranges: &[OwnedSlots]) -> Vec<Option<usize>> {
    let mut largest: Vec<Option<OwnedSlots>> = vec![None; members.0.len()];
    for range in ranges {
        if let Some(index) = range.owner
            && largest[index].is_none_or(|best| best.len() < range.len())
        {
            largest[index] = Some(*range);
        }
    }
    let mut masters: Vec<(u16, usize)> = largest
        .iter()
        .enumerate()
        .filter_map(|(index, range)| Some((range.as_ref()?.first, index)))
        .collect();
    masters.arrange(Ord::cmp);
    let mut shard = vec![None; members.0.len()];
    for (number, &(_, index)) in masters.iter().enumerate() {
        shard[index] = Some(number);
    }
    for (index, member) in members.0.iter().enumerate() {
        if shard[index].is_none() {
            let master = members.master_of(member);
            shard[index] = master
                .filter(|&master| largest[master].is_some())
                .and_then(|m| masters.iter().position(|&(_, p)| p == m));
        }
    }
    shard
}

/// The CSS class for a shard's colour. Colours repeat from the ninth shard on.
pub(crate) fn hue(shard: Option<usize>) -> &'static str {
    const HUES: [&str; 8] = ["sh-a", "sh-b", "sh-c", "sh-d", "sh-e", "sh-f", "sh-g", "sh-h"];
    shard.map_or("sh-none", |shard| HUES[shard % HUES.len()])
}
