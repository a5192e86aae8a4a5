//! Handles the messages of the strip of pinned keys, and sets the pins that an address, a lesson or a partition asks
//! for.

use crate::address;
use crate::controls::pins::request::KeyOperation;
use crate::controls::pins::{Scope, cut_off};
use crate::formats::part_view::parse_pins;
use crate::simulation::client_side;
use crate::simulation::requests::text::argument;
use crate::{Notice, Session};
use slotlab_common::i18n::word;
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::slot_selection::SlotsMessage;
use slotlab_ui_protocol::messages::{Message, OperationMessage};
use slotlab_ui_protocol::page::StageKind;
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::pins::{PinsMessage, SELECTED_KEY_ID};

#[inline(never)]
pub(super) fn update(session: &mut Session, msg: PinsMessage) {
    let selected = session.controls.pins.selected().map(<[u8]>::to_vec);
    match msg {
        PinsMessage::Select(key, replica) => session.controls.pins.select(&key, replica),
        PinsMessage::Switch(key) => {
            session.controls.pins.select(&key, None);
            session.effects.push(Effect::Focus(SELECTED_KEY_ID));
        }
        PinsMessage::TypeValue(value) => session.controls.pins.typed_value = Some(value),
        PinsMessage::Write => send(session, selected, KeyOperation::Write),
        PinsMessage::Read(replica) => send(session, selected, KeyOperation::Read(replica)),
        PinsMessage::Delete(key) => send(session, Some(key), KeyOperation::Delete),
        // A lesson step may show a diagram, which has no ring to drag the slot on, so open the form instead.
        PinsMessage::Move(key)
            if session.lessons.active.is_some()
                && !session.screen().has_views
                && session.has_tab(ControlTab::Nodes) =>
        {
            super::nodes::propose_move(session, Slot::of(&key));
        }
        PinsMessage::Move(key) => {
            session.navigation.set_view(StageKind::Ring);
            let (at, key) = (Slot::of(&key).number(), Some(argument(&key)));
            session.route(Message::Slots(SlotsMessage::Select { at, key, is_dragged: false }));
        }
        PinsMessage::Unpin(key) => {
            session.controls.pins.unpin(&key);
            let next = session.controls.pins.selected().map_or("stage", |_| SELECTED_KEY_ID);
            session.effects.push(Effect::Focus(next));
        }
    }
}

fn send(session: &mut Session, key: Option<Vec<u8>>, operation: KeyOperation) {
    let is_allowed = if operation == KeyOperation::Write {
        session.can_write_pin()
    } else {
        session.can_send_to_pin()
    };
    if let Some(request) =
        key.filter(|_| is_allowed).and_then(|it| session.pin_request(&it, operation))
    {
        let foreground = session.foreground();
        request.send(&mut session.context(), foreground);
        session.console.node = None;
    }
}

/// Reads the option `pin`.
pub(super) fn apply_address(session: &mut Session, pairs: &[(String, String)]) {
    let Some(names) = address::value(pairs, "pin") else { return };
    session.controls.pins.requested = parse_pins(names);
    if session.controls.pins.requested.is_none() {
        session.notice = Some(Notice::InvalidOption(word(session.page.lang, "address-bad-pin")));
    }
}

/// Runs after every message. Sets the pins for the open lab or lesson part.
pub(super) fn sync(session: &mut Session) {
    let part = session.lessons.active.as_ref().map(|at| at.part);
    let view = session.lessons.part_view();
    let awaits_lesson =
        session.lessons.course_state.pending.is_some() || part.is_some() && view.is_none();
    if session.opening.is_some() || session.embed.pending_article.is_some() || awaits_lesson {
        return;
    }
    let preset = view.map(|it| it.pins.clone()).unwrap_or_default();
    let first = view.and_then(|it| it.followed_key.clone()).map(String::into_bytes);
    session.controls.pins.enter(Scope { lab: Some(session.labs.open().lab), part, preset, first });
    // Even where the reader cannot pin, the address may hold pins set by an embed's author or by the Cut off button.
    let is_allowed = part.is_none()
        || session.can_pin()
        || session.has_tab(ControlTab::Failures)
        || session.run.as_ref().and_then(client_side::partition).is_some();
    if let Some(keys) = session.controls.pins.requested.take().filter(|_| is_allowed) {
        session.controls.pins.set(keys);
    }
    // Without a prompt or a key field, this pin is the only way to write after a drawn partition.
    if session.controls.pins.selected().is_none() && !session.can_send_to_pin() {
        pin_cut_off_key(session);
    }
    session.controls.pins.save(&mut session.effects);
}

/// Prepares a write on the master that was just cut off. False if there is none, or no write is allowed.
pub(super) fn sync_cut_off(session: &mut Session) -> bool {
    if !pin_cut_off_key(session) {
        return false;
    }
    if session.lessons.active.is_some() {
        // A lesson's application stays where its author put it.
        client_side::open_prompt_behind(&mut session.context());
        session.console.node = None;
    } else {
        session.route(OperationMessage::ClientBehind(true).into());
    }
    true
}

/// Pins a key of the master that is cut off. Returns false if there is none, or no write is allowed.
fn pin_cut_off_key(session: &mut Session) -> bool {
    let run = session.run.as_ref().filter(|_| session.can_write_pin());
    let key = run.and_then(|run| cut_off::key(run, &session.controls.pins));
    key.map(|key| session.controls.pins.pin(&key)).is_some()
}
