//! Collects the data for the node labels from the run: key counts, shares of the requests, promotions and lesson facts.

use super::source::Source;
use super::wording::{node_keys, text_with_count};
use crate::picture::stage::view::layout::{Density, is_narrow};
use crate::picture::stage::view::lesson_ring::RingOptions;
use crate::picture::stage::view::node_facts::{NEW_MASTER_DURATION, promoted_at};
use crate::picture::stage::view::node_text::NodeDetails;
use slotlab_common::i18n::word;
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};

/// Up to this many keys, a figure with a client is about its requests and not about how the keys are spread.
const MAX_FOLLOWED_KEYS: u32 = 3;

pub(super) fn is_about_requests(source: &Source<'_>, options: &RingOptions<'_>) -> bool {
    options.is_figure
        && !source.scene.client.name.is_empty()
        && source.census.total().total() <= MAX_FOLLOWED_KEYS
}

/// The master with the most keys.
pub(super) fn fullest(source: &Source<'_>) -> Option<usize> {
    let keys = |node: &usize| source.nodes[*node].keys;
    source
        .slot_ranges
        .iter()
        .filter_map(|range| range.owner)
        .max_by_key(keys)
        .filter(|it| Some(0) < keys(it))
}

pub(super) fn details(source: &Source<'_>, options: &RingOptions<'_>, index: usize) -> NodeDetails {
    let (members, node, now) =
        (source.scene.members, &source.nodes[index], source.run.world().now());
    let has_slots = source.slot_ranges.iter().any(|range| range.owner == Some(index));
    let details = NodeDetails {
        fact: options.fact(node.ix),
        is_promoted: has_slots
            && promoted_at(source.run, node.ix, now)
                .is_some_and(|at| now < at + NEW_MASTER_DURATION),
        is_unreachable: source.client.is_behind_partition()
            && source.run.world().slot_status_from(source.client.place, node.ix)
                == SlotStatus::Silent(NoReplyReason::Partitioned),
        ..NodeDetails::default()
    };
    // A lesson or a figure without keys is about slots, which the labels then count.
    let is_about_slots = options.is_annotated() || options.is_figure && node.share.is_none();
    if options.hides_keys || is_about_slots && source.census.total().total() == 0 {
        return details;
    }
    let (keys, master) = (source.census.node(node.ix), members.master_of(&members.0[index]));
    let master_keys = master.and_then(|it| source.nodes[it].keys.or(source.nodes[it].keys_at_exit));
    let differs = node.keys.is_some_and(|count| count != master_keys.unwrap_or(0));
    let is_only_copy =
        master.is_some() && 0 < keys.only_copy && keys.dbsize == Some(keys.only_copy);
    let is_fullest =
        source.scene.layout.density() == Density::Ticks && fullest(source) == Some(index);
    NodeDetails {
        keys: if source.has_unknown_keys {
            has_slots.then(|| word(source.lang, "data-keys-unknown"))
        } else if is_about_requests(source, options) && node.keys == Some(0) && !differs {
            None
        } else if let Some(keys_at_stop) =
            keys.dbsize_at_exit.filter(|_| is_narrow(source.scene.size))
        {
            // The second line says that it is down.
            has_slots.then(|| text_with_count(source.lang, "data-keys", keys_at_stop))
        } else {
            node_keys(source.lang, keys).filter(|_| has_slots || differs)
        },
        share: node.share.filter(|share| has_slots || master.is_some() && 0 < *share),
        note: is_only_copy.then_some("data-only-copy").or(is_fullest.then_some("data-fullest")),
        ..details
    }
}
