//! Check functions about the requests of all clients: writes, errors, and reads that returned an overwritten value.

use crate::checks::check_value::CheckValue;
use crate::checks::context::{CheckContext, number, slot_arg};
use crate::checks::expression::function::ExpressionType::{
    Bool, Duration, KeyOrSlot, Number, Text,
};
use crate::checks::expression::function::{CheckFunction, function, present_only, with_history};
use crate::checks::replies::is_command;
use bytes::Bytes;
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{Reply, Time};
use slotlab_engine::sim::history::{Attempt, Operation, Outcome};
use std::collections::BTreeMap;

pub(super) const ROWS: &[CheckFunction] = &[
    with_history(function(
        "writes",
        &[],
        Number,
        "How many writes of any client were acknowledged.",
        |s, _| {
            number(
                s.operations()
                    .filter(|it| it.is_write() && it.outcome == Outcome::Acknowledged)
                    .count(),
            )
        },
    )),
    function(
        "last_error",
        &[],
        Text,
        "The error code of the last command on a key; \"\" if it had none.",
        |s, _| {
            let last = s.operations().rfind(|it| it.slot().is_some());
            CheckValue::Text(last.and_then(Operation::error_code).unwrap_or_default().into())
        },
    ),
    with_history(function(
        "stale_reads",
        &[],
        Number,
        "How often GET or MGET returned a value that an acknowledged write had replaced.",
        |s, _| number(stale_ages(s).len()),
    )),
    with_history(function(
        "staleness",
        &[],
        Duration,
        "The longest time from such a write to the stale read; 0 if there was none.",
        |s, _| CheckValue::Duration(stale_ages(s).into_iter().max().unwrap_or(0)),
    )),
    present_only(with_history(function(
        "redirections",
        &[KeyOrSlot],
        Number,
        "How often the last command in this slot was redirected.",
        |s, a| {
            let last = s.operations().rfind(|it| it.slot() == Some(slot_arg(a)));
            let is_redirection = |it: &&Attempt| matches!(it.error_code(), Some("MOVED" | "ASK"));
            number(last.map_or(0, |it| it.attempts.iter().filter(is_redirection).count()))
        },
    ))),
    with_history(function(
        "failed_waits",
        &[],
        Number,
        "How often WAIT reported fewer replicas than it asked for.",
        |s, _| number(s.operations().filter(|it| is_failed_wait(it)).count()),
    )),
    present_only(function(
        "application_wait",
        &[],
        Number,
        "How many replicas the newest application waits for after a write.",
        |s, _| CheckValue::Number(crate::design::application_wait(s.world).into()),
    )),
    present_only(function(
        "application_healthy",
        &[],
        Duration,
        "How long all writes of the application have succeeded. One that has waited for 2 s has failed.",
        |s, _| s.application_healthy(),
    )),
    present_only(function(
        "application_refreshes",
        &[],
        Bool,
        "Whether the newest application reloads its slot map periodically.",
        |s, _| s.application_refreshes(),
    )),
];

fn is_failed_wait(operation: &Operation) -> bool {
    let wanted = || str::from_utf8(operation.command.get(1)?).ok()?.parse::<i64>().ok();
    is_command(operation, "wait")
        && matches!(operation.reply(), Some(Reply::Int(count)) if Some(*count) < wanted())
}

/// The value of a key after one write.
struct Version {
    applied_at: Time,
    acknowledged_at: Option<Time>,
    value: Value,
}

#[derive(Clone, PartialEq)]
enum Value {
    Missing,
    Text(Bytes),
    /// After a command whose effect is not computed here. It may equal any value.
    Unknown,
}

/// For each stale read, how long before it the value was overwritten, in microseconds.
fn stale_ages(context: &CheckContext<'_>) -> Vec<u64> {
    let mut reads = Vec::new();
    for (read, reply) in context.results() {
        let values = match reply {
            Reply::Array(values) if is_command(read, "mget") => values.as_slice(),
            _ if is_command(read, "get") => std::slice::from_ref(reply),
            _ => continue,
        };
        for (key, value) in read.keys().into_iter().zip(values) {
            if let Reply::Bulk(value) = value {
                reads.push((read, key, Value::Text(value.clone())));
            }
        }
    }
    let mut versions: BTreeMap<Bytes, Vec<Version>> =
        reads.iter().map(|(_, key, _)| (key.clone(), Vec::new())).gather();
    if !reads.is_empty() {
        context.world.history().writes().for_each(|write| add_versions(&mut versions, write));
    }
    reads.iter().filter_map(|(read, key, value)| age(&versions[key], read, value)).collect()
}

/// How long before `read` its value was overwritten, in microseconds; `None` if it was not stale.
fn age(versions: &[Version], read: &Operation, value: &Value) -> Option<u64> {
    let earlier = versions.iter().rev().filter(|it| Some(it.applied_at) <= read.ended_at);
    let missed = earlier.take_while(|it| it.value != *value && it.value != Value::Unknown);
    let overwritten_at = missed.filter_map(|it| it.acknowledged_at).min()?;
    (overwritten_at < read.started_at).then(|| read.started_at.micros_since(overwritten_at))
}

fn add_versions(versions: &mut BTreeMap<Bytes, Vec<Version>>, write: &Operation) {
    // The source node replicates `MIGRATE` as a deletion, which is not a new version of the key.
    if is_command(write, "migrate") {
        return;
    }
    let acknowledged_at = write.ended_at.filter(|_| write.outcome == Outcome::Acknowledged);
    for applied in write.attempts.iter().filter_map(|it| it.applied.as_ref()) {
        for key in applied.keys() {
            let Some(key_versions) = versions.get_mut(&key) else { continue };
            let command = applied.commands.iter().rfind(|it| it[1..].contains(&key));
            let value = command.and_then(|it| value_after(&it[..], &key, write));
            let value = value.unwrap_or(Value::Unknown);
            key_versions.push(Version { applied_at: applied.at, acknowledged_at, value });
        }
    }
}

fn value_after(command: &[Bytes], key: &Bytes, write: &Operation) -> Option<Value> {
    let is_counter = ["incr", "decr", "incrby", "decrby"].iter().any(|it| is_command(write, it));
    let text = match (&command[0].to_ascii_lowercase()[..], write.reply()) {
        (b"del" | b"unlink", _) => return Some(Value::Missing),
        (b"set" | b"setnx", _) if command[1] == *key => command.get(2)?.clone(),
        (b"mset" | b"msetnx", _) => {
            command[1..].chunks(2).rfind(|it| it[0] == *key)?.get(1)?.clone()
        }
        (_, Some(Reply::Int(count))) if is_counter => count.to_string().into(),
        _ => return None,
    };
    Some(Value::Text(text))
}
