//! Determines whether the server that the console talks to will answer, and if not, why and since when.
//!
//! This uses the true state of the network, not what `redis-cli` knows: behind a partition, that just waits. A server
//! that only answers late (CLIENT PAUSE, DEBUG SLEEP) counts as available, because waiting is correct there.

use super::address;
use crate::simulation::console::terminal::command;
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::node::io::Port;
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_engine::sim::{Action, ClientId, ContainerEvent, EntryKind, Place, RuleEffect};

/// The reason why a client in `at` gets no answer from a server, and will get none unless something changes.
pub(crate) fn silence_reason(run: &Run, at: Place, node: ContainerIx) -> Option<NoReplyReason> {
    match run.world().slot_status_from(at, node) {
        SlotStatus::Silent(NoReplyReason::Held | NoReplyReason::Busy) => None,
        SlotStatus::Silent(why) => Some(why),
        SlotStatus::Served | SlotStatus::Refused(_) | SlotStatus::Unowned => None,
    }
}

/// The reason why a newly started `redis-cli` would get no answer from this server.
pub(crate) fn silence_reason_for_new_cli(run: &Run, node: ContainerIx) -> Option<NoReplyReason> {
    silence_reason(run, command(run.world().spec(), node, false).0, node)
}

/// The server that a program is waiting for, if that server will not answer.
pub fn awaited_server(run: &Run, client: ClientId) -> Option<ContainerIx> {
    let view = run.world().clients().find(|view| view.id == client)?;
    let node = connected_server(run, client).filter(|_| view.prompt.is_none())?;
    silence_reason(run, view.place, node).map(|_| node)
}

/// The time at which the server became unavailable: when it exited or froze, or when the blocking rule was added.
pub fn unavailable_since(run: &Run, at: Place, node: ContainerIx, why: NoReplyReason) -> Time {
    let log = run.log();
    let is_cause = |kind: &EntryKind| match (why, kind) {
        (
            NoReplyReason::NotRunning | NoReplyReason::Loading,
            EntryKind::Container(ContainerEvent::Exited(_) | ContainerEvent::PowerLost),
        )
        | (NoReplyReason::Paused, EntryKind::Container(ContainerEvent::Paused)) => true,
        (NoReplyReason::Partitioned, EntryKind::Action(Action::Rule(rule))) => {
            let server = Place::Container(node);
            let applies_to = |from, to| rule.matches(from, to, Port::Client);
            let blocks =
                matches!(rule.verdict, RuleEffect::Drop | RuleEffect::Reject | RuleEffect::Reset);
            blocks && (applies_to(at, server) || applies_to(server, at))
        }
        (
            NoReplyReason::Unroutable,
            EntryKind::Container(
                ContainerEvent::NetworkLost | ContainerEvent::Exited(_) | ContainerEvent::PowerLost,
            ),
        ) => true,
        _ => false,
    };
    let candidates = match why {
        NoReplyReason::NotRunning | NoReplyReason::Loading | NoReplyReason::Paused => {
            run.index().of(node)
        }
        _ => run.index().at_least(crate::simulation::run::log_importance::Importance::Major),
    };
    let mut newest_first =
        until(candidates, log.len()).iter().rev().map(|&log_index| &log[log_index]);
    newest_first.find(|entry| is_cause(&entry.kind)).map_or(run.start(), |entry| entry.at)
}

/// The server that a `redis-cli` is connected to, or was.
pub(crate) fn connected_server(run: &Run, client: ClientId) -> Option<ContainerIx> {
    let world = run.world();
    let view = world.clients().find(|view| view.id == client)?;
    let (host, port) = view.address?;
    address::server_at(world.spec(), view.place, host, u16::try_from(port).ok()?)
}
