//! Slots that are taken from the ring and given to a master.

use crate::shapes::spec::ContainerIx;
use serde::{Deserialize, Serialize};

/// What is done with slots.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum SlotsMsg {
    /// Takes those around a slot, or the slot of a key alone.
    Take {
        at: u16,
        key: Option<String>,
        /// Whether a pointer carries them.
        carried: bool,
    },
    /// All slots of their run, or a piece of it.
    All(bool),
    /// They are over this server, or over none.
    Over(Option<ContainerIx>),
    /// They go to the master that they are over; over none they stay.
    Drop,
    /// They stay where they are.
    Leave,
}
