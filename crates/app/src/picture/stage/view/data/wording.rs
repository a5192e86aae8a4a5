//! Key counts as text, for the ring, the other views and their tables.

use crate::numbers::count_args;
use slotlab_common::i18n::{Lang, text};
use slotlab_engine::sim::key_census::status::{KeyCounts, NodeKeys};

/// A message with `$count` for its plural form and `$number` for its text.
pub(crate) fn text_with_count(lang: Lang, id: &str, count: impl Into<u32>) -> String {
    text(lang, id, &count_args(count.into()))
}

/// "95 keys" or "had 95 keys"; None if the node never ran.
pub(crate) fn node_keys(lang: Lang, keys: NodeKeys) -> Option<String> {
    let had = || keys.dbsize_at_exit.map(|count| text_with_count(lang, "data-had", count));
    keys.dbsize.map(|count| text_with_count(lang, "data-keys", count)).or_else(had)
}

/// "95 unavailable" and "3 lost", as far as there are such keys.
pub(crate) fn problems(lang: Lang, keys: KeyCounts) -> Vec<String> {
    let counts = [("data-unavailable", keys.unavailable), ("data-lost", keys.lost)].into_iter();
    counts
        .filter(|(_, count)| 0 < *count)
        .map(|(id, count)| text_with_count(lang, id, count))
        .collect()
}

/// The status text for the keys; empty if there are none. `is_own_view` means that other clients get more of them.
pub(super) fn status(lang: Lang, keys: KeyCounts, is_own_view: bool) -> String {
    let lost = (0 < keys.lost).then(|| text_with_count(lang, "data-lost", keys.lost));
    let first = match (keys.served, keys.unavailable) {
        (0, 0) => {
            return lost
                .map(|_| text_with_count(lang, "data-keys-lost", keys.lost))
                .unwrap_or_default();
        }
        (served, 0) => text_with_count(lang, "data-served", served),
        (_, count) => text_with_count(
            lang,
            if is_own_view { "data-keys-unavailable.own" } else { "data-keys-unavailable" },
            count,
        ),
    };
    [first].into_iter().chain(lost).collect::<Vec<_>>().join(", ")
}

/// "205 keys served, 95 unavailable".
pub(crate) fn all_states(lang: Lang, keys: KeyCounts) -> String {
    [vec![text_with_count(lang, "data-served", keys.served)], problems(lang, keys)]
        .concat()
        .join(", ")
}

/// The screen reader text for the keys. `can_list` is false in an embed, which has no panel to list them.
pub(super) fn aria_label(lang: Lang, keys: KeyCounts, can_list: bool) -> String {
    let states = all_states(lang, keys);
    if can_list { text(lang, "data-spoken", &[("states", states.into())]) } else { states }
}
