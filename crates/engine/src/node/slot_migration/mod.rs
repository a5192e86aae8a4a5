//! Atomic slot migration: the source sends a snapshot of the slots and the writes since, then briefly pauses writes
//! while the target takes ownership.
//!
//! The source serves the slots until the end, so clients get no `ASK`. In Redis 8.8 the target drives the migration
//! (`pull`), in Valkey the source (`push`). This file dispatches events to those two modules.
//!
//! Invariants: the target keeps received data outside its keyspace until it owns the slots, so a failure leaves nothing
//! behind; the source sends its last write before it reports that it has paused.
//!
//! Simplifications: bandwidth is not simulated, so the target never lags; the keys reach the target's replicas only at
//! the end.

mod commands;
mod job;
mod pull;
mod push;
mod transfer;

pub(super) use commands::{PULL_COMMANDS, PUSH_COMMANDS};
pub use job::{JobMessage, JobState, MigrationJob};

use super::Node;

use super::commands::keys_of;
use super::io::{ConnId, Input, Outbox};

use bytes::Bytes;
use job::{send_commands, send_message};
use slotlab_common::model::profile::AtomicMigration::{self, Pull, Push};
use slotlab_common::model::stream::{ClientData, ReplData};
use slotlab_common::primitives::{Argv, Millis, Slot, Time};
use std::sync::Arc;

/// Sent each second, so that only a lost peer runs into `repl-timeout`.
const KEEPALIVE: &str = "PING";

/// A node's jobs, the newest first.
#[derive(Clone, Debug, Default)]
pub(super) struct SlotMigrations {
    jobs: Vec<MigrationJob>,
    /// Whether any job is active. Cached, because it is checked on every write and every event loop iteration.
    pub(super) is_active: bool,
    pub(super) pauses_writes: bool,
}

impl SlotMigrations {
    pub(super) fn active(&self) -> impl Iterator<Item = &MigrationJob> {
        self.jobs.iter().filter(|job| job.is_active())
    }

    /// The index in `jobs` of the first active job that matches.
    fn position(&self, predicate: impl Fn(&MigrationJob) -> bool) -> Option<usize> {
        self.jobs.iter().position(|job| job.is_active() && predicate(job))
    }
}

/// The words after `CLUSTER SYNCSLOTS`; None for any other command.
fn message_of(command: &Argv) -> Option<Vec<String>> {
    let text = |word: &Bytes| String::from_utf8_lossy(word).into_owned();
    let is_message = 2 < command.len() && command[0] == "CLUSTER" && command[1] == "SYNCSLOTS";
    is_message.then(|| command[2..].iter().map(text).collect())
}

/// Parses slot ranges from pairs of bounds, such as `3300 3301 10 10`.
fn read_bounds(words: &[&str]) -> Vec<(Slot, Slot)> {
    let slot = |word: &str| Slot::new(word.parse().ok()?);
    words.as_chunks::<2>().0.iter().filter_map(|pair| slot(pair[0]).zip(slot(pair[1]))).collect()
}

impl Node {
    /// Its atomic slot migrations, running and finished, the newest first.
    pub fn slot_migrations(&self) -> &[MigrationJob] {
        &self.slot_migrations.jobs
    }

    /// The latest time at which the write pause of a source-driven migration ends.
    pub(super) fn migration_pause_end(&self) -> Option<Time> {
        let since = self.slot_migrations.jobs.iter().filter_map(|job| job.paused_since).max()?;
        Some(since + push::longest_pause(self))
    }

    fn migration_kind(&self) -> Option<AtomicMigration> {
        self.profile.rules().atomic_migration
    }

    /// Takes a job out of the list while `act` works on it with the whole node.
    fn with_job(
        &mut self,
        at: usize,
        out: &mut Outbox,
        act: impl FnOnce(&mut Node, &mut MigrationJob, &mut Outbox),
    ) {
        let mut job = self.slot_migrations.jobs.remove(at);
        let old_state = job.state;
        act(self, &mut job, out);
        out.availability_changed |= job.state != old_state;
        let migrations = &mut self.slot_migrations;
        migrations.jobs.insert(at, job);
        migrations.is_active = migrations.jobs.iter().any(MigrationJob::is_active);
        migrations.pauses_writes = migrations.jobs.iter().any(|job| job.paused_since.is_some());
    }

    fn with_active_jobs(
        &mut self,
        out: &mut Outbox,
        mut act: impl FnMut(&mut Node, &mut MigrationJob, &mut Outbox),
    ) {
        for at in 0..self.slot_migrations.jobs.len() {
            if self.slot_migrations.jobs[at].is_active() {
                self.with_job(at, out, &mut act);
            }
        }
    }

    /// Adds a job and drops the oldest finished ones beyond the configured number.
    fn add_job(
        &mut self,
        job: MigrationJob,
        out: &mut Outbox,
        start: impl FnOnce(&mut Node, &mut MigrationJob, &mut Outbox),
    ) {
        let limits =
            ["cluster-slot-migration-max-archived-tasks", "cluster-slot-migration-log-max-len"];
        let mut archive_room = limits.iter().find_map(|name| self.config.number(name)).unwrap_or(0);
        self.slot_migrations.jobs.retain(|old| {
            archive_room -= i64::from(!old.is_active());
            old.is_active() || 0 <= archive_room && old.id != job.id
        });
        self.slot_migrations.jobs.insert(0, job);
        out.availability_changed = true;
        self.with_job(0, out, start);
    }

    /// Handles `input` if it belongs to a migration job's connection. Otherwise returns it.
    pub(super) fn migration_input(
        &mut self,
        now: Time,
        input: Input,
        out: &mut Outbox,
    ) -> Option<Input> {
        let (Input::Connected { conn, .. }
        | Input::ConnectFailed { conn, .. }
        | Input::Closed { conn }
        | Input::Client { conn, .. }) = input
        else {
            return Some(input);
        };
        let at = self
            .slot_migrations
            .is_active
            .then(|| self.slot_migrations.position(|job| job.uses(conn)))
            .flatten();
        let is_pull = self.migration_kind() == Some(Pull);
        match (input, at) {
            (
                Input::Client {
                    data: ClientData::Stream(ReplData::Commands { commands, .. }), ..
                },
                _,
            ) if at.is_some() || self.clients.has(conn) => {
                commands
                    .into_iter()
                    .for_each(|command| self.migration_command(now, conn, command, out));
            }
            (Input::Connected { .. }, Some(at)) => self.with_job(at, out, |node, job, out| {
                if is_pull {
                    pull::connected(job, now, conn, out)
                } else {
                    push::connected(node, job, now, out)
                }
            }),
            (input @ (Input::ConnectFailed { .. } | Input::Closed { .. }), Some(at)) => {
                let reason = if let Input::ConnectFailed { reason, .. } = input {
                    Some(reason)
                } else {
                    None
                };
                self.clients.closed(conn);
                self.with_job(at, out, |node, job, out| {
                    if is_pull {
                        pull::disconnected(node, job, now, (conn, reason), out)
                    } else {
                        push::disconnected(node, job, now, reason, out)
                    }
                });
            }
            (input, _) => return Some(input),
        }
        None
    }

    fn migration_command(&mut self, now: Time, conn: ConnId, command: Argv, out: &mut Outbox) {
        let at = self.slot_migrations.position(|job| job.uses(conn));
        let Some(words) = message_of(&command) else {
            if let Some(job) = at.map(|at| &mut self.slot_migrations.jobs[at]) {
                let buffer = if job.rdb_conn == Some(conn) {
                    Arc::make_mut(&mut job.snapshot)
                } else {
                    &mut job.stream
                };
                self.clients.stats.slot_import_bytes += command.encoded_len();
                buffer.push(command);
            }
            return;
        };
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let Some(at) = at else {
            let result = match self.migration_kind() {
                Some(Pull) => pull::accept(self, now, conn, &words, out),
                Some(Push) => push::accept(self, now, conn, &words, out),
                _ => Err("ERR unknown subcommand 'SYNCSLOTS'. Try CLUSTER HELP.".into()),
            };
            return result
                .unwrap_or_else(|error| send_message(conn, &format!("ERROR {error}"), out));
        };
        self.with_job(at, out, |node, job, out| {
            job.last_received = now;
            if words[0] == KEEPALIVE {
                return;
            }
            job.record_message(now, false, words[0]);
            match node.migration_kind() {
                Some(Pull) => pull::receive(node, job, now, &words, out),
                _ => push::receive(node, job, now, &words, out),
            }
        });
    }

    /// Sends keepalives and checks timeouts. Runs on each `serverCron` while a job is active.
    pub(super) fn migration_cron(&mut self, now: Time, new_second: bool, out: &mut Outbox) {
        self.with_active_jobs(out, |node, job, out| {
            if let Some(conn) = job.conn.filter(|_| new_second && job.state != JobState::Connecting)
            {
                send_message(conn, KEEPALIVE, out);
            }
            let is_silent = job.conn.is_some()
                && job.last_received + Millis::from_s(node.config.repl_timeout) < now;
            match node.migration_kind() {
                Some(Pull) => pull::cron(node, job, now, (new_second, is_silent), out),
                _ => push::cron(node, job, now, is_silent, out),
            }
        });
    }

    /// Checks active jobs against changes of role and slot ownership, at the end of each event loop iteration.
    pub(super) fn migration_before_sleep(&mut self, now: Time, out: &mut Outbox) {
        self.with_active_jobs(out, |node, job, out| match node.migration_kind() {
            Some(Pull) => pull::check_cluster(node, job, now, out),
            _ => push::check_cluster(node, job, now, out),
        });
    }

    /// Forwards an executed write to the jobs that export its slot. A flush ends all jobs.
    pub(super) fn migrate_write(&mut self, now: Time, command: &Argv, out: &mut Outbox) {
        if matches!(command.name().as_str(), "flushall" | "flushdb") {
            return self.with_active_jobs(out, |node, job, out| match node.migration_kind() {
                Some(Pull) => pull::cancel(node, job, now, "flush", out),
                _ => push::fail(node, job, now, "Data was flushed", out),
            });
        }
        let Some(slot) = keys_of(command).first().map(|key| Slot::of(key)) else { return };
        for job in self
            .slot_migrations
            .jobs
            .iter_mut()
            .filter(|job| job.forwards_writes() && job.slots.contains(slot))
        {
            match job.conn.filter(|_| job.snapshot_ends.is_none()) {
                Some(conn) => {
                    self.clients.stats.slot_export_bytes += command.encoded_len();
                    send_commands(conn, vec![command.clone()], out);
                }
                None => job.stream.push(command.clone()),
            }
        }
    }
}
