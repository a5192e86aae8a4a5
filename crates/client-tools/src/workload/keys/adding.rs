//! Adding a key set: its `SET` commands, and the count of their results.

use crate::client::machine::pipeline::{CallEnd, FailureCause};
use crate::key_set::KeySet;
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Millis, Reply};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The largest key set whose writes are recorded. A larger one would push everything else out of the history of
/// operations.
pub const MAX_RECORDED_KEYS: u32 = 5_000;
pub(super) const INTERVAL: Millis = Millis(10);
/// A set is spread over half a second, so that its keys can be seen arriving.
const BATCHES: u32 = 50;
/// Limits the work at one simulated instant, which cannot be split across frames.
const MAX_BATCH: u32 = 250;

/// The results so far of adding a key set.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AddProgress {
    /// The number of keys in the set.
    pub total: u32,
    /// The keys that were created.
    pub written: u32,
    /// The keys that existed already, and kept their values.
    pub existing: u32,
    /// The writes that were refused or got no reply.
    pub failed: BTreeMap<FailureCause, u32>,
    /// Whether more will be written.
    pub state: AddState,
}

/// Whether a key set is still being written.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum AddState {
    /// Some keys have no result yet.
    Running,
    /// Every key has a result.
    Finished,
    /// It was stopped before that.
    Cancelled,
}

impl AddProgress {
    fn new(total: u32) -> AddProgress {
        let (failed, state) = (BTreeMap::new(), AddState::Running);
        AddProgress { total, written: 0, existing: 0, failed, state }
    }

    /// The result for a set that would take the lab beyond its limit.
    pub fn over_limit(total: u32) -> AddProgress {
        let failed = BTreeMap::from([(FailureCause::Limit, total)]);
        AddProgress { failed, state: AddState::Finished, ..AddProgress::new(total) }
    }

    /// The number of keys that have a result.
    pub fn done(&self) -> u32 {
        self.written + self.existing + self.failures()
    }

    /// The number of failed writes.
    pub fn failures(&self) -> u32 {
        self.failed.values().sum()
    }

    /// Whether more will be written.
    pub fn is_running(&self) -> bool {
        self.state == AddState::Running
    }

    pub(super) fn cancel(&mut self) {
        if self.is_running() {
            self.state = AddState::Cancelled;
        }
    }

    pub(super) fn count(&mut self, end: &CallEnd) {
        match end {
            Ok((_, Reply::Nil)) => self.existing += 1,
            Ok(_) => self.written += 1,
            Err(cause) => *self.failed.entry(*cause).or_default() += 1,
        }
        if self.done() == self.total {
            self.state = AddState::Finished;
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct KeyWriter {
    keys: Arc<KeySet>,
    sent: u32,
    pub(super) progress: AddProgress,
}

impl KeyWriter {
    pub(super) fn new(keys: KeySet) -> KeyWriter {
        KeyWriter { progress: AddProgress::new(keys.count()), keys: Arc::new(keys), sent: 0 }
    }

    pub(super) fn is_recorded(&self) -> bool {
        self.keys.count() <= MAX_RECORDED_KEYS
    }

    pub(super) fn next_batch(&mut self) -> Vec<Argv> {
        let (first, total) = (self.sent, self.keys.count());
        if self.progress.is_running() {
            self.sent = total.min(first + total.div_ceil(BATCHES).min(MAX_BATCH));
        }
        let set = |index| {
            let (key, value) = (self.keys.key(index), format!("value-{}", index + 1));
            Argv::new([Bytes::from("SET"), key.into(), value.into(), "NX".into()])
        };
        (first..self.sent).map(set).collect()
    }
}

/// A line for bash that prints the same commands, to be piped into `redis-cli -c`.
pub fn shell_line(keys: &KeySet) -> String {
    format!(r#"{} | awk '{{print "SET", $0, "value-" NR, "NX"}}'"#, keys.shell_command())
}
