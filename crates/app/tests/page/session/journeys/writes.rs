//! Each write of a run: the reply that its client got, and whether the owner of its slot has it.
//!
//! A write is lost if it was acknowledged and the running owner of its slot does not have it. It is rejected
//! after an error reply or without a connection, and unanswered if it was sent and no reply came.

use super::probe::{Cluster, slot_of};
use slotlab_app::simulation::run::Run;
use slotlab_common::primitives::{Reply, Time};
use slotlab_engine::sim::{Action, Entry, EntryKind, EntrySource, WriteOutcome};
use slotlab_ui_protocol::view::writes::WriteResult;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

/// The key and the time of each write that was found to be lost at some step.
pub(super) type EverLost = BTreeSet<(String, Time)>;

#[derive(Debug)]
pub(super) struct Write {
    pub(super) key: String,
    value: String,
    pub(super) sent_at: Time,
    pub(super) is_typed: bool,
    /// How the page may count it; more than one where either is true.
    pub(super) fates: Vec<WriteResult>,
    /// Its client has reported no result, so the page need not count it.
    pub(super) is_open: bool,
}

/// The least and the greatest number of writes with this fate.
pub(super) fn count<'a>(
    writes: impl IntoIterator<Item = &'a Write>,
    fate: WriteResult,
) -> RangeInclusive<usize> {
    let possible: Vec<_> = writes.into_iter().filter(|it| it.fates.contains(&fate)).collect();
    possible.iter().filter(|it| it.fates.len() == 1 && !it.is_open).count()..=possible.len()
}

pub(super) fn observe(run: &Run, cluster: &Cluster, ever_lost: &mut EverLost) -> Vec<Write> {
    let log = run.log();
    let at = |index: usize| of_application(&log[index]).or_else(|| typed(&log[index..]));
    let mut writes: Vec<Write> = (0..log.len()).filter_map(at).collect();
    writes.extend((0..log.len()).filter_map(|index| interrupted(run, &log[index..])));
    let mut stored = BTreeMap::new();
    for write in writes
        .iter_mut()
        .filter(|it| matches!(it.fates[..], [WriteResult::Acknowledged | WriteResult::Redirected]))
    {
        let id = (write.key.clone(), write.sent_at);
        match stored.entry(write.key.clone()).or_insert_with(|| read(cluster, &write.key)) {
            Some(values) if !values.contains(&Reply::bulk(write.value.clone())) => {
                write.fates = vec![WriteResult::Lost];
                ever_lost.insert(id);
            }
            // It was lost before the owner went down, so it may stay counted.
            None if ever_lost.contains(&id) => write.fates.push(WriteResult::Lost),
            _ => {}
        }
    }
    writes
}

/// The application logs each reply. Its own reports of lost writes are ignored.
fn of_application(entry: &Entry) -> Option<Write> {
    let EntryKind::Write(write) = &entry.kind else { return None };
    let fate = match write.outcome {
        WriteOutcome::Acknowledged => WriteResult::Acknowledged,
        WriteOutcome::Redirected { .. } => WriteResult::Redirected,
        WriteOutcome::Refused(_) => WriteResult::Refused,
        WriteOutcome::NoAnswer => WriteResult::Unanswered,
        WriteOutcome::Lost => return None,
    };
    let (key, value) = (write.key.clone(), write.sequence.to_string());
    Some(Write {
        key,
        value,
        sent_at: write.sent_at,
        is_typed: false,
        fates: vec![fate],
        is_open: false,
    })
}

/// If the first entry starts an application that has ended since: the write that it may have had in flight.
fn interrupted(run: &Run, log: &[Entry]) -> Option<Write> {
    let EntryKind::Action(Action::StartApplication { spec, .. }) = &log[0].kind else {
        return None;
    };
    let is_end =
        |entry: &Entry| matches!(entry.kind, EntryKind::Action(Action::StartApplication { .. }));
    let end = log[1..].iter().position(is_end).map(|index| index + 1);
    if end.is_none() && run.world().clients().any(|client| client.is_writing) {
        return None;
    }
    let last = log[..end.unwrap_or(log.len())].iter().rfind(|it| of_application(it).is_some());
    let sent_at = last.map_or(log[0].at, |entry| entry.at + spec.interval);
    let (key, value, mut fates) = (String::new(), String::new(), vec![WriteResult::Refused]);
    // Only a write that had time to be sent can be unanswered.
    fates.extend(end.is_none_or(|end| sent_at < log[end].at).then_some(WriteResult::Unanswered));
    let write = Write { key, value, sent_at, is_typed: false, fates, is_open: true };
    end.is_none_or(|end| sent_at <= log[end].at).then_some(write)
}

/// The write that the first entry types, judged by what redis-cli prints before its next line.
fn typed(log: &[Entry]) -> Option<Write> {
    let EntryKind::Action(Action::Type { client, line }) = &log[0].kind else { return None };
    let ["set" | "rpush", key, value] = line.split(' ').collect::<Vec<_>>()[..] else {
        return None;
    };
    let mut printed = String::new();
    for entry in &log[1..] {
        match &entry.kind {
            EntryKind::Action(Action::Type { client: next, .. }) if next == client => break,
            EntryKind::Output(output) if entry.source == EntrySource::Client(*client) => {
                printed += &String::from_utf8_lossy(&output.bytes);
            }
            _ => {}
        }
    }
    let has = |start: &str| printed.lines().any(|line| line.starts_with(start));
    let is_acknowledged = has("OK") || has("(integer)");
    let fates = match () {
        () if is_acknowledged && has("-> Redirected") => vec![WriteResult::Redirected],
        () if is_acknowledged => vec![WriteResult::Acknowledged],
        () if has("(error)") || has("Could not connect") => vec![WriteResult::Refused],
        // The output does not tell whether the connection broke before the command was sent.
        () if has("Error") => vec![WriteResult::Refused, WriteResult::Unanswered],
        () => vec![WriteResult::Unanswered],
    };
    let is_open = fates == [WriteResult::Unanswered];
    Some(Write {
        key: key.into(),
        value: value.into(),
        sent_at: log[0].at,
        is_typed: true,
        fates,
        is_open,
    })
}

/// The value or the elements of a key; None while the owner of its slot is down.
fn read(cluster: &Cluster, key: &str) -> Option<Vec<Reply>> {
    let allow = "CONFIG SET cluster-allow-reads-when-down yes".to_owned();
    let commands = [allow, format!("GET {key}"), format!("LRANGE {key} 0 -1")];
    match &cluster.ask(cluster.owners[slot_of(key)]?, &commands)[..] {
        [_, _, Reply::Array(elements)] => Some(elements.to_vec()),
        [_, value @ Reply::Bulk(_), _] => Some(vec![value.clone()]),
        replies => panic!("the owner of {key} replies {replies:?}"),
    }
}
