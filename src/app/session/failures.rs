//! Handles the messages of the Failures panel.

use crate::app::Session;
use crate::app::controls::view::node_actions::At;
use crate::app::effects::Effect;
use crate::app::failures::active;
use crate::app::failures::cut_off_write::CutOffWrite;
use crate::app::run::view::server_state::Members;
use crate::protocol::internal::bar::ControlTab;
use crate::protocol::internal::failures::{FailuresMessage, FaultKind};
use crate::protocol::msg::Msg;
use crate::protocol::msg::partition::PartitionMsg;
use crate::shapes::spec::ContainerIx;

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
        FailuresMessage::Inject(kind, node) => inject(session, kind, node),
        FailuresMessage::Write(master) => {
            if let Some(write) = cx.run.as_ref().and_then(|run| CutOffWrite::on(run, master)) {
                write.run(&mut cx);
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

fn inject(session: &mut Session, kind: FaultKind, node: ContainerIx) {
    let Some(run) = &session.run else { return };
    let members = Members::of(run);
    let fault =
        members.get(node).map(|it| At::new(session.page.lang, run, &members, it).fault(kind));
    let Some(msg) = fault.and_then(|it| it.msg) else { return };
    session.take(msg);
    session.navigation.tab = ControlTab::Failures;
    if kind == FaultKind::CutOff && session.run.as_ref().and_then(CutOffWrite::offered).is_some() {
        // The master accepts writes only until its node timeout ends.
        session.waits = false;
        session.playback.pause();
        session.failures_panel.chosen = None;
        session.navigation.show_tab(ControlTab::Failures);
        session.effects.push(Effect::Focus(PANEL_ID));
    }
}
