//! Determines how far a server has joined the cluster, and offers the commands for the next step: `add-node`,
//! `rebalance` or `fix`.
//!
//! A command is only enabled once it will succeed: `rebalance` stops halfway if a node does not know the new master,
//! and does not start while a slot is open. In Redis: `clusterManagerCommandRebalance`.

use super::Advice;
use crate::Session;
use crate::controls::cluster_commands::cluster_manager;
use crate::simulation::run::Run;
use crate::simulation::run::host_access::address;
use crate::simulation::run::log_index::until;
use crate::simulation::run::view::open_slots::why_not_fixable;
use crate::simulation::run::view::server_state::{Member, Members, NodeTableEntry};
use slotlab_common::i18n::{Arg, Lang, text};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::message::Flags;
use slotlab_common::primitives::Slot;
use slotlab_engine::node::cluster::Cluster;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message};
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::button::Button;

/// How far a server has got in joining the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum JoinState {
    /// It knows no other node, although a cluster exists.
    NotMet,
    /// It has started to meet the other nodes, but not all of them know it yet.
    Meeting,
    /// It is a master with fewer slots than its even share, `fair_share`.
    TooFewSlots { slots: u16, fair_share: u16 },
    /// It has too few slots, and a slot was left migrating or importing with no command running to finish the move.
    OpenSlot,
}

/// Returns advice for the first added server that has not finished joining.
pub(super) fn new_node_advice(session: &Session, members: &Members) -> Option<Advice> {
    let panel = &session.controls.nodes;
    let has_panel = panel.change.is_some() && session.has_tab(ControlTab::Nodes);
    let (run, lang) = (session.run.as_ref().filter(|_| !panel.is_changing())?, session.page.lang);
    // The Nodes panel has its own button to rebalance, and the diagnosis covers open slots.
    let is_needed = |state: JoinState| match state {
        JoinState::NotMet => true,
        JoinState::Meeting => !has_panel,
        JoinState::TooFewSlots { .. } => !session.has_tab(ControlTab::Nodes),
        JoinState::OpenSlot => false,
    };
    let added =
        members.0.iter().filter(|member| run.is_added(member.ix) && !was_removed(run, member));
    let (member, state) = added
        .filter_map(|member| Some((member, join_state(run, members, member)?)))
        .filter(|(_, state)| is_needed(*state))
        .min_by_key(|(_, state)| *state != JoinState::NotMet)?;
    let (description, slots, fair_share) = match state {
        JoinState::NotMet => ("new-alone", 0, 0),
        JoinState::Meeting => ("new-met", 0, 0),
        JoinState::TooFewSlots { slots: 0, fair_share } => ("new-empty", 0, fair_share),
        JoinState::TooFewSlots { slots, fair_share } => ("new-poor", slots, fair_share),
        JoinState::OpenSlot => return None,
    };
    let args = [
        ("who", Arg::from(member.name.as_str())),
        ("slots", usize::from(slots).into()),
        ("due", usize::from(fair_share).into()),
    ];
    let mut actions = actions(lang, run, members, member);
    actions.retain(|_| state != JoinState::Meeting || !session.has_tab(ControlTab::Nodes));
    Some(Advice { text: text(lang, description, &args), buttons: actions })
}

/// Whether the server is alone although it had joined before, which means that it was removed on purpose.
fn was_removed(run: &Run, member: &Member) -> bool {
    let mut entries =
        until(run.index().of(member.ix), run.log().len()).iter().map(|index| &run.log()[*index]);
    member.is_alone()
        && entries.any(|entry| matches!(entry.server_event(), Some(ServerEvent::NodeJoined { .. })))
}

/// The buttons for the server's next step in joining the cluster.
pub(super) fn actions(lang: Lang, run: &Run, members: &Members, member: &Member) -> Vec<Button> {
    let Some(state) = join_state(run, members, member) else { return Vec::new() };
    let Some(contact) = other_member(members, member) else { return Vec::new() };
    let address = |member: &Member| address(run.world(), member.ix);
    let (new_address, contact_address) = (address(member), address(contact));
    let disabled_reason = match state {
        JoinState::Meeting => Some("action-why-not-met"),
        _ => run.busy().map(|_| "action-why-busy"),
    };
    let command_button = |label: &str, description: &str, command: String| {
        let button = Button {
            description: text(lang, description, &[]),
            commands: vec![command.clone()],
            ..Button::new(
                text(lang, label, &[]),
                Message::Console(ConsoleMessage::RunLine(command)),
            )
        };
        match disabled_reason {
            Some(reason) => button.disabled(text(lang, reason, &[])),
            None => button,
        }
    };
    let manager = cluster_manager(run.world(), contact.ix);
    let add = format!("{manager} add-node {new_address} {contact_address}");
    let rebalance = format!("{manager} rebalance {contact_address} --cluster-use-empty-masters");
    match state {
        JoinState::NotMet => vec![
            command_button("action-add-master", "action-add-master-says", add.clone()),
            command_button(
                "action-add-replica",
                "action-add-replica-says",
                add + " --cluster-slave",
            ),
        ],
        JoinState::Meeting | JoinState::TooFewSlots { .. } => {
            vec![command_button("action-give-slots", "action-give-slots-says", rebalance)]
        }
        JoinState::OpenSlot => {
            let fix = format!("{manager} fix {contact_address}");
            let button = command_button("action-fix", "action-fix-says", fix);
            vec![match why_not_fixable(lang, run, contact.ix) {
                Some(reason) => button.disabled(reason),
                None => button,
            }]
        }
    }
}

fn join_state(run: &Run, members: &Members, member: &Member) -> Option<JoinState> {
    other_member(members, member)?;
    let me =
        member.own_entry().filter(|me| member.is_responsive() && me.flags.has(Flags::MASTER))?;
    if member.is_alone() {
        return Some(if member.is_joining() { JoinState::Meeting } else { JoinState::NotMet });
    }
    // A failed master counts as long as it has slots, that is, until another node has taken them over.
    let counts_as_master = |entry: &&NodeTableEntry| {
        entry.flags.has(Flags::MASTER) && (!entry.flags.has(Flags::FAIL) || !entry.slots.is_empty())
    };
    let masters = member.entries().iter().filter(counts_as_master).count();
    let (slots, fair_share) = (me.slots.len(), Slot::COUNT / u16::try_from(masters).ok()?);
    // `rebalance` ignores an imbalance of up to two percent.
    if u32::from(fair_share) * 100 <= u32::from(slots) * 102 {
        return None;
    }
    let mut clusters = run.world().nodes().map(|(_, node)| node.cluster());
    let has_open_slot =
        |view: &Cluster| view.all_migrating().chain(view.all_importing()).next().is_some();
    Some(match (is_known(members, me), run.busy()) {
        (false, _) => JoinState::Meeting,
        (true, None) if clusters.any(has_open_slot) => JoinState::OpenSlot,
        (true, _) => JoinState::TooFewSlots { slots, fair_share },
    })
}

/// Finds another responsive node that is a member of the cluster.
fn other_member<'a>(members: &'a Members<'a>, member: &Member) -> Option<&'a Member<'a>> {
    let is_member = |other: &&Member| other.is_responsive() && other.has_met();
    members.0.iter().filter(is_member).find(|other| other.ix != member.ix)
}

/// Whether every responsive member has completed the handshake with the node and reports the cluster as ok.
fn is_known(members: &Members, me: &NodeTableEntry) -> bool {
    let is_met = |entry: &NodeTableEntry| {
        !entry.flags.has(Flags::HANDSHAKE) && !entry.flags.has(Flags::NOADDR)
    };
    let knows = |other: &Member| other.entry_for(me.id).is_some_and(|entry| is_met(&entry));
    let others = members.0.iter().filter(|other| other.is_responsive() && other.has_met());
    others.into_iter().all(|other| other.cluster_ok == Some(true) && knows(other))
}
