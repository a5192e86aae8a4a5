//! The send buffer of a bus link: the messages that its kernel has not accepted yet, and the memory that Redis would
//! allocate for them.
//!
//! `send-buffer-used` is the size of the waiting data. `send-buffer-allocated` is the capacity of Redis's buffer
//! string: it doubles when it grows, is rounded up to the allocator's size class, and is trimmed by a cron tick that
//! finds four times as much free as used.
//!
//! Invariant: `used` is the size of the packets in `queue`, less the part of the first that the kernel has accepted.
//!
//! In Redis: `clusterLink` (cluster.h), `clusterSendMessage`, `clusterWriteHandler`, `resizeClusterLinkBuffer`;
//! `sdsMakeRoomFor` (sds.c), jemalloc's size classes.

use slotlab_common::model::Message;
use slotlab_keyspace::memory::size_class;
use std::collections::VecDeque;
use triomphe::Arc;

/// Beyond this size a string grows by this much instead of doubling. In Redis: `SDS_MAX_PREALLOC`.
const MAX_PREALLOC: u64 = 1024 * 1024;
/// The capacity of an empty string, since the allocator's smallest size is eight bytes.
pub(super) const EMPTY: u64 = 4;
/// A cron tick trims the buffer if its free space exceeds this multiple of the used space.
const TRIM_FACTOR: u64 = 4;

/// The messages that a link still has to send.
#[derive(Clone, Debug)]
pub(super) struct SendBuffer {
    queue: VecDeque<Arc<Message>>,
    size: BufferSize,
}

/// A buffer's used and allocated sizes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct BufferSize {
    /// `send-buffer-used`, in bytes.
    pub(super) used: u64,
    /// `send-buffer-allocated`, in bytes.
    pub(super) allocated: u64,
}

impl BufferSize {
    pub(super) const fn new(allocated: u64) -> BufferSize {
        BufferSize { used: 0, allocated }
    }
    /// Accounts for `bytes` of new data, growing the allocation if necessary.
    pub(super) fn add(&mut self, bytes: u64) {
        let needed = self.used + bytes;
        if self.allocated < needed {
            self.allocated = grown_capacity(needed);
        }
        self.used = needed;
    }
    /// Shrinks the allocation to the used size if most of it is free.
    pub(super) fn trim(&mut self) {
        if self.used < (self.allocated - self.used) / TRIM_FACTOR {
            self.allocated = self.used;
        }
    }
}

impl SendBuffer {
    pub(super) fn new(size: BufferSize) -> SendBuffer {
        SendBuffer { queue: VecDeque::new(), size }
    }
    pub(super) const fn size(&self) -> BufferSize {
        self.size
    }
    /// Whether the kernel has all that was sent.
    pub(super) fn is_empty(&self) -> bool {
        self.queue.is_empty()
    }
    /// Queues a message behind the others.
    pub(super) fn push(&mut self, message: Arc<Message>) {
        self.size.add(message.wire_len() as u64);
        self.queue.push_back(message);
    }
    /// A buffer of messages that the kernel did not accept, except for `written` bytes of the first.
    pub(super) fn from_unsent(
        unsent: Vec<Arc<Message>>,
        written: u64,
        allocated: u64,
    ) -> SendBuffer {
        let bytes: u64 = unsent.iter().map(|message| message.wire_len() as u64).sum();
        SendBuffer { queue: unsent.into(), size: BufferSize { used: bytes - written, allocated } }
    }
    /// Takes all queued messages to write them. Those that the kernel does not accept are returned later.
    pub(super) fn take(&mut self) -> VecDeque<Arc<Message>> {
        self.size.used = 0;
        std::mem::take(&mut self.queue)
    }
    pub(super) fn trim(&mut self) {
        self.size.trim();
    }
}

/// The capacity to which a string grows when it must hold `needed` bytes.
fn grown_capacity(needed: u64) -> u64 {
    let wanted = if needed < MAX_PREALLOC { needed * 2 } else { needed + MAX_PREALLOC };
    // The SDS header stores the length, so a longer string has a larger header.
    let (header, longest) = match wanted {
        0x0..0x100 => (3, 0xff),
        0x100..0x1_0000 => (5, 0xffff),
        0x1_0000..0x1_0000_0000 => (9, 0xffff_ffff),
        _ => (17, u64::MAX),
    };
    (size_class(header + wanted + 1) - header - 1).min(longest)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Both numbers as CLUSTER LINKS of a 7.0.15 with jemalloc showed them.
    #[track_caller]
    fn check(needed: u64, allocated: u64) {
        let mut room = BufferSize::new(0);
        room.add(needed);
        assert_eq!(room.allocated, allocated);
    }

    #[test]
    fn a_buffer_grows_as_the_real_one_did() {
        check(2_360, 5_114);
        check(6_271, 14_330);
        check(133_343, 327_670);
        check(400_029, 917_494);
        check(933_401, 2_097_142);
        check(2_133_488, 3_670_006);
        check(3_733_604, 5_242_870);
        check(12_002_271, 14_680_054);
    }

    #[test]
    fn a_tick_frees_what_is_four_times_as_much_as_is_used() {
        let mut room = BufferSize { used: 0, allocated: 3 };
        room.trim();
        assert_eq!(room.allocated, 3);
        room.allocated = EMPTY;
        room.trim();
        assert_eq!(room.allocated, 0);
        room = BufferSize { used: 1_078_632, allocated: 3_670_006 };
        room.trim();
        assert_eq!(room.allocated, 3_670_006);
    }
}
