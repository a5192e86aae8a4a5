//! Value types: time, seeds, hash slots, addresses, commands and replies.
//!
//! Start with [`Time`], [`Millis`] and [`Seed`], which every simulation needs.
//!
//! | Types | Purpose |
//! |---|---|
//! | [`Time`], [`Millis`] | An instant and a duration of simulated time |
//! | [`Seed`], [`Rng`] | Reproducible random numbers |
//! | [`Slot`], [`SlotSet`] | Hash slots; [`Slot::of`] hashes a key |
//! | [`Argv`], [`Reply`] | A Redis command and its reply |
//! | [`NodeId`], [`ReplId`] | Node IDs and replication IDs |
//! | [`Host`], [`HostPort`] | The addresses that nodes announce |

pub mod argv;
pub mod duration;
pub mod glob;
pub mod host;
pub mod id;
mod json;
pub mod order;
pub mod quote;
pub mod request;
pub mod resp;
pub mod rng;
pub mod slot;
pub mod summary;
pub mod time;
pub mod token;
pub mod write_id;

pub use argv::Argv;
pub use host::{Host, HostPort};
pub use id::{NodeId, ReplId};
pub use json::from_json;
pub use resp::Reply;
pub use rng::{Rng, Seed};
pub use slot::{Slot, SlotSet};
pub use time::{Millis, Time};
