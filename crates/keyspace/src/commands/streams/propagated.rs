//! Builds the commands that propagate consumer group changes to replicas and the append-only file.
//!
//! The effect of reading and claiming depends on the current time, so each entry is propagated as an idempotent
//! `XCLAIM`. In Redis: `streamPropagateXCLAIM`, `streamPropagateGroupID`, `streamPropagateConsumerCreation`.

use crate::arguments::number_word;
use crate::stream::{ConsumerGroup, PendingEntry};
use bytes::Bytes;
use slotlab_common::primitives::Argv;

/// The `XCLAIM` that assigns a pending entry to its consumer.
pub(super) fn claim(
    key: &Bytes,
    name: &Bytes,
    group: &ConsumerGroup,
    id: Bytes,
    entry: &PendingEntry,
) -> Argv {
    Argv::new([
        Bytes::from_static(b"XCLAIM"),
        key.clone(),
        name.clone(),
        entry.consumer.clone(),
        Bytes::from_static(b"0"),
        id,
        Bytes::from_static(b"TIME"),
        number_word(entry.delivered_ms),
        Bytes::from_static(b"RETRYCOUNT"),
        number_word(entry.deliveries),
        Bytes::from_static(b"FORCE"),
        Bytes::from_static(b"JUSTID"),
        Bytes::from_static(b"LASTID"),
        number_word(group.last),
    ])
}

/// The `XGROUP SETID` that sets the group's last delivered ID and read count.
pub(super) fn set_id(key: &Bytes, name: &Bytes, group: &ConsumerGroup) -> Argv {
    const UNKNOWN: i64 = -1;
    Argv::new([
        Bytes::from_static(b"XGROUP"),
        Bytes::from_static(b"SETID"),
        key.clone(),
        name.clone(),
        number_word(group.last),
        Bytes::from_static(b"ENTRIESREAD"),
        number_word(group.entries_read.unwrap_or(UNKNOWN)),
    ])
}

/// The `XGROUP CREATECONSUMER` that adds a consumer.
pub(super) fn create_consumer(key: &Bytes, group: &Bytes, consumer: &Bytes) -> Argv {
    Argv::new([
        Bytes::from_static(b"XGROUP"),
        Bytes::from_static(b"CREATECONSUMER"),
        key.clone(),
        group.clone(),
        consumer.clone(),
    ])
}
