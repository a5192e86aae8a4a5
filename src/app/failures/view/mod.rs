//! What the Failures panel shows.

mod fault_list;
pub(crate) mod menu;
mod picker;

use super::active;
use super::cut_off_write::CutOffWrite;
use crate::app::Session;
use crate::app::controls::client_side;
use crate::app::playground::view::shows_tab;
use crate::app::requests::text::command;
use crate::app::run::Run;
use crate::app::run::view::server_state::Members;
use crate::protocol::internal::Message;
use crate::protocol::internal::bar::ControlTab;
use crate::protocol::internal::button::Button;
use crate::protocol::internal::failures::{
    FailuresMessage, FailuresPanelView, FaultKind, WriteOffer,
};
use crate::protocol::msg::Msg;
use crate::protocol::page::Topic;
use crate::say::{text, word};
use crate::sim::history::Outcome;

pub(crate) fn draw(session: &Session, members: &Members) -> Option<FailuresPanelView> {
    if !shows_tab(session, ControlTab::Failures) {
        return None;
    }
    let (lang, is_drawing) = (session.page.lang, session.drawing.is_some());
    let chosen = session.failures_panel.chosen.filter(|_| !is_drawing);
    let toggle = |id, message, is_on, min_nodes| {
        let button = Button { is_on, ..Button::new(word(lang, id), Message::Failures(message)) };
        if min_nodes <= members.0.len() {
            button
        } else {
            Button { message: None, reason: word(lang, "failures-few-nodes"), ..button }
        }
    };
    let choose = FailuresMessage::Choose(chosen.is_none().then_some(FaultKind::Kill));
    let mut view = FailuresPanelView {
        fail_node: toggle("failures-fail-node", choose, chosen.is_some(), 1),
        cut_network: toggle(
            "failures-cut-network",
            FailuresMessage::TogglePartition,
            is_drawing,
            2,
        ),
        try_all: Button::new(word(lang, "failures-try-all"), Msg::Topic(Topic::WhatIf)),
        picker: None,
        quick_cuts: Vec::new(),
        write: None,
        write_reply: String::new(),
        faults: Vec::new(),
        restore_all: None,
    };
    let Some(run) = &session.run else { return Some(view) };
    let picker = picker::Picker { lang, run, members };
    if is_drawing {
        return Some(FailuresPanelView { quick_cuts: picker.quick_cuts(), ..view });
    }
    let (list, faults) = (fault_list::FaultList { lang, run, members }, active::all(run));
    view.picker = chosen.map(|kind| picker.draw(kind));
    view.write = write_offer(session, run);
    if session.class.at.is_some() {
        view.write_reply = write_reply(session, run).unwrap_or_default();
    }
    view.faults = faults.iter().map(|fault| list.row(fault)).collect();
    view.restore_all =
        (1 < faults.len()).then(|| list.button(word(lang, "failures-restore-all"), &faults));
    Some(view)
}

/// None if the prompt is behind the partition, where the narration offers a write. A lesson has no such narration.
fn write_offer(session: &Session, run: &Run) -> Option<WriteOffer> {
    client_side::partition(run).filter(|cut| {
        !session.has_bar() || !client_side::is_behind(run, cut, session.foreground())
    })?;
    let (lang, write) = (session.page.lang, CutOffWrite::offered(run)?);
    let args = [("who", run.name_of(write.master).into())];
    let button = Button::new(
        text(lang, "failures-write", &args),
        Message::Failures(FailuresMessage::Write(write.master)),
    );
    Some(WriteOffer {
        text: text(lang, "failures-write-says", &args),
        write: Button { commands: vec![write.command(run)], ..button },
        resume: session
            .waits_for_play()
            .then(|| Button::new(word(lang, "failures-continue"), Msg::TogglePlay)),
    })
}

/// None once the write is undone.
#[inline(never)]
fn write_reply(session: &Session, run: &Run) -> Option<String> {
    let sent = session.failures_panel.written.as_ref()?;
    let write = run.world().history().get(sent.id).filter(|it| it.command == sent.command)?;
    let who = run.name_of(write.attempts.last()?.node?);
    let is_ok = write.outcome == Outcome::Acknowledged;
    let id = if is_ok { "failures-write-ok" } else { "failures-write-no-ok" };
    let args = [("who", who.into()), ("command", command(&write.command).into())];
    Some(text(session.page.lang, id, &args))
}
