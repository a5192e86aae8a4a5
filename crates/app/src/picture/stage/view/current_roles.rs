//! The roles by which nodes are placed: each master on its arc, each replica beside its master.

use crate::simulation::run::Run;
use crate::simulation::run::forecast::FutureRole;
use crate::simulation::run::view::server_state::Members;
use crate::simulation::run::view::slot_owners::{self, OwnedSlots};
use slotlab_engine::sim::SlotAvailability;

/// A role for each member. While slots have no owner, as during create, the forecast keeps the nodes in place.
pub(crate) fn of(
    run: &Run,
    members: &Members,
    availability: &SlotAvailability,
    shards: &[Option<usize>],
) -> Vec<FutureRole> {
    let forecast = &run.shown_placement().roles()[..members.0.len()];
    let spans = slot_owners::slot_ranges(members, availability);
    if !run.shown_placement().are_settled() || spans.iter().any(|span| span.owner.is_none()) {
        return forecast.to_vec();
    }
    let mut largest: Vec<Option<OwnedSlots>> = vec![None; forecast.len()];
    for (owner, span) in spans.iter().filter_map(|span| Some((span.owner?, *span))) {
        if largest[owner].is_none_or(|best| best.len() < span.len()) {
            largest[owner] = Some(span);
        }
    }
    let role = |node: usize| {
        let is_master = |other: &usize| largest[*other].is_some() && shards[*other] == shards[node];
        let has_left = members.0[node].is_alone() && 0 < availability.served();
        match (largest[node], (0..forecast.len()).find(is_master)) {
            (Some(OwnedSlots { first, last, .. }), _) => FutureRole::Master { first, last },
            (None, Some(master)) if !has_left && shards[node].is_some() => {
                FutureRole::ReplicaOf(master)
            }
            _ if forecast[node] == FutureRole::Unassigned => FutureRole::Unassigned,
            _ => FutureRole::AddedLater,
        }
    };
    (0..forecast.len()).map(role).collect()
}

/// Each replica of a master without slots, with that master. They have no arc, but belong side by side.
pub(crate) fn slotless_pairs(members: &Members, roles: &[FutureRole]) -> Vec<(usize, usize)> {
    let is_joined = |node: &usize| roles[*node] == FutureRole::AddedLater;
    let pair = |node: usize| Some((node, members.master_of(&members.0[node]).filter(is_joined)?));
    (0..roles.len()).filter(is_joined).filter_map(pair).collect()
}
