//! The released lists of a node's actions and the released advice, derived from the page's buttons.

pub use slotlab_protocol::view::actions::{Advice, NodeActions, NodeButton, by_key, is_key};

use crate::app::Session;
use crate::app::controls::cluster_commands::cli;
use crate::app::controls::drain;
use crate::app::controls::view::node_actions::{self, NodeActionBuilder, Row};
use crate::app::simulation::narration::view::outage;
use crate::app::simulation::run::Run;
use crate::app::simulation::run::view::server_state::{Member, Members, ProcessState};
use crate::i18n::Lang;
use crate::internal::fault::FaultKind;
use crate::model::message::Flags;
use crate::protocol::internal::button::Button;
use crate::protocol::msg::Msg;

/// The next step in setting up a cluster or adding a server, if there is one.
pub fn advice(session: &Session, members: &Members) -> Option<Advice> {
    let advice = node_actions::advice(session, members)?;
    Some(Advice { says: advice.text, deeds: advice.buttons.into_iter().map(Into::into).collect() })
}

/// The advice that replaces the diagnosis card in the released view, which has no such card.
pub(super) fn outage_advice(session: &Session) -> Option<Advice> {
    let run = session.run.as_ref().filter(|_| session.screen().follows_run)?;
    let diagnosis = Some(run.diagnosis()).filter(|it| outage::lasts(run, it))?;
    let button = outage::remedy(session, run).map(|it| Button::new(it.label, it.msg).into());
    let says = outage::sentences(session.page.lang, run, &diagnosis);
    Some(Advice { says, deeds: Vec::from_iter(button) })
}

/// Builds the actions for a node in its current state.
pub fn of(lang: Lang, run: &Run, members: &Members, member: &Member) -> NodeActions {
    let at = NodeActionBuilder::new(lang, run, members, member);
    let [kill, pause, restart, isolate] =
        at.with_keys().map(|(key, it)| NodeButton { key, danger: key == "K", ..it.into() });
    let first = match member.state {
        ProcessState::Off => vec![restart, isolate, kill, pause],
        ProcessState::Up | ProcessState::Paused | ProcessState::Loading => {
            vec![kill, pause, restart, isolate]
        }
    };
    let mut more: Vec<NodeButton> =
        role_changes(&at, run, members, member).into_iter().map(Into::into).collect();
    let danger = |kind| NodeButton { danger: true, ..at.fault(kind).into() };
    more.extend([drain(&at, run, member).into(), danger(FaultKind::Crash)]);
    if at.docker_container().is_some() {
        more.extend([FaultKind::StopContainer, FaultKind::KillContainer].map(danger));
    }
    more.extend([FaultKind::LoseHost, FaultKind::WipeDisk].map(danger));
    let forward = match run.world().clock_error(member.ix) {
        0 => at.fault(FaultKind::ClockAhead),
        _ => at.correct_clock(),
    };
    more.extend([forward.into(), at.fault(FaultKind::ClockBack).into()]);
    let moves =
        [FaultKind::NewAddress, FaultKind::NewAddressWithoutDisk, FaultKind::NewAddressForAll];
    more.extend(moves.map(danger));
    NodeActions { first, more, join: at.join().into_iter().map(Into::into).collect() }
}

/// Returns the message for the shortcut `key` on the node called `name`, if that action is available.
pub fn for_key(session: &Session, name: &str, key: &str) -> Option<Msg> {
    node_actions::for_key(session, name, key)?.into_released()
}

/// The manual failovers and a replica's other masters, which begin the list `more`.
pub(super) fn role_changes(
    at: &NodeActionBuilder<'_>,
    run: &Run,
    members: &Members,
    member: &Member,
) -> Vec<Button> {
    let failover = |label, says, option, why_not| {
        let command = format!("{} cluster failover{option}", cli(run.world(), member.ix));
        at.action(Row { label, says, command: command.clone(), why_not, msg: Msg::Say(command) })
    };
    let is_replica = member.myself().is_some_and(|line| line.flags.has(Flags::REPLICA));
    let why_not = (!is_replica || !member.answers()).then_some("act-why-no-replica");
    let has_lost_master = members.master_of(member).is_some_and(|it| !members.0[it].answers());
    let first = at.failover_to_replica().unwrap_or_else(|| {
        if has_lost_master {
            failover("act-force", "act-force-says", " force", why_not)
        } else {
            failover("act-failover", "act-failover-says", "", why_not)
        }
    });
    let takeover = (has_lost_master && member.answers())
        .then(|| failover("mode-takeover", "promote-takeover-says", " takeover", None));
    std::iter::once(first).chain(takeover).chain(at.other_masters()).collect()
}

fn drain(at: &NodeActionBuilder<'_>, run: &Run, member: &Member) -> Button {
    let commands = drain::commands(run, member.ix).filter(|_| member.answers());
    let why_not = match commands {
        None => Some("drain-not-member"),
        Some(_) => run.busy().map(|_| "deed-why-busy"),
    };
    let commands = commands.unwrap_or_default();
    let says = if 1 < commands.len() { "drain-says" } else { "drain-says-empty" };
    let (command, msg) = (commands.join(" && "), Msg::Drain(member.ix));
    at.action(Row { label: "drain", says, command, why_not, msg })
}

#[doc(hidden)]
pub use self::NodeActions as Deeds;
