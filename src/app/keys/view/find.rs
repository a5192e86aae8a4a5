//! The section "Find a key": the way from a name to its master, and the key's state and value.

use super::button;
use crate::app::hashing::view::Owners;
use crate::app::keys::{KeysPanel, actions, edit};
use crate::app::numbers::grouped;
use crate::app::run::Run;
use crate::internal::key_census::{KeyDetails, KeyState, KeyStatus};
use crate::internal::key_set::KeySet;
use crate::protocol::internal::button::Button;
use crate::protocol::internal::keys::{FindKeyView, KeyView, KeysMessage};
use crate::protocol::msg::Msg;
use crate::protocol::msg::hashing::HashMsg;
use crate::protocol::view::hashing::MasterTag;
use crate::say::{Lang, text, word};
use crate::shapes::spec::ContainerIx;
use crate::words::Slot;
use crate::words::slot::{checksum, hash_tag};

const MAX_LISTED: usize = 30;
/// The longest value that the field holds, in bytes.
const MAX_EDITED: usize = 1_000;

pub(super) fn draw(lang: Lang, panel: &KeysPanel, run: &Run, owners: &Owners) -> FindKeyView {
    FindKeyView {
        text: panel.find.clone().unwrap_or_default(),
        key: panel.selected().map(|name| key(lang, name, panel.value.as_deref(), run, owners)),
        sector: panel.sector.map(|(first, last)| sector(lang, run, first, last)),
    }
}

/// A key's checksum, slot and master.
pub(crate) fn route(lang: Lang, name: &[u8], owners: &Owners) -> (String, String, MasterTag) {
    let slot = Slot::of(name);
    (
        format!("CRC16 {}", checksum(hash_tag(name))),
        text(lang, "find-key-slot", &[("slot", slot.to_string().into())]),
        owners.tag(lang, owners.find(slot).map(|(_, master)| master)),
    )
}

fn key(lang: Lang, name: &[u8], draft: Option<&str>, run: &Run, owners: &Owners) -> KeyView {
    let (slot, details) = (Slot::of(name), run.find_key(name));
    let (owner, state) = (owners.find(slot), details.as_ref().map(|it| it.status.state));
    let stored = details.as_ref().and_then(editable_value);
    let draft = stored.and(draft);
    let steps = edit::single_line(name).map(|name| Msg::Hash(HashMsg::Show(name.into())).into());
    let (checksum, label, master) = route(lang, name, owners);
    KeyView {
        checksum,
        slot: Button { label, message: steps, ..Button::default() },
        master,
        note: match &details {
            Some(details) => note(lang, run, details, owner.and_then(|(span, _)| span.owner)),
            None => word(lang, "find-key-missing"),
        },
        value: draft.or(stored).map(str::to_owned),
        button: match (state, draft) {
            (None | Some(KeyState::Lost), _) => {
                let commands = KeySet::of_names([name]).map(|it| actions::add_commands(run, &it));
                let label = word(lang, "find-key-add");
                Some(button(label, KeysMessage::AddSelected, commands.unwrap_or_default()))
            }
            (Some(KeyState::Unavailable), _) => None,
            (Some(KeyState::Served), Some(value)) => {
                let command = edit::set_command(run, name, value);
                Some(button(word(lang, "find-key-save"), KeysMessage::SaveValue, command))
            }
            (Some(KeyState::Served), None) => {
                let command = edit::delete_command(run, name);
                Some(button(word(lang, "keys-delete"), KeysMessage::Delete, command))
            }
        },
    }
}

fn editable_value(details: &KeyDetails) -> Option<&str> {
    let value = details.value.as_deref().filter(|it| it.len() <= MAX_EDITED)?;
    edit::single_line(value).filter(|_| details.status.state == KeyState::Served)
}

fn note(lang: Lang, run: &Run, details: &KeyDetails, owner: Option<ContainerIx>) -> String {
    let names = |nodes: &[ContainerIx]| {
        [("nodes", nodes.iter().map(|ix| run.name_of(*ix)).collect::<Vec<_>>().join(", ").into())]
    };
    let holder = details.status.holder;
    match details.status.state {
        KeyState::Lost => word(lang, "find-key-lost"),
        KeyState::Unavailable => text(lang, "find-key-unavailable", &names(&details.copies)),
        KeyState::Served if holder != owner => {
            text(lang, "find-key-holder", &names(holder.as_slice()))
        }
        KeyState::Served if editable_value(details).is_none() => {
            text(lang, "find-key-type", &[("type", details.type_name.unwrap_or_default().into())])
        }
        KeyState::Served => String::new(),
    }
}

fn sector(lang: Lang, run: &Run, first: Slot, last: Slot) -> (String, Vec<Button>) {
    let count = run.key_census().range(first, last).total() as usize;
    let args = [
        ("first", first.to_string().into()),
        ("last", last.to_string().into()),
        ("number", grouped(count).into()),
        ("listed", MAX_LISTED.into()),
    ];
    let id = if MAX_LISTED < count { "find-key-sector-part" } else { "find-key-sector" };
    let choice = |key: KeyStatus| {
        button(edit::field_text(&key.name), KeysMessage::Select(key.name.to_vec()), None)
    };
    (
        text(lang, id, &args),
        run.list_keys(first, last, MAX_LISTED).into_iter().map(choice).collect(),
    )
}
