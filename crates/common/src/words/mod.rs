//! Words: the quantities and names that everything else is said in.
//!
//! Absent: any knowledge of nodes, networks or the page.

pub mod argv;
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
#[doc(hidden)]
pub mod write_id;

pub use argv::Argv;
pub use host::{Host, HostPort};
pub use id::{NodeId, ReplId};
pub use json::from_json;
pub use resp::Reply;
pub use rng::{Rng, Seed};
pub use slot::{Slot, SlotSet};
pub use time::{Millis, Time};
