//! Errors from loading or replaying a recorded run.
//!
//! `script::recording_error` formats a [`RecordingError`] as a message and a suggested fix.

use super::refusal::Refusal;
use serde::{Deserialize, Serialize};

/// Why a recorded run cannot be loaded or replayed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum RecordingError {
    /// The input is neither a link to a run nor a recording file.
    NotARun,
    /// Characters of the link are missing or were changed.
    Damaged,
    /// A newer version of Slotlab made the recording.
    #[serde(rename = "OtherForm")]
    NewerVersion {
        /// The unknown format version, or the unknown built-in lab as `name@revision`.
        #[serde(rename = "form")]
        version: String,
    },
    /// The recording is too large.
    TooLarge {
        /// The limit, in bytes of JSON.
        #[serde(rename = "most")]
        max: usize,
    },
    /// The JSON is not a recording. Holds the parser's error message.
    NotARecording(String),
    /// No container runs `redis-server`.
    NoServers,
    /// The recording has too many containers.
    TooManyContainers {
        /// The number of containers.
        count: usize,
        /// The limit.
        #[serde(rename = "most")]
        max: usize,
    },
    /// The recording has too many actions.
    TooManyActions {
        /// The limit.
        #[serde(rename = "most")]
        max: usize,
    },
    /// The recording covers too much simulated time.
    TooLong {
        /// The limit, in days.
        days: u64,
    },
    /// The recording has an invalid value. Holds the name of the field.
    #[serde(rename = "Impossible")]
    InvalidValue(String),
    /// An action is timed before the previous action, or after the end of the run.
    OutOfOrder {
        /// The action's position, from 1.
        nth: usize,
    },
    /// An action cannot be applied.
    Refused {
        /// The action's position, from 1.
        nth: usize,
        /// The name of the container that the action targets.
        #[serde(rename = "who")]
        container: String,
        /// The reason.
        refusal: Refusal,
    },
    /// Replaying would exceed the memory limit.
    #[serde(rename = "TooMuch")]
    MemoryLimit,
}
