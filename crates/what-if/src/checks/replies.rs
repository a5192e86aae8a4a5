//! The lesson checks on what servers sent to clients: errors, redirections, values and pub/sub messages.

use crate::checks::check_value::CheckValue;
use crate::checks::context::{CheckContext, number, slot_arg, text};
use slotlab_common::primitives::Reply;
use slotlab_engine::sim::history::{Attempt, Operation};
use std::collections::BTreeMap;

/// The replies that `answered` and `never` accept.
pub const ANSWERS: [&str; 11] = [
    "OK",
    "MOVED",
    "ASK",
    "CROSSSLOT",
    "CLUSTERDOWN",
    "TRYAGAIN",
    "READONLY",
    "NOREPLICAS",
    "MASTERDOWN",
    "LOADING",
    "ERR",
];

/// The read-only commands that return a string key's value. A script can return anything.
const VALUE_READS: [&str; 4] = ["get", "mget", "getrange", "substr"];

pub(super) fn is_command(operation: &Operation, name: &str) -> bool {
    operation.command[0].eq_ignore_ascii_case(name.as_bytes())
}

fn is_bulk(reply: &Reply, text: &str) -> bool {
    matches!(reply, Reply::Bulk(bytes) if bytes == text.as_bytes())
}

/// Whether `reply` gives `value` as the value of `key`.
fn reads_value(operation: &Operation, reply: &Reply, key: &str, value: &str) -> bool {
    let values = match reply {
        Reply::Array(values) => values.as_slice(),
        single => std::slice::from_ref(single),
    };
    VALUE_READS.iter().any(|name| is_command(operation, name))
        && operation
            .keys()
            .iter()
            .zip(values)
            .any(|(name, it)| name == key.as_bytes() && is_bulk(it, value))
}

impl<'a> CheckContext<'a> {
    /// Each command with its result, which for a command in a transaction is an element of the reply to `EXEC`.
    pub(super) fn results(&self) -> Vec<(&'a Operation, &'a Reply)> {
        let mut queued: BTreeMap<_, Vec<&'a Operation>> = BTreeMap::new();
        let mut results = Vec::new();
        for operation in self.operations() {
            match operation.reply() {
                Some(Reply::Simple(status)) if status == "QUEUED" => {
                    queued.entry(operation.client).or_default().push(operation);
                }
                Some(Reply::Array(replies)) if is_command(operation, "exec") => {
                    // From the end, because the commands of a discarded transaction may come first.
                    let commands = queued.remove(&operation.client).unwrap_or_default();
                    results.extend(commands.into_iter().rev().zip(replies.iter().rev()));
                }
                Some(reply) => results.push((operation, reply)),
                None => {}
            }
        }
        results
    }

    pub(super) fn rejected(&self, args: &[CheckValue]) -> CheckValue {
        let (server, code) = (self.find(text(args, 0)), text(args, 1));
        let matches = |it: &Operation| it.node() == server && it.error_code() == Some(code);
        CheckValue::Bool(server.is_some() && self.operations().any(matches))
    }

    pub(super) fn redirected(&self, args: &[CheckValue]) -> CheckValue {
        let (slot, address) = (slot_arg(args).number(), text(args, 1));
        let errors = ["MOVED", "ASK"].map(|code| format!("{code} {slot} {address}"));
        let replies = self.operations().flat_map(|it| &it.attempts).filter_map(Attempt::reply);
        CheckValue::Bool(
            replies.filter_map(Reply::as_error).any(|it| errors.iter().any(|error| error == it)),
        )
    }

    pub(super) fn read(&self, args: &[CheckValue]) -> CheckValue {
        let mut results = self.results().into_iter();
        CheckValue::Bool(
            results.any(|(it, reply)| reads_value(it, reply, text(args, 0), text(args, 1))),
        )
    }

    pub(super) fn read_from_replica(&self, args: &[CheckValue]) -> CheckValue {
        CheckValue::Bool(self.results().into_iter().any(|(operation, reply)| {
            reads_value(operation, reply, text(args, 0), text(args, 1))
                && operation
                    .node()
                    .is_some_and(|ix| !self.at(operation.started_at).owners().contains(&ix))
        }))
    }

    pub(super) fn shard_messages(&self) -> CheckValue {
        let pushes =
            self.world.history().pushes().filter(|it| self.since < it.at && it.at <= self.now);
        number(
            pushes
                .filter(|it| it.items.first().is_some_and(|kind| is_bulk(kind, "smessage")))
                .count(),
        )
    }
}
