//! Handles the messages of the Failures panel.

use crate::app::Session;
use crate::app::effects::Effect;
use crate::app::failures::active;
use crate::app::failures::cut_off_write::CutOffWrite;
use crate::protocol::internal::Message;
use crate::protocol::internal::bar::ControlTab;
use crate::protocol::internal::failures::FailuresMessage;
use crate::protocol::msg::Msg;
use crate::protocol::msg::partition::PartitionMsg;
use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, Group};

/// The element that takes the focus when the pressed button disappears.
const PANEL_ID: &str = "failures-panel";

pub(super) fn update(session: &mut Session, msg: FailuresMessage) {
    session.controls().close_menu();
    if session.drawing.is_some() || msg == FailuresMessage::TogglePartition {
        session.take(Msg::Partition(PartitionMsg::Draw));
    }
    let (panel, mut cx) = session.failures_panel();
    match msg {
        FailuresMessage::Choose(kind) => panel.chosen = kind,
        FailuresMessage::TogglePartition => panel.chosen = None,
        FailuresMessage::CutOff(node) => cut_off(session, node),
        FailuresMessage::AddRule(rule) => {
            if cx.run.as_ref().is_some_and(|run| run.world().rules().all(|it| *it != rule)) {
                session.take(Msg::Act(Action::Rule(rule)));
            }
        }
        FailuresMessage::Write(master) => {
            if let Some(write) = cx.run.as_ref().and_then(|run| CutOffWrite::on(run, master)) {
                panel.written = write.run(&mut cx);
            }
            cx.playback.play();
            cx.effects.push(Effect::Focus(PANEL_ID));
        }
        FailuresMessage::Restore(actions) => {
            panel.chosen = None;
            let is_done = active::apply(&mut cx, actions).is_some();
            cx.playback.play_if(is_done);
            cx.effects.push(Effect::Focus(PANEL_ID));
        }
    }
}

/// In a lesson a fault closes the picker, which would cover the task's next control.
pub(super) fn close_picker_on_fault(session: &mut Session, message: &Message) {
    let is_fault = matches!(
        message,
        Message::Basic(Msg::Act(_) | Msg::Say(_) | Msg::LoseDisk(_))
            | Message::Failures(FailuresMessage::AddRule(_) | FailuresMessage::CutOff(_))
    );
    if is_fault && session.class.at.is_some() && session.failures_panel.chosen.take().is_some() {
        session.effects.push(Effect::Focus(PANEL_ID));
    }
}

fn cut_off(session: &mut Session, node: ContainerIx) {
    let Some(run) = &session.run else { return };
    let cut = Action::partition(Group::of([node]), Group::all_but([node]), true);
    if run.world().rules().any(|rule| matches!(&cut, Action::Rule(own) if own == rule)) {
        return;
    }
    session.context().act(cut);
    if session.run.as_ref().and_then(CutOffWrite::offered).is_some() {
        // The master accepts writes only until its node timeout ends.
        session.waits = false;
        session.playback.pause();
        session.failures_panel.chosen = None;
        session.navigation.show_tab(ControlTab::Failures);
        session.effects.push(Effect::Focus(PANEL_ID));
    }
}
