//! View data for pinned keys: the strip, and their labels on the ring.

mod copies;
mod rows;
mod wording;

use super::request::KeyOperation;
use crate::Session;
use crate::formats::part_view::{Control, Detail};
use crate::simulation::requests::index::is_typed;
use crate::simulation::requests::text::argument;
use crate::simulation::run::Run;
use crate::simulation::run::view::server_state::Members;
use copies::{Copies, CopyState};
use slotlab_common::i18n::{text, word};
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::hashing::HashMessage;
use slotlab_ui_protocol::page::Topic;
use slotlab_ui_protocol::view::bar::Section;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::pins::{CopyRow, PinnedKeyView, PinsMessage, PinsView, Tone};

/// A pinned key's name on the ring.
pub(crate) struct RingLabel {
    pub(crate) key: Vec<u8>,
    pub(crate) is_selected: bool,
    pub(crate) tone: Tone,
    /// The master's value, if no other node has it or the key's row is not shown.
    pub(crate) value: Option<String>,
    /// The master's name, if no other node has its value.
    pub(crate) only_on: Option<String>,
    /// In a figure, which has no row for it, the value of the key's last acknowledged write if that is lost.
    pub(crate) lost_value: Option<String>,
    /// If a press on the label opens the key's row, whether that is open.
    pub(crate) opens_row: Option<bool>,
}

fn shown_keys(session: &Session) -> &[Vec<u8>] {
    if session.navigation.topic == Topic::Failover { &session.controls.pins.keys } else { &[] }
}

pub(crate) fn ring_labels(session: &Session, run: &Run, members: &Members) -> Vec<RingLabel> {
    let keys = shown_keys(session).iter().cloned().chain(presented_key(session, run));
    keys.map(|key| ring_label(session, run, members, &key)).collect()
}

/// The key of the last command in a presented step without pins, so that a class sees where it went.
fn presented_key(session: &Session, run: &Run) -> Option<Vec<u8>> {
    session.lessons.presented().filter(|_| session.controls.pins.keys.is_empty())?;
    let (history, begin) =
        (run.world().history(), session.lessons.active.as_ref()?.part_start()?.at);
    let last = history.numbered(history.end().checked_sub(1)?)?;
    let key = last.keys().into_iter().next();
    Some(key.filter(|_| is_typed(last) && begin < last.started_at)?.to_vec())
}

fn ring_label(session: &Session, run: &Run, members: &Members, key: &[u8]) -> RingLabel {
    let lang = session.page.lang;
    let Copies { all: copies, lost_write } = Copies::of(session, run, members, key);
    let is_lost = copies.first().is_some_and(|it| it.state == CopyState::Lost);
    let lost_write = lost_write.filter(|_| is_lost && session.embed.figure.is_some());
    let only_on = copies.split_first().and_then(|(master, others)| {
        let all_lag =
            others.iter().all(|it| matches!(it.state, CopyState::Stale | CopyState::Missing));
        (all_lag && !others.is_empty()).then(|| run.name_of(master.node))
    });
    let is_selected = session.controls.pins.selected() == Some(key);
    let opens_row = (is_selected && session.is_pin_row_collapsed())
        .then_some(session.controls.playground.shows_pin_row);
    let shows_value = only_on.is_some() || opens_row.is_some() || session.embed.figure.is_some();
    let value = copies.first().and_then(|it| it.value).filter(|_| shows_value);
    RingLabel {
        key: key.to_vec(),
        is_selected,
        opens_row,
        tone: copies.iter().map(|it| wording::state(it.state).1).max().unwrap_or_default(),
        value: value.map(|it| wording::summary(lang, it)),
        only_on,
        lost_value: lost_write.map(|it| wording::written(lang, it)),
    }
}

pub(crate) fn draw(session: &Session, members: &Members) -> Option<PinsView> {
    let is_closed = session.is_pin_row_collapsed() && !session.controls.playground.shows_pin_row;
    let key = shown_keys(session).get(session.controls.pins.selected).filter(|_| !is_closed)?;
    Some(strip(session, session.run.as_ref()?, members, key))
}

fn strip(session: &Session, run: &Run, members: &Members, selected: &[u8]) -> PinsView {
    let (lang, pins) = (session.page.lang, &session.controls.pins);
    let hides_slot = session.lessons.part_view().is_some_and(|it| it.hides(Detail::Slots));
    let key_view = |key: &Vec<u8>| PinnedKeyView {
        key: key.clone(),
        name: argument(key),
        slot: if hides_slot {
            String::new()
        } else {
            text(lang, "find-key-slot", &[("slot", Slot::of(key).to_string().into())])
        },
        is_selected: key == selected,
        rows: rows::draw(session, run, members, key),
        menu: menu(session, key),
    };
    let keys: Vec<_> = pins.keys.iter().map(key_view).collect();
    let read_choices = read_choices(session, selected, &keys[pins.selected].rows);
    let read = read_choices.iter().find(|it| it.is_on).or(read_choices.first());
    PinsView {
        keys,
        value: pins.value().to_owned(),
        write: session.can_write_pin().then(|| write_button(session, run, selected)),
        read: read.map(|it| Button { label: word(lang, "pin-read"), ..it.clone() }),
        read_choices,
        announcement: String::new(),
    }
}

fn request_button(session: &Session, label: String, key: &[u8], operation: KeyOperation) -> Button {
    let message = match operation {
        KeyOperation::Write => PinsMessage::Write,
        KeyOperation::Read(replica) => PinsMessage::Read(replica),
        KeyOperation::Delete => PinsMessage::Delete(key.to_vec()),
    };
    let line = session.pin_request(key, operation).and_then(|it| it.line(session.run.as_ref()?));
    Button { commands: Vec::from_iter(line), ..Button::new(label, Message::Pins(message)) }
}

/// The Write button. It is disabled for a key that is not a string, whose value `SET` would replace.
fn write_button(session: &Session, run: &Run, key: &[u8]) -> Button {
    let (lang, label) = (session.page.lang, word(session.page.lang, "pin-write"));
    match run.find_key(key).and_then(|it| it.type_name) {
        None | Some("string") => request_button(session, label, key, KeyOperation::Write),
        Some(name) => {
            let reason = text(lang, "pin-other-type", &[("type", name.into())]);
            Button { label, reason, ..Button::default() }
        }
    }
}

fn read_choices(session: &Session, key: &[u8], rows: &[CopyRow]) -> Vec<Button> {
    if !session.can_send_to_pin() {
        return Vec::new();
    }
    let lang = session.page.lang;
    let master =
        request_button(session, word(lang, "pin-read-master"), key, KeyOperation::Read(None));
    let replicas = rows.iter().filter(|it| it.is_replica).flat_map(|it| &it.nodes).map(|node| {
        let label = text(lang, "pin-read-replica", &[("who", node.tag.name.as_str().into())]);
        Button {
            is_on: node.is_selected,
            ..request_button(session, label, key, KeyOperation::Read(Some(node.ix)))
        }
    });
    [master].into_iter().chain(replicas).collect()
}

fn menu(session: &Session, key: &[u8]) -> Vec<Button> {
    let label = |id| word(session.page.lang, id);
    let name = str::from_utf8(key).ok().filter(|it| !it.contains(char::is_control));
    let button = |id, message| Button::new(label(id), Message::Pins(message));
    let items = [
        name.filter(|_| session.sections().has(Section::Links)).map(|it| {
            Button::new(label("topic-hash"), Message::Hash(HashMessage::Show(it.into())))
        }),
        session
            .lessons
            .allows(Control::Slots)
            .then(|| button("pin-move", PinsMessage::Move(key.to_vec()))),
        (session.can_pin() || session.lessons.allows(Control::Prompt))
            .then(|| request_button(session, label("keys-delete"), key, KeyOperation::Delete)),
        session.can_pin().then(|| button("pin-unpin", PinsMessage::Unpin(key.to_vec()))),
    ];
    items.into_iter().flatten().collect()
}
