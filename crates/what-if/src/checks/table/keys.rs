//! Check functions about the whole keyspace: the states of the keys, and how evenly keys and slots are distributed.

use crate::analysis::survival::census_of;
use crate::checks::check_value::{CheckValue, NO_VALUE};
use crate::checks::context::{CheckContext, number, text};
use crate::checks::expression::function::ExpressionType::{Number, Text};
use crate::checks::expression::function::{
    CheckFunction, function, present_only, with_history, with_result_name,
};
use crate::checks::key_damage::damaged_keys;
use crate::checks::replies::is_command;
use crate::checks::topology::NameKind;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Gather;
use slotlab_engine::sim::access::key_moves;
use slotlab_engine::sim::availability::SlotAvailability;
use slotlab_engine::sim::key_census::find_key;
use slotlab_engine::sim::key_census::status::KeyState;
use std::collections::BTreeSet;

pub(super) const ROWS: &[CheckFunction] = &[
    present_only(function(
        "keys_served",
        &[],
        Number,
        "How many keys a client can read.",
        |s, _| in_state(s, KeyState::Served),
    )),
    present_only(function(
        "keys_unavailable",
        &[],
        Number,
        "How many keys have a copy but cannot be read.",
        |s, _| in_state(s, KeyState::Unavailable),
    )),
    present_only(function(
        "keys_lost",
        &[],
        Number,
        "How many keys have no copy in memory or on disk.",
        |s, _| in_state(s, KeyState::Lost),
    )),
    present_only(with_history(function(
        "keys_kept",
        &[],
        Number,
        "How many of the part's starting keys still have a copy, and were not written since.",
        |s, _| kept(s),
    ))),
    present_only(function(
        "keys_moved",
        &[],
        Number,
        "How often a key migrated to another node. There and back counts twice.",
        |s, _| key_moves(s.world.history(), s.since, s.now).map_or(NO_VALUE, number),
    )),
    present_only(with_history(function(
        "keys_damaged",
        &[Text],
        Number,
        "How many keys lack what was written before the part or by the application, got an expiry, or are not where clients look for them. A list needs each element, in any order. Keys written with an expiry do not count, nor do names that begin with this text, unless it is empty.",
        |s, a| number(damaged_keys(s, text(a, 0).as_bytes())),
    ))),
    present_only(function(
        "max_keys",
        &[],
        Number,
        "How many keys the fullest slot owner has.",
        |s, _| keys_by_owner(s).into_iter().max().map_or(NO_VALUE, |(keys, _)| number(keys)),
    )),
    present_only(function(
        "min_keys",
        &[],
        Number,
        "How many keys the emptiest slot owner has.",
        |s, _| keys_by_owner(s).into_iter().min().map_or(NO_VALUE, |(keys, _)| number(keys)),
    )),
    present_only(with_result_name(
        NameKind::Node,
        function("fullest_master", &[], Text, "The slot owner with the most keys.", |s, _| {
            s.name_value(keys_by_owner(s).into_iter().max().map(|(_, ix)| ix))
        }),
    )),
    present_only(with_result_name(
        NameKind::Node,
        function("emptiest_master", &[], Text, "The slot owner with the fewest keys.", |s, _| {
            s.name_value(keys_by_owner(s).into_iter().min().map(|(_, ix)| ix))
        }),
    )),
    function(
        "slot_spread",
        &[],
        Number,
        "How many more slots the largest slot owner has than the smallest.",
        |s, _| slot_spread(s),
    ),
    function(
        "slot_moves",
        &[],
        Number,
        "How often a slot got another owner. Unlike in moved_slots, there and back counts twice.",
        |s, _| slot_moves(s),
    ),
];

fn in_state(context: &CheckContext<'_>, state: KeyState) -> CheckValue {
    CheckValue::Number(census_of(context.world).total().of(state).into())
}

fn kept(context: &CheckContext<'_>) -> CheckValue {
    // A write changes its key before the client gets the reply, so pending writes count too.
    let operations = context.world.history().operations().filter(|it| !is_command(it, "migrate"));
    let applied = operations.flat_map(|it| &it.attempts).filter_map(|it| it.applied.as_ref());
    let written: BTreeSet<_> =
        applied.filter(|it| context.since < it.at).flat_map(|it| it.keys()).gather();
    let existing = written.iter().filter_map(|key| find_key(context.world, key));
    let changed = existing.filter(|it| it.status.state != KeyState::Lost).count();
    number((census_of(context.world).total().existing() as usize).saturating_sub(changed))
}

/// The keys in each owner's slots. Unlike `DBSIZE`, this does not fall when a master is down or a slot is half moved.
fn keys_by_owner(context: &CheckContext<'_>) -> Vec<(usize, ContainerIx)> {
    let census = census_of(context.world);
    let keys = |owner| {
        let spans = context.spans().filter(|it| it.owner == Some(owner));
        spans.map(|it| census.range(it.first, it.last).existing() as usize).sum()
    };
    context.owners().into_iter().map(|owner| (keys(owner), owner)).collect()
}

fn slot_spread(context: &CheckContext<'_>) -> CheckValue {
    let slots =
        |owner| context.spans().filter(|it| it.owner == Some(owner)).map(|it| it.count()).sum();
    let counts: Vec<u32> = context.owners().into_iter().map(slots).collect();
    let range = counts.iter().max().zip(counts.iter().min());
    range.map_or(NO_VALUE, |(max, min)| CheckValue::Number((max - min).into()))
}

fn slot_moves(context: &CheckContext<'_>) -> CheckValue {
    let index_after = |time| context.service_history.partition_point(|(at, _)| *at <= time);
    let history = context
        .service_history
        .get(index_after(context.since).saturating_sub(1)..index_after(context.now));
    number(history.unwrap_or_default().windows(2).map(|it| reassigned(&it[0].1, &it[1].1)).sum())
}

/// How many slots have a new owner.
fn reassigned(before: &SlotAvailability, after: &SlotAvailability) -> usize {
    let (mut old, mut new, mut count) = (0, 0, 0);
    while let (Some(a), Some(b)) = (before.spans.get(old), after.spans.get(new)) {
        let (first, last) = (a.first.max(b.first), a.last.min(b.last));
        if b.owner.is_some() && a.owner != b.owner {
            count += usize::from(last.number() - first.number()) + 1;
        }
        old += usize::from(a.last == last);
        new += usize::from(b.last == last);
    }
    count
}
