//! A client's reply buffers, and the limits on their size.
//!
//! Replies are written to the kernel at the end of each event loop iteration, and it nearly always accepts them. The
//! rest waits here until the connection is writable again. Redis stores replies in a fixed buffer and, once that is
//! full, in a list of blocks. The blocks count against `client-output-buffer-limit`, which is checked whenever one is
//! added, so one large reply can close even a client that is reading.
//!
//! Invariants: while a client has waiting output, new replies queue behind it; a client over its limit gets no more
//! replies, and is closed before the process sleeps.
//!
//! In Redis: `_addReplyToBufferOrList`, `writeToClient`, `checkClientOutputBufferLimits`,
//! `closeClientOnOutputBufferLimitReached`, `freeClientsInAsyncFreeQueue` (networking.c),
//! `clientsCronResizeOutputBuffer` (server.c). Not simulated: the limit of 64 KB per write event; deferred lengths,
//! which start a block of their own.

use slotlab_common::model::config::OutputLimit;
use slotlab_common::model::stream::ClientData;
use slotlab_common::primitives::resp::{Protocol, RespChunk};
use slotlab_common::primitives::{Reply, Time};
use slotlab_keyspace::memory::size_class;
use std::collections::VecDeque;

/// The size of a new client's fixed buffer, and the minimum size of a block. In Redis: `PROTO_REPLY_CHUNK_BYTES`.
const CHUNK: u64 = 16 * 1024;
/// The minimum size of the fixed buffer. In Redis: `PROTO_REPLY_MIN_BYTES`.
const MIN_BUFFER_BYTES: u64 = 1024;
/// How often the cron resets the fixed buffer's peak usage, in ms.
const PEAK_RESET_MS: u64 = 5000;
/// The overhead of a block in bytes: `clientReplyBlock` and its `listNode`.
const BLOCK_HEADER: u64 = 16;
const LIST_NODE: u64 = 24;

/// A block of the reply list.
#[derive(Clone, Copy, Debug)]
struct Block {
    size: u64,
    used: u64,
}

/// The memory layout of a client's pending replies. It stores only sizes, not the bytes.
#[derive(Clone, Debug)]
pub(super) struct ReplyBuffer {
    /// The capacity of the fixed buffer. In Redis: `buf_usable_size`.
    pub(super) usable: u64,
    /// The recent peak usage of the fixed buffer.
    pub(super) peak: u64,
    peak_reset_ms: u64,
    /// The bytes in the fixed buffer. In Redis: `bufpos`.
    pub(super) filled: u64,
    /// How much was written of the fixed buffer, or of the first block. In Redis: `sentlen`.
    written: u64,
    blocks: VecDeque<Block>,
}

impl ReplyBuffer {
    fn new(now: Time) -> ReplyBuffer {
        // Redis initializes this millisecond timestamp with a value in seconds.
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
    /// The memory that counts against the output buffer limit: `omem`.
    pub(super) fn memory(&self) -> u64 {
        self.blocks.iter().map(|block| block.size + BLOCK_HEADER + LIST_NODE).sum()
    }
    /// How many bytes are to be written.
    fn len(&self) -> u64 {
        self.filled + self.blocks.iter().map(|block| block.used).sum::<u64>() - self.written
    }
    /// Adds a reply. Returns whether that allocated a new block.
    pub(super) fn add(&mut self, reply: &Reply, protocol: Protocol) -> bool {
        let before = self.blocks.len();
        reply.pieces(protocol, &mut |piece| match piece {
            RespChunk::Small(bytes) => self.add_small(bytes as u64),
            RespChunk::BulkBody(bytes) => self.add_piece(bytes as u64),
        });
        before < self.blocks.len()
    }
    fn add_small(&mut self, mut bytes: u64) {
        // These are many small appends, so none allocates a block larger than the minimum.
        while 0 < bytes {
            let part = bytes.min(CHUNK);
            self.add_piece(part);
            bytes -= part;
        }
    }
    /// Appends `bytes` in one piece. Whatever does not fit goes into a single new block.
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
    /// Removes `bytes` that the kernel has accepted.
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
    /// Shrinks or grows the fixed buffer to match its recent peak, on a cron tick. Returns how the new size compares
    /// with the old.
    pub(super) fn resize(&mut self, now: Time) -> std::cmp::Ordering {
        let (halved, doubled) = (self.usable / 2, self.usable * 2);
        let wanted = match self.peak {
            peak if MIN_BUFFER_BYTES <= halved && peak < halved => {
                Some(MIN_BUFFER_BYTES.max(peak + 1))
            }
            peak if doubled < CHUNK * 2 && peak == self.usable => Some(CHUNK.min(doubled)),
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

/// A client's pending output.
#[derive(Clone, Debug)]
pub(super) struct ClientOutput {
    /// The memory layout of the pending replies.
    pub(super) buffer: ReplyBuffer,
    /// The data that the kernel did not accept, in order.
    pub(super) unsent: VecDeque<ClientData>,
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
            unsent: VecDeque::new(),
            last_written: None,
            wrote_this_round: false,
            soft_since: None,
            close_asap: false,
        }
    }
    /// Whether output is waiting for the connection to become writable.
    pub(super) fn has_unsent(&self) -> bool {
        !self.unsent.is_empty()
    }
    /// Whether `bytes` reaches the hard limit, or has exceeded the soft limit for too long. In Redis:
    /// `checkClientOutputBufferLimits`.
    pub(super) fn exceeds_limit(
        &mut self,
        bytes: u64,
        limit: OutputLimit,
        min_hard_limit: u64,
        now: Time,
    ) -> bool {
        let OutputLimit { hard, soft, seconds } = limit;
        let is_soft_too_long = if soft != 0 && soft <= bytes {
            let since = *self.soft_since.get_or_insert(now);
            seconds < now.unix_s().saturating_sub(since.unix_s())
        } else {
            self.soft_since = None;
            false
        };
        is_soft_too_long || hard != 0 && hard.max(min_hard_limit) <= bytes
    }

    /// Empties the buffer, since its contents are being written to the kernel.
    pub(super) fn flush(&mut self) {
        self.wrote_this_round = false;
        if self.has_unsent() || self.buffer.is_empty() {
            return;
        }
        let ReplyBuffer { usable, peak, peak_reset_ms, .. } = self.buffer;
        let blocks = VecDeque::new();
        let empty = ReplyBuffer { usable, peak, peak_reset_ms, filled: 0, written: 0, blocks };
        let written_buffer = std::mem::replace(&mut self.buffer, empty);
        match &mut self.last_written {
            Some(before) => **before = written_buffer,
            None => self.last_written = Some(Box::new(written_buffer)),
        }
    }
    /// Takes back the `unsent` data, of which the kernel did not accept `bytes`.
    pub(super) fn requeue_unsent(&mut self, unsent: Vec<ClientData>, bytes: u64) {
        // Replication data has no per-client buffer, so only replies restore it.
        let has_replies = unsent.iter().any(|data| matches!(data, ClientData::Reply { .. }));
        if has_replies && let Some(written_buffer) = self.last_written.take() {
            self.buffer = *written_buffer;
            let accepted_bytes = self.buffer.len().saturating_sub(bytes);
            self.buffer.take(accepted_bytes);
        }
        self.unsent.extend(unsent);
    }
}

#[cfg(test)]
mod tests {
    use super::{ReplyBuffer, Time};
    use slotlab_common::primitives::Reply;
    use slotlab_common::primitives::resp::Protocol;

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
