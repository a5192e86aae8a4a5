//! The checks about the names of keys, and about each master's share of the traffic.
//!
//! In the table's closures, `s` is the `CheckContext` and `a` holds the arguments.

use super::key_pattern::key_set;
use crate::checks::check_value::{CheckValue, NO_VALUE};
use crate::checks::context::{CheckContext, number, text};
use crate::checks::expression::function::ExpressionType::{Number, Text};
use crate::checks::expression::function::{
    CheckFunction, function, present_only, with_data_result, with_node_arg, with_pattern_args,
};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::slot::hash_tag;
use slotlab_engine::sim::client::application::keys::add_progress;
use slotlab_engine::sim::client::application::traffic::traffic;
use std::collections::BTreeMap;

pub(super) const ROWS: &[CheckFunction] = &[
    present_only(function(
        "refused_keys",
        &[],
        Number,
        "How many keys of the last added set could not be written.",
        |s, _| number(add_progress(s.world).map_or(0, |it| it.failures() as usize)),
    )),
    present_only(function(
        "keys_named",
        &[Text],
        Number,
        "How many keys have this text in their name.",
        |s, a| {
            number(names(s).filter(|it| String::from_utf8_lossy(it).contains(text(a, 0))).count())
        },
    )),
    present_only(function(
        "keys_per_tag",
        &[],
        Number,
        "The largest number of keys that hash the same text, whichever slots happen to collide.",
        |s, _| {
            let mut counts = BTreeMap::new();
            names(s).for_each(|it| *counts.entry(hash_tag(it)).or_insert(0) += 1);
            number(counts.into_values().fold(0, usize::max))
        },
    )),
    present_only(with_pattern_args(function(
        "renamed_keys",
        &[Text],
        Number,
        "How many keys of this pattern exist, under any name that keeps their letters and numbers.",
        |s, a| renames(s, text(a, 0)).map_or(NO_VALUE, |all| number(all.len())),
    ))),
    present_only(with_pattern_args(function(
        "added_characters",
        &[Text],
        Number,
        "The most characters that such a name has gained. Removed ones are not subtracted.",
        |s, a| {
            renames(s, text(a, 0)).map_or(NO_VALUE, |all| {
                number(all.iter().map(Rename::added_chars).fold(0, usize::max))
            })
        },
    ))),
    present_only(with_pattern_args(function(
        "paired_keys",
        &[Text, Text],
        Number,
        "For how many n the nth keys of these two patterns, renamed or not, share a slot.",
        |s, a| paired_keys(s, text(a, 0), text(a, 1)).map_or(NO_VALUE, number),
    ))),
    present_only(with_data_result(function(
        "hot_key",
        &[],
        Text,
        "The hot key of the traffic; \"\" if there is none.",
        |s, _| CheckValue::Text(String::from_utf8_lossy(hot_key(s).unwrap_or_default()).into()),
    ))),
    present_only(with_node_arg(function(
        "request_share",
        &[Text],
        Number,
        "The rounded percentage of the traffic that is for this master's keys; 0 without traffic.",
        |s, a| number(s.find(text(a, 0)).map_or(0, |ix| request_share(s, ix))),
    ))),
    present_only(function(
        "max_request_share",
        &[],
        Number,
        "The largest request_share.",
        |s, _| number(s.owners().into_iter().map(|ix| request_share(s, ix)).fold(0, usize::max)),
    )),
];

/// Bounds the search for one key's new name, which would otherwise be quadratic.
const MAX_CANDIDATES: usize = 1_000;

struct Rename<'a> {
    old: Vec<u8>,
    new: &'a [u8],
}

impl Rename<'_> {
    fn added_chars(&self) -> usize {
        let mut added: Vec<char> = String::from_utf8_lossy(self.new).chars().collect();
        for kept in String::from_utf8_lossy(&self.old).chars() {
            if let Some(index) = added.iter().position(|it| *it == kept) {
                added.swap_remove(index);
            }
        }
        added.len()
    }
}

fn names<'a>(context: &CheckContext<'a>) -> impl Iterator<Item = &'a [u8]> {
    let masters = context.owners().into_iter().filter_map(|ix| context.world.node(ix));
    masters.flat_map(|node| node.keyspace().entries().map(|(key, _)| &key[..]))
}

fn key_count(context: &CheckContext<'_>, node: ContainerIx) -> usize {
    context.world.node(node).map_or(0, |it| it.keyspace().len())
}

/// The numbers in a name, without leading zeros.
fn numbers(name: &[u8]) -> impl Iterator<Item = &[u8]> {
    let runs = name.split(|it| !it.is_ascii_digit()).filter(|it| !it.is_empty());
    runs.map(|run| &run[run.iter().position(|it| *it != b'0').unwrap_or(run.len() - 1)..])
}

/// Whether `new` has the letters of `old` in order, and all its numbers, as `{user}:7` has for `user:7`.
fn keeps_name(old: &[u8], new: &[u8]) -> bool {
    let mut letters = old.iter().filter(|it| it.is_ascii_alphabetic() || !it.is_ascii());
    let mut rest = new.iter();
    letters.all(|letter| rest.any(|it| it == letter))
        && numbers(old).all(|number| numbers(new).any(|it| it == number))
}

/// The keys of a pattern, or `None` if it is malformed. Only a computed pattern can be, because the parser rejects a
/// malformed literal.
fn pattern(text: &str) -> Option<Vec<Vec<u8>>> {
    key_set(0, text).ok().map(|keys| keys.iter().collect())
}

fn renames<'a>(context: &CheckContext<'a>, text: &str) -> Option<Vec<Rename<'a>>> {
    Some(renamed(context, &pattern(text)?).into_iter().flatten().collect())
}

fn paired_keys(context: &CheckContext<'_>, first: &str, second: &str) -> Option<usize> {
    let patterns = [pattern(first)?, pattern(second)?];
    let found = renamed(context, &patterns.concat());
    let (first, second) = found.split_at(patterns[0].len());
    let slot = |key: &Option<Rename<'_>>| key.as_ref().map(|it| Slot::of(it.new));
    Some(first.iter().zip(second).filter(|(a, b)| a.is_some() && slot(a) == slot(b)).count())
}

/// Finds a different existing key for each of these names.
fn renamed<'a>(context: &CheckContext<'a>, old: &[Vec<u8>]) -> Vec<Option<Rename<'a>>> {
    let mut unused: Vec<_> = names(context).map(Some).collect();
    let mut by_number = BTreeMap::<_, Vec<usize>>::new();
    for (index, name) in unused.iter().flatten().enumerate() {
        for number in numbers(name).map(Some).chain([None]) {
            by_number.entry(number).or_default().push(index);
        }
    }
    // In `{7}user:1..300` every key could be `user:7`, so the keys with fewer candidates choose first.
    let mut queue = BTreeMap::new();
    for (index, name) in old.iter().enumerate() {
        let lists = numbers(name).map(Some).chain([None]).map(|it| by_number.get(&it));
        let shortest = lists.min_by_key(|it| it.map(Vec::len)).flatten();
        let mut candidates: Vec<usize> =
            shortest.into_iter().flatten().copied().take(MAX_CANDIDATES).collect();
        candidates.retain(|at| unused[*at].is_some_and(|new| keeps_name(name, new)));
        candidates.dedup();
        queue.insert((candidates.len(), index), candidates);
    }
    let mut found: Vec<_> = old.iter().map(|_| None).collect();
    for ((_, index), candidates) in queue {
        let matches = candidates.into_iter().filter_map(|at| Some((unused[at]?.len(), at)));
        let new = matches.min().and_then(|(_, at)| unused[at].take());
        found[index] = new.map(|new| Rename { old: old[index].clone(), new });
    }
    found
}

fn hot_key<'a>(context: &CheckContext<'a>) -> Option<&'a [u8]> {
    traffic(context.world)?.hot_key.as_deref()
}

/// The master's share of the traffic, in percent. It is calculated, because a measured share varies and could solve a
/// task by chance.
fn request_share(context: &CheckContext<'_>, master: ContainerIx) -> usize {
    let owners = context.owners();
    if traffic(context.world).is_none() || !owners.contains(&master) {
        return 0;
    }
    // The hot key is requested even if it does not exist.
    let hot_owner =
        hot_key(context).and_then(|key| context.service_at(context.now)?.of(Slot::of(key)).owner);
    let counts = |ix: ContainerIx| {
        let stored = context.world.node(ix).and_then(|it| it.keyspace().get(hot_key(context)?));
        [usize::from(hot_owner == Some(ix)), key_count(context, ix) - usize::from(stored.is_some())]
    };
    let total = owners.into_iter().map(counts).fold([0, 0], |a, b| [a[0] + b[0], a[1] + b[1]]);
    // The hot key and all other keys get one half each, if there are both.
    let groups = counts(master).into_iter().zip(total).filter(|(_, group_total)| 0 < *group_total);
    let shares: Vec<f64> =
        groups.map(|(count, group_total)| count as f64 / group_total as f64).collect();
    (100.0 * shares.iter().sum::<f64>() / shares.len().max(1) as f64).round() as usize
}
