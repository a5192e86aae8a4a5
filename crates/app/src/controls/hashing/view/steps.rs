//! Builds the view of the steps from a key to its master (hash tag, CRC16, slot), and says whether the typed keys can
//! be used in one command.

use super::{Owners, ring_marks, with_separators, with_slots};
use crate::controls::hashing::{Hashing, MAX_FIELDS};
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::slot::{checksum, hash_tag};
use slotlab_ui_protocol::view::hashing::{HashView, HashedByte};
use slotlab_ui_protocol::view::stage::Stage;

const MAX_SHOWN_BYTES: usize = 48;

pub(super) fn draw(lang: Lang, state: &Hashing, owners: &Owners, stage: &Stage) -> HashView {
    let key = state.keys[state.selected].as_str();
    let parts = split(key);
    let (slot, hashed) = (Slot::of(key.as_bytes()), parts[1]);
    let owner = owners.find(slot);
    let master = owner.map(|(_, master)| owners.masters[master].clone());
    let master_note = match owner {
        None => word(lang, "hash-no-master"),
        Some((span, _)) => {
            let id = if span.status.is_up() { "hash-serves" } else { "hash-owns-down" };
            text(
                lang,
                id,
                &[("first", span.first.index().into()), ("last", span.last.index().into())],
            )
        }
    };
    let label = text(lang, "hash-slot-number", &[("slot", slot.index().into())]);
    let name = master.as_ref().map_or("", |master| &master.name);
    HashView {
        keys: with_slots(state),
        selected: state.selected,
        can_add: state.keys.len() < MAX_FIELDS,
        multi_key_note: multi_key_note(lang, &state.keys, owners),
        parts: parts.map(str::to_owned),
        tag_note: word(lang, tag_note(parts)),
        bytes: bytes(hashed),
        bytes_note: bytes_note(lang, hashed),
        checksum: checksum(hashed.as_bytes()),
        slot: slot.number(),
        aria_label: format!("{label}: {name} {master_note}"),
        master,
        master_note,
        list_button: match state.list().len() {
            0 => word(lang, "key-list-paste"),
            count => text(lang, "key-list-show", &[("count", with_separators(count).into())]),
        },
        marks: ring_marks::draw(lang, state, owners, stage, label),
    }
}

/// Splits the key into the text before, within and after the part that [`hash_tag`] chooses.
fn split(key: &str) -> [&str; 3] {
    let length = hash_tag(key.as_bytes()).len();
    let start = key.find('{').filter(|_| length < key.len()).map_or(0, |brace| brace + 1);
    [&key[..start], &key[start..start + length], &key[start + length..]]
}

fn tag_note([before, hashed, after]: [&str; 3]) -> &'static str {
    match hashed.split_once('{') {
        _ if hashed.is_empty() => "hash-key-empty",
        Some(_) if !before.is_empty() => "hash-tag-nested",
        _ if !before.is_empty() && after.contains('{') => "hash-tag-first",
        _ if !before.is_empty() => "hash-tag-found",
        Some((_, rest)) if rest.starts_with('}') => "hash-tag-empty",
        Some(_) => "hash-tag-unclosed",
        None => "hash-tag-none",
    }
}

fn bytes(hashed: &str) -> Vec<HashedByte> {
    let byte = |(index, value)| HashedByte {
        character: hashed.get(index..).and_then(|rest| rest.chars().next()),
        value,
        checksum: checksum(&hashed.as_bytes()[..=index]),
    };
    hashed.bytes().enumerate().take(MAX_SHOWN_BYTES).map(byte).collect()
}

fn bytes_note(lang: Lang, hashed: &str) -> String {
    let mut notes = Vec::new();
    if let Some(letter) = hashed.chars().find(|letter| !letter.is_ascii()) {
        let args = [("letter", Arg::from(letter.to_string())), ("count", letter.len_utf8().into())];
        notes.push(text(lang, "hash-multibyte", &args));
    }
    if hashed.trim() != hashed {
        notes.push(word(lang, "hash-spaces"));
    }
    if MAX_SHOWN_BYTES < hashed.len() {
        let args = [("shown", Arg::from(MAX_SHOWN_BYTES)), ("count", hashed.len().into())];
        notes.push(text(lang, "hash-more-bytes", &args));
    }
    notes.join(" ")
}

/// Whether all typed keys share a slot, and the sentence that says so. `None` for a single key.
fn multi_key_note(lang: Lang, keys: &[String], owners: &Owners) -> Option<(bool, String)> {
    let slots: Vec<Slot> = keys.iter().map(|key| Slot::of(key.as_bytes())).collect();
    let (first, others) = slots.split_first().filter(|(_, others)| !others.is_empty())?;
    let master = |slot: &Slot| owners.find(*slot).map(|(_, master)| master);
    let is_same_slot = others.iter().all(|slot| slot == first);
    let id = if is_same_slot {
        "hash-together"
    } else if master(first).is_some() && others.iter().all(|slot| master(slot) == master(first)) {
        "hash-apart-one-master"
    } else {
        "hash-apart"
    };
    Some((is_same_slot, text(lang, id, &[("slot", first.index().into())])))
}
