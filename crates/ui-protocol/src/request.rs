//! Parses the requests that an article sends to the embedded page: the JSON in a `Request::Article`.
//!
//! Parsing never panics. `slotlab::api` carries out the requests and answers them.

use crate::primitives::from_json;
use serde::Deserialize;

/// The maximum size of a request, in bytes.
const MAX_REQUEST_BYTES: usize = 64 * 1024;

/// A request from the embedding article.
#[derive(Clone, PartialEq, Debug, Deserialize)]
pub struct ApiRequest {
    /// The ID that the article chose, which the response repeats.
    pub id: u64,
    /// The operation to carry out.
    #[serde(flatten)]
    pub order: ApiCommand,
}

/// An operation that an article can request.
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
    /// Pause time.
    Pause,
    /// Undo the last action.
    Undo,
    /// Return the state of the cluster.
    State,
    /// Return a link to the current moment.
    Share,
    /// Begin the exercise in the frame's address once it has loaded.
    Begin {
        /// The student's name. If it is empty, the student is asked for it.
        name: String,
    },
    /// As [`ApiCommand::Begin`], for a page that stores the hand-in of each `save` event.
    Resume {
        /// The student's name, unless the hand-in has one.
        name: String,
        /// The hand-in to continue from; empty on the first visit.
        #[serde(default, rename = "handIn")]
        hand_in: String,
    },
}

impl ApiRequest {
    /// Parses a request from its JSON.
    ///
    /// # Errors
    /// The request's ID, or 0 if that cannot be read either, and the error message.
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
