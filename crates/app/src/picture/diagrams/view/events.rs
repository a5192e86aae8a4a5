//! Selects the log entries for the Sequence view and groups them into rows, merging similar events that are close
//! together.

use crate::simulation::run::Run;
use crate::simulation::run::log_importance::{Importance, importance};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::message::MessageKind;
use slotlab_common::model::server_event::Denial;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::NodeId;
use slotlab_engine::sim::entry::Cause;
use slotlab_engine::sim::{
    ContainerEvent, Entry, EntryId, EntryKind, EntrySource, PacketKind, Place, find_cause,
};
use std::mem::discriminant;

pub(super) const MAX_ROWS: usize = 60;
/// The maximum number of entries read from the end of the log.
const MAX_ENTRIES: usize = 30_000;
/// The number of preceding rows that are searched for one to merge an event into.
const LOOK_BACK: usize = 6;
const MAX_CAUSES: usize = 32;

/// One event, or several of one kind about one node; never empty.
pub(super) type Row<'a> = Vec<&'a Entry>;

/// The cluster bus message that caused an entry, and its sender.
pub(super) fn message(entry: &Entry) -> Option<(MessageKind, ContainerIx)> {
    match entry.cause? {
        Cause::Packet { kind: PacketKind::Bus(kind), from: Place::Container(from), .. } => {
            Some((kind, from))
        }
        _ => None,
    }
}

pub(super) fn node_of(entry: &Entry) -> Option<ContainerIx> {
    if let EntrySource::Container(ix) = entry.source { Some(ix) } else { None }
}

fn is_shown(entry: &Entry) -> bool {
    match &entry.kind {
        EntryKind::Action(_) => importance(entry) == Importance::Major,
        EntryKind::Container(container_event) => matches!(
            container_event,
            ContainerEvent::Exited(_)
                | ContainerEvent::PowerLost
                | ContainerEvent::Ready
                | ContainerEvent::Paused
                | ContainerEvent::Resumed
                | ContainerEvent::NetworkLost
        ),
        EntryKind::Server(ServerEvent::VoteDenied { why, .. }) => *why != Denial::VoterIsReplica,
        EntryKind::Server(event) => {
            subject(event).is_some()
                || matches!(
                    event,
                    ServerEvent::ElectionScheduled { .. }
                        | ServerEvent::ElectionStarted { .. }
                        | ServerEvent::VoteReceived { .. }
                        | ServerEvent::Promoted { .. }
                        | ServerEvent::BecameReplica { .. }
                        | ServerEvent::EpochCollision { .. }
                        | ServerEvent::Migrating { .. }
                        | ServerEvent::ManualRequested { .. }
                        | ServerEvent::ManualPaused { .. }
                        | ServerEvent::ManualOffset { .. }
                        | ServerEvent::ManualTimedOut
                        | ServerEvent::WriteLost { .. }
                )
        }
        _ => false,
    }
}

/// The node that a server event is about, for events that many nodes report.
pub(super) fn subject(event: &ServerEvent) -> Option<NodeId> {
    match *event {
        ServerEvent::Pfail { peer }
        | ServerEvent::PfailCleared { peer }
        | ServerEvent::FailureReported { peer, .. }
        | ServerEvent::Fail { peer, .. }
        | ServerEvent::FailReceived { peer, .. }
        | ServerEvent::FailCleared { peer, .. }
        | ServerEvent::NodeJoined { peer }
        | ServerEvent::StaleClaim { peer, .. }
        | ServerEvent::SlotsMoved { to: peer, .. }
        | ServerEvent::Voted { candidate: peer, .. } => Some(peer),
        _ => None,
    }
}

/// Whether two events belong in one row. A small cluster merges only copies of one sender's message. A large one merges
/// all events of the same kind about the same node.
fn can_merge(first: &Entry, next: &Entry, is_large: bool) -> bool {
    let Some((a, b)) = first.server_event().zip(next.server_event()) else { return false };
    let sender = |entry: &Entry| message(entry).map(|(_, from)| from);
    let is_similar = discriminant(a) == discriminant(b) && subject(a) == subject(b);
    let is_copy = match a {
        ServerEvent::Voted { .. } | ServerEvent::VoteReceived { .. } | ServerEvent::Fail { .. } => {
            false
        }
        ServerEvent::WriteLost { .. } => true,
        _ => sender(first).is_some() && sender(first) == sender(next),
    };
    let window_us = if is_large { 20_000_000 } else { 1_000_000 };
    is_similar && (is_large || is_copy) && next.at.micros_since(first.at) < window_us
}

/// The last rows up to the cursor, and whether earlier ones were left out.
pub(super) fn rows(run: &Run, is_large: bool) -> (Vec<Row<'_>>, bool) {
    let log = run.log();
    // The events of the lab's setup are shown only while the cursor is within the setup.
    let start = if run.world().now() < run.zero() {
        0
    } else {
        log.partition_point(|entry| entry.at < run.zero())
    };
    let from = start.max(log.len().saturating_sub(MAX_ENTRIES));
    let mut rows: Vec<Row<'_>> = Vec::new();
    let mut failed: Vec<NodeId> = Vec::new();
    for entry in log[from..].iter().filter(|entry| is_shown(entry)) {
        match entry.server_event() {
            Some(ServerEvent::Fail { peer, .. }) => failed.push(*peer),
            Some(ServerEvent::FailCleared { peer, .. }) => failed.retain(|other| other != peer),
            // Once the failure is agreed, further reports are routine gossip.
            Some(ServerEvent::FailureReported { peer, .. }) if failed.contains(peer) => continue,
            _ => {}
        }
        // An event is never merged into a row above a fault or another entry that is not a server event.
        let recent =
            rows.iter_mut().rev().take(LOOK_BACK).take_while(|row| row[0].server_event().is_some());
        match recent.into_iter().find(|row| can_merge(row[0], entry, is_large)) {
            Some(row) => row.push(entry),
            None => rows.push(vec![entry]),
        }
    }
    let skipped = rows.len().saturating_sub(MAX_ROWS);
    (rows.split_off(skipped), start < from || 0 < skipped)
}

/// Returns an entry and its chain of causes. A FAIL has several: the node's own suspicion and the reports it received.
pub(super) fn causes(run: &Run, entry: &Entry, rows: &[Row<'_>]) -> Vec<EntryId> {
    let source_of = |id: NodeId| run.world().container_of_any_id(id).map(EntrySource::Container);
    let chain =
        std::iter::successors(Some(entry), |entry| find_cause(run.log(), entry, &source_of));
    let chain: Vec<&Entry> = chain.take(MAX_CAUSES).collect();
    let counts_for =
        |report: &Entry, fail: &Entry| match (report.server_event(), fail.server_event()) {
            (
                Some(ServerEvent::Pfail { peer } | ServerEvent::FailureReported { peer, .. }),
                Some(ServerEvent::Fail { peer: failed, .. }),
            ) => peer == failed && report.source == fail.source && report.id < fail.id,
            _ => false,
        };
    let reports =
        rows.iter().flatten().filter(|report| chain.iter().any(|fail| counts_for(report, fail)));
    chain.iter().chain(reports).map(|entry| entry.id).collect()
}
