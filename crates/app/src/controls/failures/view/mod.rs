//! Builds the Failures panel: the buttons that inject faults, and the list of active faults.

mod fault_list;
pub(crate) mod menu;
mod picker;

use super::active;
use crate::Session;
use crate::simulation::partition::NetworkPartition;
use crate::simulation::run::view::server_state::Members;
use slotlab_common::i18n::word;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::partition::PartitionMessage;
use slotlab_ui_protocol::page::Topic;
use slotlab_ui_protocol::view::bar::{ControlTab, Section};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::failures_panel::{FailuresMessage, FailuresPanelView};

pub(crate) fn draw(session: &Session, members: &Members) -> Option<FailuresPanelView> {
    if !session.shows_tab(ControlTab::Failures) {
        return None;
    }
    let (lang, is_drawing) = (session.page.lang, session.controls.partition_draft.is_some());
    let lists_nodes = session.controls.failures.lists_nodes && !is_drawing;
    let toggle = |id, message, is_on, min_nodes| {
        let button = Button { is_on, ..Button::new(word(lang, id), Message::Failures(message)) };
        if min_nodes <= members.0.len() {
            button
        } else {
            Button { message: None, reason: word(lang, "failures-few-nodes"), ..button }
        }
    };
    let list = FailuresMessage::ListNodes(!lists_nodes);
    let mut view = FailuresPanelView {
        fail_node: toggle("failures-fail-node", list, lists_nodes, 1),
        cut_network: toggle(
            "failures-cut-network",
            FailuresMessage::TogglePartition,
            is_drawing,
            2,
        ),
        what_if: Button::new(word(lang, "failures-what-if"), Message::Topic(Topic::WhatIf)),
        nodes: if lists_nodes { picker::nodes(lang, members) } else { Vec::new() },
        hosts: Vec::new(),
        quick_cuts: Vec::new(),
        faults: Vec::new(),
        restore_all: Button {
            label: word(lang, "failures-restore-all"),
            reason: word(lang, "failures-nothing-to-restore"),
            ..Button::default()
        },
    };
    let Some(run) = &session.run else { return Some(view) };
    if lists_nodes {
        view.hosts = picker::hosts(lang, run);
    }
    let (list, faults) = (fault_list::FaultList { lang, run, members }, active::all(run));
    if !session.sections().has(Section::Restore) {
        // A step that offers only partitions must not undo the faults of its own setup.
        let heal = Message::Partition(PartitionMessage::Heal);
        view.restore_all.label = word(lang, "line-heal");
        view.restore_all.message = NetworkPartition::latest(run.world().rules()).map(|_| heal);
    } else if !faults.is_empty() {
        view.restore_all = list.button(view.restore_all.label, &faults);
    }
    if is_drawing {
        return Some(FailuresPanelView {
            quick_cuts: picker::quick_cuts(lang, run, members),
            ..view
        });
    }
    view.faults = faults.iter().map(|fault| list.row(fault)).collect();
    Some(view)
}
