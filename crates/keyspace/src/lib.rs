//! The keyspace, Redis's data types, and the commands that need nothing but the keyspace.
//!
//! A command here takes a [`Db`] and its arguments, and returns a reply. It records its side effects in the `Db` for
//! the caller to carry out: commands to propagate, keyspace notifications, and keys to block on.
//!
//! In Redis: db.c, object.c, the t_*.c files (7.0.15). Nothing here knows about connections, replicas or slot
//! ownership.

pub mod arguments;
pub mod commands;
pub mod db;
mod digest;
pub mod dump;
pub mod error;
pub mod geohash;
mod hll;
mod key_positions;
pub mod key_tracking;
pub mod keyspace;
pub mod memory;
pub mod number;
pub mod row;
pub mod slot_table;
pub mod stream;
pub mod value;
pub mod wait;
mod zset;

pub use db::Db;
pub use digest::Digest;
pub use error::{CommandError, CommandResult};
pub use hll::{Hll, HllParseError, REGISTERS, estimate};
pub use key_positions::KeyPositions;
pub use keyspace::{KeyEntry, Keyspace};
pub use stream::{Stream, StreamId};
pub use value::{Hash, List, Set, StringForm, Text, Typed, Value};
pub use zset::{Score, Zset};
