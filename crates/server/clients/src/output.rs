//! What clients still have to be told: the reply buffers, and the limits on them.
//!
//! An answer goes to the kernel at the end of its round, and nearly always the kernel takes it. What it
//! does not take waits here until the connection is writable again. Redis keeps answers in a fixed
//! buffer and, when that is full, in a list of blocks; the blocks count against
//! `client-output-buffer-limit`, which is looked at whenever one is added, so that one large answer can
//! close a client that reads.
//!
//! Invariants: a client that something waits for gives nothing else to its kernel; one that is over its
//! limit is told nothing more and is closed before the process sleeps.
//! In Redis: `_addReplyToBufferOrList`, `writeToClient`, `checkClientOutputBufferLimits`,
//! `closeClientOnOutputBufferLimitReached`, `freeClientsInAsyncFreeQueue` (networking.c),
//! `clientsCronResizeOutputBuffer` (server.c). Absent: that no more than 64 KB are written in a turn;
//! lengths that are filled in later, which begin a block of their own.

use crate::data::memory::size_class;
use crate::shapes::config::OutputLimit;
use crate::shapes::stream::ClientData;
use crate::words::resp::{Protocol, RespChunk};
use crate::words::{Reply, Time};
use std::collections::VecDeque;

/// The fixed buffer of a new client, and the least that a block holds. In Redis:
/// `PROTO_REPLY_CHUNK_BYTES`.
const CHUNK: u64 = 16 * 1024;
/// The least that the fixed buffer shrinks to. In Redis: `PROTO_REPLY_MIN_BYTES`.
const SMALLEST: u64 = 1024;
/// How often the cron forgets how full the fixed buffer was, in ms.
const PEAK_RESET_MS: u64 = 5000;
/// What a block takes beside its bytes: `clientReplyBlock` and its `listNode`.
const BLOCK_HEADER: u64 = 16;
const LIST_NODE: u64 = 24;

/// A block of the reply list.
#[derive(Clone, Copy, Debug)]
struct Block {
    size: u64,
    used: u64,
}

/// How the bytes lie in memory that a client is to be told.
#[derive(Clone, Debug)]
pub(super) struct ReplyBuffer {
    /// How much the fixed buffer holds. In Redis: `buf_usable_size`.
    pub(super) usable: u64,
    /// How full it was of late.
    pub(super) peak: u64,
    peak_reset_ms: u64,
    /// How full it is. In Redis: `bufpos`.
    pub(super) filled: u64,
    /// How much was written of the fixed buffer, or of the first block. In Redis: `sentlen`.
    written: u64,
    blocks: VecDeque<Block>,
}

impl ReplyBuffer {
    fn new(now: Time) -> ReplyBuffer {
        // Redis sets a time in ms to one in seconds.
        let peak_reset_ms = now.unix_s();
        let blocks = VecDeque::new();
        ReplyBuffer { usable: CHUNK, peak: CHUNK, peak_reset_ms, filled: 0, written: 0, blocks }
    }
    /// Whether there is nothing in it.
    pub(super) fn is_empty(&self) -> bool {
        self.filled == 0 && self.blocks.is_empty()
    }
    /// How many blocks there are: `oll`.
    pub(super) fn list_len(&self) -> usize {
        self.blocks.len()
    }
    /// What counts against the limit: `omem`.
    pub(super) fn memory(&self) -> u64 {
        self.blocks.iter().map(|block| block.size + BLOCK_HEADER + LIST_NODE).sum()
    }
    /// How many bytes are to be written.
    fn len(&self) -> u64 {
        self.filled + self.blocks.iter().map(|block| block.used).sum::<u64>() - self.written
    }
    /// Adds an answer; whether that took a new block.
    pub(super) fn add(&mut self, reply: &Reply, protocol: Protocol) -> bool {
        let before = self.blocks.len();
        reply.pieces(protocol, &mut |piece| match piece {
            RespChunk::Small(bytes) => self.add_small(bytes as u64),
            RespChunk::Whole(bytes) => self.add_piece(bytes as u64),
        });
        before < self.blocks.len()
    }
    fn add_small(&mut self, mut bytes: u64) {
        // Many small pieces in a row: none is larger than a block.
        while 0 < bytes {
            let part = bytes.min(CHUNK);
            self.add_piece(part);
            bytes -= part;
        }
    }
    /// Adds what is added at once: what does not fit is in one block.
    fn add_piece(&mut self, mut bytes: u64) {
        let room = match self.blocks.back() {
            None => self.usable - self.filled,
            Some(tail) => tail.size - tail.used,
        };
        let part = bytes.min(room);
        match self.blocks.back_mut() {
            None => {
                self.filled += part;
                self.peak = self.peak.max(self.filled);
            }
            Some(tail) => tail.used += part,
        }
        bytes -= part;
        if bytes != 0 {
            let size = size_class(bytes.max(CHUNK) + BLOCK_HEADER) - BLOCK_HEADER;
            self.blocks.push_back(Block { size, used: bytes });
        }
    }
    /// The kernel took so much of it.
    fn take(&mut self, bytes: u64) {
        self.written += bytes;
        if self.filled != 0 {
            if self.written < self.filled {
                return;
            }
            self.written -= self.filled;
            self.filled = 0;
        }
        while let Some(first) = self.blocks.front().copied()
            && first.used <= self.written
        {
            self.written -= first.used;
            self.blocks.pop_front();
        }
    }
    /// Looked at by the cron: an idle client needs little.
    /// Returns how the new size compares with the old.
    pub(super) fn resize(&mut self, now: Time) -> std::cmp::Ordering {
        let (less, more) = (self.usable / 2, self.usable * 2);
        let wanted = match self.peak {
            peak if SMALLEST <= less && peak < less => Some(SMALLEST.max(peak + 1)),
            peak if more < CHUNK * 2 && peak == self.usable => Some(CHUNK.min(more)),
            _ => None,
        };
        if PEAK_RESET_MS <= now.unix_ms().saturating_sub(self.peak_reset_ms) {
            self.peak = self.filled;
            self.peak_reset_ms = now.unix_ms();
        }
        let before = self.usable;
        self.usable = wanted.map_or(before, size_class);
        self.usable.cmp(&before)
    }
}

/// What one client still has to be told.
#[derive(Clone, Debug)]
pub(super) struct ClientOutput {
    /// How it lies in memory.
    pub(super) buffer: ReplyBuffer,
    /// What the kernel did not take, in order.
    pub(super) waiting: VecDeque<ClientData>,
    /// The buffer as it was when last written to the kernel, kept in case the kernel does not accept all of it.
    last_written: Option<Box<ReplyBuffer>>,
    /// Whether a reply was sent in this event loop iteration.
    pub(super) wrote_this_round: bool,
    /// When the output first reached the soft limit, if it still does.
    soft_since: Option<Time>,
    /// Whether the client is over its limit and will be closed. In Redis: `CLIENT_CLOSE_ASAP`.
    pub(super) close_asap: bool,
}

impl ClientOutput {
    pub(super) fn new(now: Time) -> ClientOutput {
        ClientOutput {
            buffer: ReplyBuffer::new(now),
            waiting: VecDeque::new(),
            last_written: None,
            wrote_this_round: false,
            soft_since: None,
            close_asap: false,
        }
    }
    /// Whether the kernel has not taken all.
    pub(super) fn waits(&self) -> bool {
        !self.waiting.is_empty()
    }
    /// Whether it is too much, if that has lasted. In Redis: `checkClientOutputBufferLimits`.
    pub(super) fn is_over(
        &mut self,
        bytes: u64,
        limit: OutputLimit,
        least_hard: u64,
        now: Time,
    ) -> bool {
        let OutputLimit { hard, soft, seconds } = limit;
        let lasts = if soft != 0 && soft <= bytes {
            let since = *self.soft_since.get_or_insert(now);
            seconds < now.unix_s().saturating_sub(since.unix_s())
        } else {
            self.soft_since = None;
            false
        };
        lasts || hard != 0 && hard.max(least_hard) <= bytes
    }

    /// Empties the buffer, since its contents are being written to the kernel.
    pub(super) fn flush(&mut self) {
        self.wrote_this_round = false;
        if self.waits() || self.buffer.is_empty() {
            return;
        }
        let ReplyBuffer { usable, peak, peak_reset_ms, .. } = self.buffer;
        let blocks = VecDeque::new();
        let empty = ReplyBuffer { usable, peak, peak_reset_ms, filled: 0, written: 0, blocks };
        let given = std::mem::replace(&mut self.buffer, empty);
        match &mut self.last_written {
            Some(before) => **before = given,
            None => self.last_written = Some(Box::new(given)),
        }
    }
    /// So many bytes came back.
    pub(super) fn keep(&mut self, unsent: Vec<ClientData>, bytes: u64) {
        // What a replica is sent is in no buffer of its own.
        let answers = unsent.iter().any(|data| matches!(data, ClientData::Reply { .. }));
        if answers && let Some(given) = self.last_written.take() {
            self.buffer = *given;
            let taken = self.buffer.len().saturating_sub(bytes);
            self.buffer.take(taken);
        }
        self.waiting.extend(unsent);
    }
}

#[cfg(test)]
mod tests {
    use super::{ReplyBuffer, Time};
    use crate::words::Reply;
    use crate::words::resp::Protocol;

    fn check(replies: &[usize], omem: u64) {
        let mut buffer = ReplyBuffer::new(Time::default());
        for &len in replies {
            buffer.add(&Reply::Bulk(vec![b'x'; len].into()), Protocol::Resp2);
        }
        assert_eq!(buffer.memory(), omem);
    }

    /// `omem` as CLIENT LIST of a 7.0.15 with jemalloc showed it.
    #[test]
    fn blocks_are_as_large_as_those_of_a_real_server() {
        check(&[100], 0);
        check(&[16_384], 20_504);
    }
}
