//! Detects lost writes for a client that is driven without a `World`. A `World` finds them in its history of operations
//! instead.

use super::application::{MAX_KEY_WRITES, READ_LEN};
use super::ledger::is_value;
use super::write::{Write, WriteOutcome};
use crate::primitives::{Argv, Reply};
use std::collections::BTreeMap;

/// Finds lost writes in a client's own replies. `None` stands for a value that was not acknowledged.
#[derive(Clone, Debug)]
pub(super) enum LossDetector {
    /// The last values of each list, which an application reads back when a length is unexpected.
    ReadBack(BTreeMap<String, Vec<Option<Write>>>),
    /// The whole list of a writer. Nobody else writes to it, so its length shows what is gone.
    Length(Vec<Option<Write>>),
}

impl LossDetector {
    /// Remembers a write that has ended.
    pub(super) fn on_write(&mut self, write: &Write) {
        let acknowledged = match write.came {
            WriteOutcome::Fine | WriteOutcome::Redirected { .. } => Some(write.clone()),
            WriteOutcome::NoAnswer => None,
            WriteOutcome::Refused(_) | WriteOutcome::Lost => return,
        };
        match self {
            LossDetector::ReadBack(lists) => {
                let list = lists.entry(write.key.clone()).or_default();
                list.push(acknowledged);
                list.drain(..list.len().saturating_sub(READ_LEN as usize));
            }
            LossDetector::Length(list) => list.extend(acknowledged.map(Some)),
        }
    }

    /// The acknowledged writes that this reply shows to be lost. Each is returned once.
    pub(super) fn on_reply(&mut self, command: &Argv, reply: &Reply) -> Vec<Write> {
        let gone = match (self, &command[0][..], reply) {
            (LossDetector::ReadBack(lists), b"LRANGE", Reply::Array(values)) => {
                let is_gone =
                    |write: &Write| !values.iter().any(|value| is_value(value, write.nth));
                let list = lists.entry(String::from_utf8_lossy(&command[1]).into()).or_default();
                list.extract_if(.., |write| write.as_ref().is_some_and(is_gone)).collect()
            }
            (LossDetector::Length(list), b"RPUSH", &Reply::Int(length)) => {
                let position = length.clamp(1, MAX_KEY_WRITES.into()) as usize - 1;
                let gone = list.split_off(position.min(list.len()));
                list.resize(position, None);
                gone
            }
            _ => Vec::new(),
        };
        gone.into_iter()
            .flatten()
            .map(|write| Write { came: WriteOutcome::Lost, ..write })
            .collect()
    }
}
