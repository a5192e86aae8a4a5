//! Handles the messages of the Failures panel.

use crate::Session;
use crate::controls::failures::active;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Action, PlaceSet};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::partition::PartitionMessage;
use slotlab_ui_protocol::messages::{Message, SelectionMessage};
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::failures_panel::FailuresMessage;

/// The element that takes the focus when the pressed button disappears.
const PANEL_ID: &str = "failures-panel";

pub(super) fn update(session: &mut Session, msg: FailuresMessage) {
    session.controls_handler().close_menu();
    if session.controls.partition_draft.is_some() || msg == FailuresMessage::TogglePartition {
        session.route(Message::Partition(PartitionMessage::Draw));
    }
    let (panel, mut cx) = session.failures_panel();
    match msg {
        FailuresMessage::ListNodes(is_open) => panel.lists_nodes = is_open,
        FailuresMessage::TogglePartition => panel.lists_nodes = false,
        FailuresMessage::CutOff(node) => cut_off(session, node),
        FailuresMessage::PowerOff(node) => {
            panel.lists_nodes = false;
            let servers = cx.run.iter().flat_map(|run| run.servers_on_same_host(node)).collect();
            cx.effects.push(Effect::Focus(PANEL_ID));
            session.route(Message::Act(Action::LosePower(servers)));
        }
        FailuresMessage::AddRule(rule) => {
            if cx.run.as_ref().is_some_and(|run| run.world().rules().all(|it| *it != rule)) {
                session.route(Message::Act(Action::Rule(rule)));
            }
        }
        FailuresMessage::Restore(actions) => {
            panel.lists_nodes = false;
            let is_done = active::apply(&mut cx, actions);
            cx.playback.play_if(is_done);
            cx.effects.push(Effect::Focus(PANEL_ID));
        }
    }
}

/// Closes the list of nodes when a message opens a node's menu, which replaces it.
pub(super) fn close_list_on_menu(session: &mut Session, message: &Message) {
    if matches!(
        message,
        Message::Selection(
            SelectionMessage::OpenMenu(_) | SelectionMessage::Pick(_) | SelectionMessage::Enter(_)
        )
    ) {
        session.controls.failures.lists_nodes = false;
    }
}

fn cut_off(session: &mut Session, node: ContainerIx) {
    let Some(run) = &session.run else { return };
    let action = Action::partition(PlaceSet::of([node]), PlaceSet::all_but([node]), true);
    if run.world().rules().any(|rule| matches!(&action, Action::Rule(new_rule) if new_rule == rule))
    {
        return;
    }
    session.context().act(action);
    if super::pins::sync_cut_off(session) {
        // The master accepts writes only until its node timeout ends.
        session.simulation.awaits_first_action = false;
        session.playback.pause();
        session.navigation.show_tab(ControlTab::Failures);
        session.effects.push(Effect::Focus(PANEL_ID));
    }
}
