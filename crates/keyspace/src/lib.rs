//! Data: keys and their values, and the commands that see nothing else.
//!
//! A command here gets a [`Db`] and its words, and answers. What else comes of it (what is propagated, who is
//! told, what its client waits for) it leaves there as a value, for whoever runs it.
//!
//! In Redis: db.c, object.c, the t_*.c files (7.0.15). Absent: the server. Nothing here knows a connection, a
//! replica or the owner of a slot.

pub mod arguments;
pub mod commands;
pub mod db;
mod digest;
pub mod dump;
mod error;
pub mod geohash;
mod hll;
#[doc(hidden)]
pub mod internal;
mod key_places;
#[doc(hidden)]
mod key_tracking;
mod keyspace;
pub mod memory;
pub mod number;
pub mod row;
#[doc(hidden)]
mod slot_table;
pub mod stream;
pub mod value;
pub mod wait;
mod zset;

use slotlab_common::{shapes, words};

pub use db::Db;
pub use digest::Digest;
#[doc(hidden)]
pub use error::Answer;
#[doc(hidden)]
pub use error::Refused;
pub use error::{CommandError, CommandResult};
#[doc(hidden)]
pub use hll::NoHll;
pub use hll::{Hll, HllParseError, REGISTERS, estimate};
pub use key_places::KeyPlaces;
pub use keyspace::{KeyEntry, Keyspace};
pub use stream::{Stream, StreamId};
pub use value::{Hash, List, Set, StringForm, Text, Typed, Value};
pub use words::glob::matches;
pub use zset::{Score, Zset};
