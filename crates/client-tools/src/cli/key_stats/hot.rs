//! What `--hotkeys` finds: the keys with the highest LFU counters.

use super::{escaped, fail_with_error, label, query};
use crate::cli::replay_log::{Flow, ReplayLog};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

const MAX_HOT_KEYS: usize = 16;

#[derive(Clone, Debug, Default)]
pub(super) struct HotKeys {
    /// Keys and their counters, highest first. Of equal counters, the one found first comes first.
    ranking: Vec<(Bytes, u64)>,
}

impl HotKeys {
    /// Ranks the keys of one batch, and returns their number.
    pub(super) fn examine(
        &mut self,
        log: &mut ReplayLog,
        keys: &[Bytes],
        progress: &str,
    ) -> Flow<u64> {
        let counters = keys.iter().map(|key| frequency(log, key)).collect::<Flow<Vec<_>>>()?;
        for (key, counter) in keys.iter().zip(counters) {
            let rank = self.ranking.partition_point(|(_, other)| counter <= *other);
            if 0 < counter && rank < MAX_HOT_KEYS {
                self.ranking.insert(rank, (key.clone(), counter));
                self.ranking.truncate(MAX_HOT_KEYS);
                let key = label(log, key);
                log.print_stdout(format!(
                    "{progress} Hot key {key} found so far with counter {counter}\n"
                ));
            }
        }
        Ok(keys.len() as u64)
    }

    pub(super) fn summary(&self) -> String {
        let line = |(key, counter): &(Bytes, u64)| {
            format!("hot key found with counter: {counter}\tkeyname: {}\n", escaped(key))
        };
        self.ranking.iter().map(line).collect()
    }
}

fn frequency(log: &mut ReplayLog, key: &Bytes) -> Flow<u64> {
    let name = escaped(key);
    let argv = Argv::new([Bytes::from("OBJECT"), Bytes::from("FREQ"), key.clone()]);
    match query(log, argv, "freq", name.as_bytes())? {
        Reply::Int(counter) => Ok(counter as u64),
        Reply::Error(text) => fail_with_error(log, "Error: ", &text),
        _ => {
            log.print_stderr(format!(
                "Warning: OBJECT freq on '{name}' failed (may have been deleted)\n"
            ));
            Ok(0)
        }
    }
}
