//! The key list's panel: keys per master, the fullest slots, and what moves when a master joins.

use super::{Owners, with_separators};
use crate::controls::hashing::Hashing;
use crate::controls::hashing::growth::{self, Moves};
use crate::controls::hashing::key_list::{CrowdedSlot, KeyList, MAX_KEYS, MAX_WRITTEN};
use crate::controls::keys::actions::error_text;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::slot::hash_tag;
use slotlab_ui_protocol::view::hashing::{
    FullSlot, Growth, KeyListView, MasterShare, MasterTag, MovedKeys,
};

/// The class of the joining master's colour.
const NEW_HUE: &str = "sh-new";

/// Builds the panel. `is_saved` is whether this page persists anything in the browser.
pub(super) fn draw(lang: Lang, state: &Hashing, owners: &Owners, is_saved: bool) -> KeyListView {
    let list = state.list();
    let mut notes = Vec::from_iter(list.format_warning.map(|id| word(lang, id)));
    notes.extend(skipped(lang, list));
    notes.extend((is_saved && state.text.is_none()).then(|| word(lang, "key-list-not-saved")));
    let view = KeyListView { text: state.text.clone(), notes, ..KeyListView::default() };
    if list.len() == 0 {
        return view;
    }
    let counts = keys_per_master(list, owners);
    let max_count = counts.iter().map(|(_, keys)| *keys).max().unwrap_or(1) as f64;
    let share = |&(master, keys): &(Option<usize>, usize)| MasterShare {
        master: owners.tag(lang, master),
        keys: with_separators(keys),
        percent: percent(keys, list.len()),
        length: keys as f64 / max_count,
    };
    let error = list.to_write.as_ref().and_then(|keys| keys.as_ref().err());
    let write_id = if MAX_WRITTEN < list.len() { "key-list-write-first" } else { "key-list-write" };
    KeyListView {
        count: counted(lang, "key-list-count", list.len()),
        masters: counts.iter().map(share).collect(),
        equal_share: list.len() as f64 / counts.len() as f64 / max_count,
        fullest: list.fullest.iter().map(|slot| full_slot(lang, list, slot, owners)).collect(),
        fullest_note: fullest_note(lang, list, owners, &counts),
        growth: growth(lang, list, owners),
        notes: view.notes.into_iter().chain(error.map(|it| error_text(lang, it))).collect(),
        write: (!owners.masters.is_empty() && error.is_none())
            .then(|| counted(lang, write_id, list.len().min(MAX_WRITTEN))),
        ..view
    }
}

/// A message with `$count` for its plural form and `$number` to show.
fn counted(lang: Lang, id: &str, count: usize) -> String {
    text(
        lang,
        id,
        &[
            ("count", count.into()),
            ("number", with_separators(count).into()),
            ("max", with_separators(MAX_KEYS).into()),
        ],
    )
}

fn percent(part: usize, whole: usize) -> String {
    let tenths = (part * 1000 + whole / 2) / whole;
    format!("{}.{}%", tenths / 10, tenths % 10)
}

fn skipped(lang: Lang, list: &KeyList) -> Vec<String> {
    let all = [
        ("key-list-beyond-limit", list.beyond_limit),
        ("key-list-duplicates", list.duplicates),
        ("key-list-not-keys", list.not_keys),
    ];
    all.into_iter()
        .filter(|(_, count)| 0 < *count)
        .map(|(id, count)| counted(lang, id, count))
        .collect()
}

/// Counts the keys of each master, followed by those in unassigned slots if there are any.
fn keys_per_master(list: &KeyList, owners: &Owners) -> Vec<(Option<usize>, usize)> {
    let mut counts: Vec<_> = (0..owners.masters.len()).map(|master| (Some(master), 0)).collect();
    let mut unassigned = list.len();
    for (span, master) in &owners.spans {
        if let Some(master) = master {
            let keys: usize = list.per_slot[span.first.index()..=span.last.index()].iter().sum();
            counts[*master].1 += keys;
            unassigned -= keys;
        }
    }
    counts.extend((0 < unassigned).then_some((None, unassigned)));
    counts
}

fn full_slot(lang: Lang, list: &KeyList, crowded: &CrowdedSlot, owners: &Owners) -> FullSlot {
    let label = match crowded.with_tag {
        1 => word(lang, "key-list-no-tag"),
        _ => format!("{{{}}}", String::from_utf8_lossy(hash_tag(&crowded.key))),
    };
    FullSlot {
        slot: crowded.slot.number(),
        label,
        key: String::from_utf8(crowded.key.clone()).ok(),
        master: owners.tag(lang, owners.find(crowded.slot).map(|(_, master)| master)),
        keys: with_separators(list.per_slot[crowded.slot.index()]),
    }
}

fn fullest_note(
    lang: Lang,
    list: &KeyList,
    owners: &Owners,
    counts: &[(Option<usize>, usize)],
) -> String {
    let Some(fullest) = list.fullest.first() else { return word(lang, "key-list-all-apart") };
    let owner = owners.find(fullest.slot).filter(|_| 1 < fullest.with_tag);
    let Some((_, master)) = owner else { return String::new() };
    let args = [
        ("tagged", Arg::from(with_separators(fullest.with_tag))),
        ("all", with_separators(counts[master].1).into()),
        ("master", owners.masters[master].name.as_str().into()),
    ];
    text(lang, "key-list-tag-share", &args)
}

/// The keys that would move if one master were added. `None` while a slot has no master.
fn growth(lang: Lang, list: &KeyList, owners: &Owners) -> Option<Growth> {
    let before: Option<Vec<usize>> = Slot::all().map(|slot| Some(owners.find(slot)?.1)).collect();
    let (before, masters) = (before?, owners.masters.len());
    let after = growth::rebalanced(&before, masters);
    let new_master = MasterTag { name: word(lang, "key-list-new-master"), hue: NEW_HUE };
    let ranges = |slots: &[usize]| {
        let range = |run: &[usize]| {
            let master = owners.masters.get(run[0]).unwrap_or(&new_master).clone();
            (master, run.len() as f64 / slots.len() as f64)
        };
        slots.chunk_by(|a, b| a == b).map(range).collect()
    };
    let scheme = |name: String, Moves { to_new, between }| MovedKeys {
        name,
        moved: counted(lang, "key-list-moved", to_new + between),
        parts: (to_new as f64 / list.len() as f64, between as f64 / list.len() as f64),
    };
    let counts = [("before", Arg::from(masters)), ("after", (masters + 1).into())];
    let even_args = [
        ("slots", Arg::from(percent(1, masters + 1))),
        ("modulo", percent(masters, masters + 1).into()),
    ];
    Some(Growth {
        title: word(lang, "key-list-growth"),
        ranges: [ranges(&before), ranges(&after)],
        slots_note: counted(
            lang,
            "key-list-new-slots",
            after.iter().filter(|it| **it == masters).count(),
        ),
        schemes: [
            scheme(
                word(lang, "key-list-with-slots"),
                growth::with_slots(list, &before, &after, masters),
            ),
            scheme(text(lang, "key-list-with-modulo", &counts), growth::with_modulo(list, masters)),
        ],
        even_note: text(lang, "key-list-even", &even_args),
    })
}
