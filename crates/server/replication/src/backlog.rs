//! The replication backlog: the most recent part of the stream, kept so that a replica can resynchronize partially
//! after a disconnection.
//!
//! Commands are stored in pages that copies of a node share. Redis instead stores bytes in blocks, and frees the oldest
//! block when no replica needs it and the rest still holds the configured size. The boundaries of those blocks are
//! tracked alongside the commands, so that trimming and memory use match. Offsets count bytes from 1, as in Redis.
//!
//! Invariants: `first` is the offset of the first byte kept, `end` of the last one produced; a
//! command is never split, but may lie across two blocks. In Redis: `replBacklog`, `replBufBlock`,
//! `feedReplicationBuffer`, `incrementalTrimReplicationBacklog`.

use slotlab_common::primitives::Argv;
use slotlab_keyspace::memory::size_class;
use std::collections::VecDeque;
use std::sync::Arc;

/// The size at which a new page begins, and the minimum size of a block, in bytes. In Redis: `PROTO_REPLY_CHUNK_BYTES`.
const CHUNK: u64 = 16 * 1024;
/// The size of the `replBufBlock` header. With `LIST_NODE` it is the memory overhead of a block.
const BLOCK_HEADER: u64 = 40;
const LIST_NODE: u64 = 24;

/// The last part of a replication stream.
#[derive(Clone, Debug)]
pub struct Backlog {
    pages: VecDeque<Arc<Page>>,
    blocks: VecDeque<Block>,
    first: u64,
    end: u64,
}

#[derive(Clone, Debug, Default)]
struct Page {
    bytes: u64,
    commands: Vec<Entry>,
}

/// The range of the stream that one of Redis's buffer blocks would hold.
#[derive(Clone, Copy, Debug)]
struct Block {
    /// The offset of its first byte.
    first: u64,
    size: u64,
}

#[derive(Clone, Debug)]
struct Entry {
    /// Offset of its last byte.
    end: u64,
    command: Argv,
}

impl Backlog {
    /// An empty backlog of a stream that is at `offset`.
    pub fn begin(offset: u64) -> Backlog {
        Backlog { pages: VecDeque::new(), blocks: VecDeque::new(), first: offset + 1, end: offset }
    }
    /// The offset of the first byte it holds (or will hold).
    pub fn first(&self) -> u64 {
        self.first
    }
    /// How many bytes it holds.
    pub fn len(&self) -> u64 {
        self.end + 1 - self.first
    }
    /// Whether nothing is in it yet.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Appends a command and returns whether that allocated a new block. `size` is `repl-backlog-size`.
    pub fn append(&mut self, command: Argv, size: u64) -> bool {
        let before = self.blocks.len();
        self.allocate_blocks(&command, size);
        let bytes = command.encoded_len();
        if self.pages.back().is_none_or(|page| CHUNK <= page.bytes) {
            self.pages.push_back(Arc::default());
        }
        self.end += bytes;
        let entry = Entry { end: self.end, command };
        let page = Arc::make_mut(self.pages.back_mut().expect("a page was just made"));
        page.bytes += bytes;
        page.commands.push(entry);
        before < self.blocks.len()
    }

    /// Allocates blocks for a command piece by piece, as Redis copies its header and arguments separately.
    fn allocate_blocks(&mut self, command: &Argv, backlog_size: u64) {
        let mut at = self.end + 1;
        let mut add_piece = |bytes: u64| {
            at += bytes;
            self.allocate_piece(at, bytes, backlog_size);
        };
        let arg_lens = command.iter().map(|word| word.len() as u64);
        let args_bytes: u64 = arg_lens.clone().map(bulk_len).sum();
        add_piece(command.encoded_len() - args_bytes);
        for len in arg_lens {
            add_piece(bulk_len(len) - len - 2);
            add_piece(len);
            add_piece(2);
        }
    }

    /// Allocates blocks until they cover a piece of `bytes` bytes that ends just before offset `end`.
    fn allocate_piece(&mut self, end: u64, bytes: u64, size: u64) {
        loop {
            let next_offset =
                self.blocks.back().map_or(end - bytes, |block| block.first + block.size);
            if end <= next_offset {
                return;
            }
            let missing_bytes = end - next_offset;
            let wanted = missing_bytes.max(CHUNK).min((size / 16).max(CHUNK));
            let size = size_class(wanted + BLOCK_HEADER) - BLOCK_HEADER;
            self.blocks.push_back(Block { first: next_offset, size });
        }
    }

    /// Drops the oldest blocks while more than `size` bytes remain, but keeps every byte from offset `needed` on.
    pub fn trim(&mut self, size: u64, needed: u64) {
        while 1 < self.blocks.len() {
            let next = self.blocks[1].first;
            if self.end + 1 - next <= size || needed < next {
                break;
            }
            self.first = next;
            self.blocks.pop_front();
        }
        while self.pages.front().is_some_and(|page| page.end() < self.first) {
            self.pages.pop_front();
        }
    }

    /// The number and memory size of the blocks held by a replica that has been sent the stream up to `offset`. It
    /// holds the last block even when it is up to date.
    pub(super) fn held_from(&self, offset: u64) -> (u64, u64) {
        let Some(last) = self.blocks.back() else { return (0, 0) };
        // A replica releases a fully sent block only once the next block exists.
        let at = self.blocks.partition_point(|block| block.first + block.size <= offset + 1);
        let at = at.min(self.blocks.len() - 1);
        let count = (self.blocks.len() - at) as u64;
        let bytes = last.first + last.size - self.blocks[at].first;
        (count, bytes + count * (BLOCK_HEADER + LIST_NODE))
    }

    /// Whether a replica that wants the stream from the byte `wanted` finds it here.
    pub fn contains_offset(&self, wanted: u64) -> bool {
        (self.first..=self.end + 1).contains(&wanted)
    }

    /// The commands that end after `offset`, in order.
    pub fn after(&self, offset: u64) -> impl Iterator<Item = &Argv> {
        let skip = self.pages.partition_point(|page| page.end() <= offset);
        let entries = self.pages.iter().skip(skip).flat_map(|page| &page.commands);
        entries.skip_while(move |entry| entry.end <= offset).map(|entry| &entry.command)
    }
}

impl Page {
    fn end(&self) -> u64 {
        self.commands.last().map_or(0, |entry| entry.end)
    }
}

/// The RESP size of a bulk string of `len` bytes, including its `$<len>` header and both CRLFs.
fn bulk_len(len: u64) -> u64 {
    let digits = len.checked_ilog10().map_or(1, |log| u64::from(log) + 1);
    1 + digits + 2 + len + 2
}
