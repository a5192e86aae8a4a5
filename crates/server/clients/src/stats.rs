//! The counters that `INFO` reports: commands by name, errors by their code, traffic, and more.
//!
//! A command that was refused before it ran counts as `rejected`, and one that ran and returned an error as `failed`.
//! In Redis: `call`, `rejectCommand`, `afterErrorReply`, `genRedisInfoStringCommandStats`. Commands take no simulated
//! time, so all durations are 0.

use crate::rates::Rates;
use slotlab_common::primitives::{Reply, Time};
use slotlab_keyspace::db::Lookups;
use std::collections::BTreeMap;

/// How a command that ran has ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CommandStatus {
    /// It replied without an error.
    Done,
    /// It replied with an error.
    Failed,
    /// It blocked its client, and has not replied yet.
    Blocked,
}

/// Counters of INFO.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Stats {
    pub connections_received: u64,
    pub connections_rejected: u64,
    pub commands_processed: u64,
    pub expired_keys: u64,
    pub evicted_keys: u64,
    pub keyspace_hits: u64,
    pub keyspace_misses: u64,
    pub error_replies: u64,
    /// Snapshots that were asked for or due; those of FLUSHALL and SHUTDOWN do not count.
    pub rdb_saves: u64,
    /// Bytes that clients sent, the links of replicas among them.
    pub net_input: u64,
    /// Bytes that were written to clients.
    pub net_output: u64,
    /// The number of expired keys that the cron deleted, rather than a command's lookup.
    pub expired_by_cron: u64,
    /// Clients closed for `client-query-buffer-limit`.
    pub over_query_limit: u64,
    /// Clients closed for `client-output-buffer-limit`.
    pub over_output_limit: u64,
    pub reply_buffer_shrinks: u64,
    pub reply_buffer_expands: u64,
    /// Bytes of keys and writes that atomic slot migrations received.
    pub slot_import_bytes: u64,
    /// Bytes of keys and writes that atomic slot migrations sent.
    pub slot_export_bytes: u64,
    /// Since when memory use has stayed above `maxmemory` despite eviction.
    over_maxmemory_since: Option<Time>,
    /// The total length of the earlier periods above `maxmemory`.
    over_maxmemory_ms: u64,
    rates: Rates<5>,
    /// The reply bytes of this event loop iteration, which are added to `net_output` at its end.
    unwritten: u64,
    commands: BTreeMap<&'static str, CommandStats>,
    /// The number of error replies, by their first word.
    errors: BTreeMap<String, u64>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct CommandStats {
    calls: u64,
    rejected: u64,
    failed: u64,
    /// Whether it has ever completed, either at once or after blocking. Only then does it have latency statistics.
    timed: bool,
}

impl Stats {
    /// Counts `bytes` of replies that will be written at the end of this iteration.
    pub fn count_reply_bytes(&mut self, bytes: u64) {
        self.unwritten += bytes;
    }
    /// Resets the counters for `CONFIG RESETSTAT`. Replies that are not written yet will still be counted.
    pub fn reset(&mut self) {
        *self = Stats { unwritten: self.unwritten, ..Stats::default() };
    }
    /// Counts the pending reply bytes as written. In Redis: `handleClientsWithPendingWrites`.
    pub fn count_written(&mut self) {
        self.net_output += std::mem::take(&mut self.unwritten);
    }
    pub fn has_unwritten(&self) -> bool {
        self.unwritten != 0
    }
    /// Bytes read and written, with those of replication and slot migration.
    pub fn traffic(&self, [repl_input, repl_output]: [u64; 2]) -> [u64; 2] {
        [
            self.net_input + repl_input + self.slot_import_bytes,
            self.net_output + repl_output + self.slot_export_bytes,
        ]
    }
    /// Takes a sample for [`Stats::rates`]; `replication` is its bytes read and written.
    pub fn sample(&mut self, now: Time, replication: [u64; 2]) {
        let [input, output] = self.traffic(replication);
        self.rates
            .sample(now, [self.commands_processed, input, output, replication[0], replication[1]]);
    }
    /// Per second: commands, all bytes read and written, and replication's bytes read and written.
    pub fn rates(&self) -> [u64; 5] {
        self.rates.per_second()
    }
    /// Notes whether the memory in use is above `maxmemory` after eviction.
    pub fn set_over_maxmemory(&mut self, now: Time, is_over: bool) {
        if is_over {
            self.over_maxmemory_since.get_or_insert(now);
        } else {
            [_, self.over_maxmemory_ms] = self.over_maxmemory_ms(now);
            self.over_maxmemory_since = None;
        }
    }
    /// The milliseconds spent above `maxmemory`: in the current period, and in total.
    pub fn over_maxmemory_ms(&self, now: Time) -> [u64; 2] {
        let current =
            now.unix_ms().saturating_sub(self.over_maxmemory_since.unwrap_or(now).unix_ms());
        [current, self.over_maxmemory_ms + current]
    }
    /// Counts a command's key hits, misses and expirations.
    pub fn count_lookups(&mut self, lookups: Lookups) {
        self.keyspace_hits += lookups.hits;
        self.keyspace_misses += lookups.misses;
        self.expired_keys += lookups.expired;
    }
    /// Counts a command that ran.
    pub fn count_call(&mut self, command: &'static str, status: CommandStatus) {
        self.commands_processed += 1;

        let stats = self.commands.entry(command).or_default();
        stats.calls += 1;
        stats.timed |= status != CommandStatus::Blocked;
        stats.failed += u64::from(status == CommandStatus::Failed);
    }
    /// Records the completion of a command that had blocked.
    pub fn count_served(&mut self, command: &'static str, reply: &Reply) {
        let stats = self.commands.entry(command).or_default();
        stats.timed = true;
        stats.failed += u64::from(matches!(reply, Reply::Error(_)));
    }
    /// Counts a command as failed, regardless of its reply.
    pub fn count_failed(&mut self, command: &'static str) {
        self.commands.entry(command).or_default().failed += 1;
    }
    /// Counts a command that was rejected before it ran.
    pub fn count_rejected(&mut self, command: &'static str) {
        self.commands.entry(command).or_default().rejected += 1;
    }
    /// Counts a reply if it is an error, even if `CLIENT REPLY` suppresses it.
    pub fn count_error(&mut self, reply: &Reply) {
        const LONGEST: usize = 32;
        let Reply::Error(text) = reply else { return };
        let start = &text[..text.len().min(LONGEST)];
        let word = start.iter().position(|&byte| byte == b' ').map(|end| &start[..end]);
        let word = String::from_utf8_lossy(word.unwrap_or(b"ERR")).into_owned();
        *self.errors.entry(word).or_default() += 1;
        self.error_replies += 1;
    }

    /// The commands that have completed at least once, by name, with their call counts.
    pub fn timed(&self) -> impl Iterator<Item = (&'static str, u64)> {
        let timed = self.commands.iter().filter(|(_, stats)| stats.timed);
        timed.map(|(name, stats)| (*name, stats.calls))
    }

    /// The body of `INFO`'s `Commandstats` section.
    pub fn commandstats(&self) -> String {
        let line = |(name, stats): (&&'static str, &CommandStats)| {
            let CommandStats { calls, rejected, failed, timed: _ } = stats;
            format!(
                "cmdstat_{name}:calls={calls},usec=0,usec_per_call=0.00,rejected_calls={rejected},\
             failed_calls={failed}\r\n"
            )
        };
        self.commands.iter().map(line).collect()
    }

    /// The body of `INFO`'s `Latencystats` section. All latencies are 0.
    pub fn latencystats(&self) -> String {
        let ran = self.commands.iter().filter(|(_, stats)| stats.timed);
        let line = |(name, _): (&&'static str, &CommandStats)| {
            format!("latency_percentiles_usec_{name}:p50=0.000,p99=0.000,p99.9=0.000\r\n")
        };
        ran.map(line).collect()
    }

    /// The body of `INFO`'s `Errorstats` section.
    pub fn errorstats(&self) -> String {
        let line = |(word, count): (&String, &u64)| format!("errorstat_{word}:count={count}\r\n");
        self.errors.iter().map(line).collect()
    }
}
