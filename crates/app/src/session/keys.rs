//! Handles the messages of the Keys panel, and adds the keys and traffic that the page's address asks for.

use crate::Session;
use crate::controls::keys::address::KeysRequest;
use crate::controls::keys::{DEFAULT_PATTERN, actions};
use crate::simulation::client_side;
use crate::simulation::run::Run;
use crate::simulation::run::branch_switch::RunMark;
use slotlab_client_tools::workload::keys::adding::AddProgress;
use slotlab_common::primitives::Millis;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::card::CARD_ID;
use slotlab_ui_protocol::view::keys_panel::{KeysMessage, TrafficMode};
use slotlab_ui_protocol::view::pins::SELECTED_KEY_ID;

/// The number of keys that are written in one frame while an embed waits for them.
const KEYS_PER_FRAME: u32 = 1_000;

pub(super) fn update(session: &mut Session, msg: KeysMessage) {
    if matches!(msg, KeysMessage::FocusFind | KeysMessage::Sector(..)) {
        session.navigation.show_tab(ControlTab::Keys);
    }
    session.controls.keys.is_in_lesson = session.lessons.active.is_some();
    let (pins_only, pinned_key) =
        (session.is_pin_only(), session.controls.pins.selected().map(<[u8]>::to_vec));
    let (panel, mut cx) = session.keys_panel();
    match msg {
        KeysMessage::Type(text) => {
            panel.set_text(text, cx.effects);
            if session.can_pin() {
                session.controls.keys.find(session.run.as_ref());
            }
        }
        KeysMessage::Add => {
            let name = panel.name();
            if !pins_only {
                panel.add(&mut cx);
            }
            name.into_iter().for_each(|key| pin(session, &key));
        }
        KeysMessage::AddPattern(text) => panel.add_pattern(text, &mut cx),
        KeysMessage::Cancel => actions::cancel_adding(&mut cx),
        KeysMessage::FocusFind => cx.effects.push(Effect::Select("add-keys")),
        KeysMessage::Select(key) => pin(session, &key),
        KeysMessage::Sector(first, last) => {
            panel.list_sector(first, last);
            cx.effects.push(Effect::ScrollIntoView(CARD_ID));
        }
        KeysMessage::Traffic(mode) => panel.set_traffic(mode, pinned_key.as_deref(), &mut cx),
        KeysMessage::ReplicaReads(is_on) => panel.set_replica_reads(is_on, &mut cx),
        KeysMessage::Wait(is_on) => {
            session.controls.pins.waits_for_replica = is_on;
            session.labs.schedule_save();
        }
        KeysMessage::TopologyRefresh(is_on) => {
            crate::learning::flow::topology_refresh::set(session, is_on)
        }
    }
}

/// Keeps the traffic on the client's side of a partition, after a message that has changed the run or that side.
pub(super) fn sync_client_side(
    session: &mut Session,
    before: Option<&RunMark>,
    moves_client: bool,
) {
    let has_user_traffic =
        |run: &&Run| session.lessons.active.is_none() && actions::traffic(run).is_some();
    let Some((run, before)) = session.run.as_ref().filter(has_user_traffic).zip(before) else {
        return;
    };
    if moves_client || run.change_since(before).is_some_and(|it| it.0.is_some()) {
        let client_node = client_side::node_beside(run, session.foreground());
        actions::move_traffic(&mut session.context(), client_node);
    }
}

fn pin(session: &mut Session, key: &[u8]) {
    if session.can_pin() {
        session.controls.pins.pin(key);
        session.controls.keys.selected = None;
        // The pressed button disappears with the list.
        if session.controls.keys.sector.take().is_some() {
            session.effects.push(Effect::Focus(SELECTED_KEY_ID));
        }
    }
}

/// Adds the keys and starts the traffic of the address, once the run has opened.
pub(super) fn apply_address(session: &mut Session) {
    let is_ready = session.opening.is_none() && session.lessons.active.is_none();
    let (Some(KeysRequest { keys, traffic }), Some(run)) =
        (session.controls.keys.requested.take_if(|_| is_ready), &session.run)
    else {
        return;
    };
    let is_empty = run.key_census().total().existing() == 0;
    // An embed's script must not run, and its figure must not start, before its keys are written.
    let (article, figure) = (session.embed.pending_article.take(), session.embed.figure.take());
    // Adding keys would clear the error about another option of the address.
    let notice = session.notice.take();
    let is_awaited = article.as_ref().is_some_and(needs_keys);
    if let Some(keys) = keys.or_else(|| is_empty.then(|| DEFAULT_PATTERN.into())) {
        session.update(Message::Keys(KeysMessage::AddPattern(keys)));
        // Traffic only needs the first key, which it uses as its hot key.
        wait_for_keys(session, if is_awaited { KEYS_PER_FRAME } else { 1 });
    }
    if traffic != TrafficMode::Off {
        session.update(Message::Keys(KeysMessage::Traffic(traffic)));
    }
    session.undo.history.hide_toast();
    session.notice = notice.or(session.notice.take());
    (session.embed.pending_article, session.embed.figure) = (article, figure);
}

pub(super) fn needs_keys(article: &Article) -> bool {
    !article.script.is_empty() || !article.at.is_empty()
}

/// Writes one frame's keys while an embed waits for them. It ignores wall-clock time, so that the script starts at the
/// same simulated moment for every reader.
pub(super) fn write_awaited(session: &mut Session) {
    wait_for_keys(session, KEYS_PER_FRAME);
}

/// Advances the run until `count` more writes have been answered, or all of them.
fn wait_for_keys(session: &mut Session, count: u32) {
    let Some(run) = &mut session.run else { return };
    let target = actions::progress(run).map_or(0, AddProgress::done) + count;
    while actions::progress(run).is_some_and(|it| it.is_running() && it.done() < target) {
        let before = run.world().now();
        run.seek(before + Millis(10));
        if run.world().now() == before {
            break;
        }
    }
    session.playback_handler().follow_cursor();
}
