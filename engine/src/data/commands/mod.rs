//! The commands that see nothing but data: a file for each family, with its rows and their handlers.

pub(crate) mod bitfield;
pub(crate) mod bits;
pub(crate) mod geo;
pub(crate) mod geo_search;
pub(crate) mod hashes;
pub(crate) mod hyperloglog;
pub(crate) mod keys;
pub(crate) mod lists;
pub(crate) mod mpop;
pub(crate) mod picks;
pub(crate) mod restore;
pub(crate) mod sets;
pub(crate) mod sort;
pub(crate) mod streams;
pub(crate) mod strings;
pub(crate) mod zset_algebra;
pub(crate) mod zset_range;
pub(crate) mod zsets;

use super::{Score, number};
use crate::words::Reply;
use bytes::Bytes;

/// A score, as answers have it.
fn shown(score: Score) -> Reply {
    Reply::Double(Bytes::from(number::show_float(score.get())))
}
