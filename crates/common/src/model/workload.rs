//! Parameters of the simulated clients that generate writes.
//!
//! A [`Load`] makes a fixed number of writes; an [`Application`] writes until it is closed.

use crate::primitives::{Millis, Seed};
use serde::{Deserialize, Serialize};

/// A fixed number of pushes to lists, for [`StartLoad`](super::action::Action::StartLoad).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Load {
    /// The number of values to push.
    pub writes: u32,
    /// The number of lists. Each write picks one at random.
    pub keys: u32,
    /// The pause after each write.
    #[serde(rename = "every")]
    pub interval: Millis,
    /// The seed for picking lists.
    pub seed: Seed,
}

/// A continuous writer with Slotlab's own client, for
/// [`ApplicationSpec::built_in`](super::application::ApplicationSpec::built_in).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Application {
    /// The pause after each write.
    #[serde(rename = "every")]
    pub interval: Millis,
    /// The number of lists, which are written in turn.
    pub keys: u32,
    /// The timeout for connecting, and for each reply.
    #[serde(rename = "patience")]
    pub timeout: Millis,
    /// The seed that picks the first list.
    pub seed: Seed,
}

impl Default for Application {
    /// Writes to 12 lists, with a pause of 250 ms and a timeout of 500 ms.
    fn default() -> Application {
        Application { interval: Millis(250), keys: 12, timeout: Millis(500), seed: Seed(1) }
    }
}
