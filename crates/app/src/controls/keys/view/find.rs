//! Builds the views for finding keys: how a name maps to its master, and the list of keys in a range of slots.

use super::button;
use crate::controls::hashing::view::Owners;
use crate::numbers::with_separators;
use crate::simulation::requests::text::argument;
use crate::simulation::run::Run;
use slotlab_common::i18n::{Lang, text};
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::slot::{checksum, hash_tag};
use slotlab_engine::sim::key_census::status::KeyStatus;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::hashing::MasterTag;
use slotlab_ui_protocol::view::keys_panel::KeysMessage;

const MAX_LISTED: usize = 30;

/// A key's checksum, slot and master.
pub(crate) fn route(lang: Lang, name: &[u8], owners: &Owners) -> (String, String, MasterTag) {
    let slot = Slot::of(name);
    (
        format!("CRC16 {}", checksum(hash_tag(name))),
        text(lang, "find-key-slot", &[("slot", slot.to_string().into())]),
        owners.tag(lang, owners.find(slot).map(|(_, master)| master)),
    )
}

/// The heading for the slots `first..=last`, and a button for each of their first keys.
pub(super) fn sector(lang: Lang, run: &Run, first: Slot, last: Slot) -> (String, Vec<Button>) {
    let count = run.key_census().range(first, last).total() as usize;
    let args = [
        ("first", first.to_string().into()),
        ("last", last.to_string().into()),
        ("number", with_separators(count).into()),
        ("listed", MAX_LISTED.into()),
    ];
    let id = if MAX_LISTED < count { "find-key-sector-part" } else { "find-key-sector" };
    let choice =
        |key: KeyStatus| button(argument(&key.name), KeysMessage::Select(key.name.to_vec()), None);
    (
        text(lang, id, &args),
        run.list_keys(first, last, MAX_LISTED).into_iter().map(choice).collect(),
    )
}
