//! Appends commands to the replication stream and sends the stream to the replicas.
//!
//! In Redis: `replicationFeedSlaves`, `replicationFeedStreamFromMasterStream`, `beforeSleep`.
//! Spec: replication 2 and 5.

use super::Replication;
use super::backlog::Backlog;
use super::downstream::{Replica, ReplicaState};
use slotlab_common::model::stream::{ClientData, ReplData};
use slotlab_common::primitives::Argv;
use slotlab_context::io::{ConnId, Effect, Outbox};

/// The command that asks all replicas to acknowledge their offset.
pub const GETACK: &str = "REPLCONF GETACK *";

impl Replication {
    /// Creates the backlog at the current offset if there is none, so that future replicas can resume from here.
    pub fn begin_backlog(&mut self) {
        let offset = self.history.offset;
        self.backlog.get_or_insert_with(|| Backlog::begin(offset));
    }

    /// Appends a command to the stream. Without a backlog it is dropped and the offset does not advance. If a new block
    /// was allocated, returns the replicas whose pending output grew.
    pub fn append(&mut self, command: Argv, keep_bytes: u64) -> Vec<ConnId> {
        let needed = self.first_needed();
        let Some(backlog) = &mut self.backlog else { return Vec::new() };
        self.history.offset += command.encoded_len();
        let grew = backlog.append(command, keep_bytes);
        if grew {
            backlog.trim(keep_bytes, needed);
        }
        let mut grown_outputs = Vec::new();
        for replica in self.replicas.iter_mut().filter(|replica| replica.holds_backlog()) {
            replica.has_backlog_ref = true;
            grown_outputs.extend(grew.then_some(replica.conn));
        }
        grown_outputs
    }

    /// Whether `SELECT 0` must precede the next write. Marks it as sent, so it returns true only once.
    pub fn take_select_needed(&mut self) -> bool {
        self.backlog.is_some() && !std::mem::replace(&mut self.selected, true)
    }

    /// Whether a blocked `WAIT` needs `REPLCONF GETACK` to be sent.
    pub fn wants_acks(&self) -> bool {
        self.acks_wanted
    }

    /// Records that `REPLCONF GETACK` was sent.
    pub fn mark_getack_sent(&mut self) {
        self.acks_wanted = false;
    }

    /// The lowest offset that has not yet been written to some replica's socket.
    fn first_needed(&self) -> u64 {
        let unsent = self.replicas.iter().filter(|r| r.holds_backlog()).map(|r| r.written() + 1);
        unsent.min().unwrap_or(u64::MAX)
    }

    /// Trims the backlog, unless nothing has changed since the last trim, as in most event loop iterations.
    fn trim_backlog(&mut self, keep_bytes: u64) {
        let trim_inputs = (keep_bytes, self.first_needed(), self.history.offset);
        if self.trimmed != Some(trim_inputs) {
            self.trimmed = Some(trim_inputs);
            if let Some(backlog) = &mut self.backlog {
                backlog.trim(keep_bytes, trim_inputs.1);
            }
        }
    }

    /// Sends the newly appended commands to the replicas, ahead of this iteration's replies to clients.
    pub fn send_stream(&mut self, keep_bytes: u64, out: &mut Outbox) {
        let Some(backlog) = &self.backlog else { return };
        let end = self.history.offset;
        let mut sends = Vec::new();
        for replica in &mut self.replicas {
            let is_ready = replica.state == ReplicaState::Streaming && replica.unsent == 0;
            if is_ready && replica.sent < end {
                let conn = replica.conn;
                self.stats.output_bytes += end - replica.sent;
                let data = replica.next_chunks(backlog, end).map(ClientData::Stream);
                sends.extend(data.map(|data| Effect::SendClient { conn, data }));
            }
        }
        self.trim_backlog(keep_bytes);
        if sends.is_empty() {
            return;
        }
        let first_reply = out.effects.iter().position(is_reply).unwrap_or(out.effects.len());
        out.effects.splice(first_reply..first_reply, sends);
    }
}

impl Replica {
    /// The stream data to send now: in one piece, or in pieces of about 64 KiB if the last write was incomplete.
    fn next_chunks(&mut self, backlog: &Backlog, end: u64) -> impl Iterator<Item = ReplData> {
        const PIECE: u64 = 64 * 1024;
        let max_bytes =
            if std::mem::take(&mut self.last_write_incomplete) { PIECE } else { u64::MAX };
        let mut pieces = Vec::new();
        let mut commands = Vec::new();
        let mut bytes = 0;
        for command in backlog.after(self.sent) {
            bytes += command.encoded_len();
            commands.push(command.clone());
            if max_bytes <= bytes {
                pieces.push(ReplData::Commands { commands: std::mem::take(&mut commands), bytes });
                (self.sent, bytes) = (self.sent + bytes, 0);
            }
        }
        if self.sent < end {
            pieces.push(ReplData::Commands { commands, bytes: end - self.sent });
        }
        self.sent = end;
        pieces.into_iter()
    }
}

fn is_reply(effect: &Effect) -> bool {
    matches!(effect, Effect::SendClient { data: ClientData::Reply { .. }, .. })
}
