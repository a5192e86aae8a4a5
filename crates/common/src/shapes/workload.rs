//! What simulated clients are told to write. Absent: how they do it (`workload`).

use crate::words::{Millis, Seed};
use serde::{Deserialize, Serialize};

/// What a workload is to do.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Load {
    /// How many values it pushes.
    pub writes: u32,
    /// To how many lists, in turn at random.
    pub keys: u32,
    /// How long it rests after each.
    pub every: Millis,
    /// Which lists, in which order.
    pub seed: Seed,
}

/// What an application does.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Application {
    /// How long it rests after each write.
    pub every: Millis,
    /// How many lists it writes to.
    pub keys: u32,
    /// How long it waits for a connection, and for an answer.
    pub patience: Millis,
    /// With which list it begins.
    pub seed: Seed,
}

impl Default for Application {
    /// Four writes a second to a dozen lists: each shard gets one before a second is over.
    fn default() -> Application {
        Application { every: Millis(250), keys: 12, patience: Millis(500), seed: Seed(1) }
    }
}
