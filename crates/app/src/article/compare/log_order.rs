//! Checks that an article shows each server's log events in the order in which the server logged them, and corrects the
//! order if not.
//!
//! Lines of different servers may be interleaved in any way.

use super::Edit;
use super::notation::without_hex;
use super::tools::{log_text, split_container, without_log_prefix};

/// Sets of message fragments, separated by `|`, whose order is fixed. The order of messages that share no set depends
/// on timers, so it differs between real runs.
const SEQUENCES: [&str; 4] = [
    "Ready to accept|FAIL|failing|Cluster state|Failover |Starting a failover|Reconfiguring|ready to exit",
    "Ready to accept|Connection with master lost|FAIL|failing|election|Failover |anual failover|configEpoch set",
    "Ready to accept|Connecting to MASTER|REPLICA sync|Full resync|election won",
    "is starting|mode=|Server initialized|Ready to accept|asks for sync|Synchronization with|requested shutdown|ready to exit",
];

/// A log line that the article has after its other corrections.
struct ShownLine {
    /// The index of its edit.
    edit: usize,
    text: String,
    message: String,
}

/// The messages of each container that has log lines among the printed ones.
pub(super) fn printed_logs(printed: &[String]) -> Vec<Vec<String>> {
    grouped(printed.iter().filter_map(|it| Some((split_container(it).0, log_text(it)?))))
}

/// The values of each key, in their order.
pub(crate) fn grouped<K: PartialEq, V>(pairs: impl Iterator<Item = (K, V)>) -> Vec<Vec<V>> {
    let mut groups: Vec<(K, Vec<V>)> = Vec::new();
    for (key, value) in pairs {
        match groups.iter_mut().find(|it| it.0 == key) {
            Some((_, values)) => values.push(value),
            None => groups.push((key, vec![value])),
        }
    }
    groups.into_iter().map(|(_, values)| values).collect()
}

/// Adds the edits that sort the article's log lines. `logs` has the messages of each server.
pub(super) fn correct(edits: Vec<Edit>, shown: &[String], logs: &[Vec<String>]) -> Vec<Edit> {
    // Ignore node ids: two nodes that stop together may be reported as failed in either order.
    let without_ids = |message: &String| without_hex(message, &[40]);
    let logs: Vec<Vec<String>> =
        logs.iter().map(|it| it.iter().map(without_ids).collect()).collect();
    let lines = edits.iter().enumerate().filter_map(|(edit, kind)| {
        let text = match kind {
            Edit::Keep(at) | Edit::Unchecked(at) => &shown[*at],
            Edit::Insert(text) => text,
            Edit::Remove(_) => return None,
        };
        let message = without_ids(&log_text(text)?);
        logs.iter().find(|it| it.contains(&message))?;
        let pid = without_log_prefix(text).trim().split(|it: char| !it.is_ascii_digit()).next();
        Some(((split_container(text).0, pid), ShownLine { edit, text: text.clone(), message }))
    });
    let mut replacements = vec![None; edits.len()];
    for lines in grouped(lines) {
        let mut candidate_logs =
            logs.iter().filter(|log| lines.iter().all(|it| log.contains(&it.message)));
        if !candidate_logs.clone().any(|log| SEQUENCES.iter().all(|it| is_ordered(&lines, log, it)))
            && let Some(log) = candidate_logs.next()
        {
            for (old, new) in lines.iter().zip(sorted(&lines, log)) {
                replacements[old.edit] = (old.text != new.text).then(|| new.text.clone());
            }
        }
    }
    let replaced = edits.into_iter().zip(replacements).flat_map(|pair| match pair {
        (Edit::Keep(at) | Edit::Unchecked(at), Some(text)) => {
            vec![Edit::Remove(at), Edit::Insert(text)]
        }
        (edit, text) => vec![text.map_or(edit, Edit::Insert)],
    });
    replaced.collect()
}

fn is_ordered(lines: &[ShownLine], mut log: &[String], sequence: &str) -> bool {
    let mut seen = Vec::new();
    for ShownLine { message, .. } in lines {
        // A real server may have needed more attempts.
        let is_retry = seen.contains(&message) && !message.contains("Cluster state");
        if !is_retry && sequence.split('|').any(|it| message.contains(it)) {
            let Some(at) = log.iter().position(|it| it == message) else { return false };
            log = &log[at..];
            seen.push(message);
        }
    }
    true
}

/// Sorts the lines into the log's order. A message that was logged several times stays as near as possible to the line
/// before it.
fn sorted<'a>(lines: &'a [ShownLine], log: &[String]) -> Vec<&'a ShownLine> {
    let (mut order, mut position) = (Vec::new(), 0);
    for (nth, line) in lines.iter().enumerate() {
        let mut candidates = (position..log.len()).chain((0..position).rev());
        position = candidates.find(|at| log[*at] == line.message).unwrap_or(position);
        order.push((position, nth));
    }
    order.sort_unstable();
    order.into_iter().map(|(_, nth)| &lines[nth]).collect()
}
