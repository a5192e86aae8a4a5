//! What an article asks of the page in its frame: the JSON in a [`Down::Asked`](crate::Down::Asked).
//!
//! Invariant: reading is total. Absent: doing it, and the answer (`slotlab::api`).

use crate::words::from_json;
use serde::Deserialize;

/// The maximum size of a request, in bytes.
const MAX_REQUEST_BYTES: usize = 64 * 1024;

/// What an article asks.
#[derive(Clone, PartialEq, Debug, Deserialize)]
pub struct ApiRequest {
    /// The article's number for it; the answer bears it.
    pub id: u64,
    /// What to do.
    #[serde(flatten)]
    pub order: ApiCommand,
}

/// What to do.
#[derive(Clone, PartialEq, Debug, Deserialize)]
#[serde(tag = "do", rename_all = "lowercase")]
pub enum ApiCommand {
    /// Type a line into the console, and return its result.
    Run {
        /// `set score 42`, `docker kill redis-master-1`
        line: String,
    },
    /// Do something to nodes or the network, in the words of `SLOTLAB HELP`.
    Act {
        /// `kill 7001`, `partition 7001 7004`
        what: String,
    },
    /// Go to a moment and stay there.
    Seek {
        /// Seconds since the run's beginning.
        to: f64,
    },
    /// Let time pass.
    Play,
    /// Stop it.
    Pause,
    /// Take back what was done last.
    Undo,
    /// Say how the cluster is.
    State,
    /// Say the address under which anybody sees this moment.
    Share,
    /// Begin the exercise in the frame's address, once it is here.
    Begin {
        /// As the student with this name; without one they are asked.
        name: String,
    },
    /// As [`ApiOrder::Begin`], for a page that stores the hand-in of each `save` event.
    Resume {
        /// The student's name, unless the hand-in has one.
        name: String,
        /// The hand-in to go on from; empty on the first visit.
        #[serde(default, rename = "handIn")]
        hand_in: String,
    },
}

#[doc(hidden)]
pub use self::ApiCommand as ApiOrder;

impl ApiRequest {
    /// Reads what an article said.
    ///
    /// # Errors
    /// Its number, or 0 if even that cannot be read, and what is wrong with the rest.
    pub fn read(text: &str) -> Result<ApiRequest, (u64, String)> {
        let request = if text.len() <= MAX_REQUEST_BYTES {
            from_json(text).map_err(|error| error.to_string())
        } else {
            Err(format!("a request has at most {MAX_REQUEST_BYTES} bytes"))
        };
        request.map_err(|error| (id_of(text), error))
    }
}

fn id_of(text: &str) -> u64 {
    let value = from_json::<serde_json::Value>(text).ok();
    value.and_then(|value| value.get("id")?.as_u64()).unwrap_or_default()
}
