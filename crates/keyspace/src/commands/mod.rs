//! The commands that need only the keyspace. Each file has the command table entries and handlers of one family.

pub mod bitfield;
pub mod bits;
pub mod geo;
pub mod geo_search;
pub mod hashes;
pub mod hyperloglog;
pub mod keys;
pub mod lists;
pub mod mpop;
pub mod restore;
pub mod sampling;
pub mod sets;
pub mod sort;
pub mod streams;
pub mod strings;
pub mod versions;
pub mod zset_algebra;
pub mod zset_range;
pub mod zsets;

use super::{Score, number};
use bytes::Bytes;
use slotlab_common::primitives::Reply;

/// Formats a score as a reply.
fn score_reply(score: Score) -> Reply {
    Reply::Double(Bytes::from(number::format_float(score.get())))
}
