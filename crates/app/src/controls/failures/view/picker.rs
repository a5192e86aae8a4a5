//! The lists of nodes and hosts under "Fail a node…" and "Cut network…".

use crate::controls::view::node_actions::NodeActionBuilder;
use crate::simulation::run::Run;
use crate::simulation::run::view::server_state::{Member, Members, ProcessState};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::messages::{Message, SelectionMessage};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::failures_panel::{FailuresMessage, FaultKind, FaultTarget};
use slotlab_what_if::hosts::Host;

/// The maximum number of masters with a button. More would push the partition card out of view.
const MAX_QUICK_CUTS: usize = 6;
/// The maximum number of servers that a host's button names.
const MAX_NAMED: usize = 3;

/// A button for each node, which opens its menu.
#[inline(never)]
pub(super) fn nodes(lang: Lang, members: &Members) -> Vec<FaultTarget> {
    let target = |member: &Member| {
        let role = match members.current_entry(member).and_then(|it| it.master) {
            _ if member.state == ProcessState::Off => "failures-target-down",
            Some(_) => "failures-target-replica",
            None => "failures-target-master",
        };
        let (button, detail) = (
            Button::new(
                member.name.clone(),
                Message::Selection(SelectionMessage::OpenMenu(member.ix)),
            ),
            word(lang, role),
        );
        FaultTarget { button, name: format!("{} {detail}", member.name), detail }
    };
    members.0.iter().map(target).collect()
}

/// A button for each host that has power. Empty if no host has two servers, because a node's menu then does the same.
pub(super) fn hosts(lang: Lang, run: &Run) -> Vec<FaultTarget> {
    let mut hosts = run.hosts();
    if hosts.iter().all(|it| it.servers.len() < 2) {
        hosts.clear();
    }
    let target = |host: &Host| {
        let running = host.servers.iter().find(|it| run.world().is_up(**it))?;
        let label = text(lang, "failures-power-off", &[("host", host.name.as_str().into())]);
        let names: Vec<_> = host.servers.iter().map(|it| run.name_of(*it)).collect();
        let detail = if names.len() <= MAX_NAMED { names.join(", ") } else { String::new() };
        let button = Button::new(label, Message::Failures(FailuresMessage::PowerOff(*running)));
        Some(FaultTarget { name: format!("{} {detail}", button.label), button, detail })
    };
    hosts.iter().filter_map(target).collect()
}

pub(super) fn quick_cuts(lang: Lang, run: &Run, members: &Members) -> Vec<FaultTarget> {
    let target = |member: &Member| {
        let button = NodeActionBuilder::new(lang, run, members, member).fault(FaultKind::CutOff);
        let name = format!("{}: {}", button.label, member.name);
        FaultTarget {
            button: Button { label: member.name.clone(), ..button },
            name,
            detail: String::new(),
        }
    };
    let has_slots = |it: &&Member| it.own_entry().is_some_and(|me| !me.slots.is_empty());
    members.0.iter().filter(has_slots).take(MAX_QUICK_CUTS).map(target).collect()
}
