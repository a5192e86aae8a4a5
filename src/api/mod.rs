//! How an article talks with the page in its frame.
//!
//! The article's script (`embed/embed.js`) and the page hold the two ends of a channel. What is asked and told
//! is JSON: [`ApiRequest`] comes in, [`ApiAnswer`] and [`ApiEvent`] go out. Invariants: a text from outside is read,
//! never run; what cannot be understood or done is answered with why; how much waits is bounded. Absent: what a
//! frame may keep (`app::article`).

pub(crate) mod connection;
mod help;
mod setup;
mod source;
mod state;

pub use slotlab_protocol::article::VERSION;
#[doc(hidden)]
pub use slotlab_protocol::request::ApiOrder;
pub use slotlab_protocol::request::{ApiCommand, ApiRequest};

pub(crate) use crate::article::wait::sleep_us;
pub use connection::ArticleConnection;
#[doc(hidden)]
pub use connection::Door;
pub use state::{ClusterStatus, NodeStatus};

use serde::Serialize;

/// What came of a request.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct ApiAnswer {
    /// The request's number; 0 if it had none that could be read.
    pub id: u64,
    /// What came of it.
    #[serde(flatten)]
    pub outcome: ApiOutcome,
}

/// What came of a request.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(untagged)]
pub enum ApiOutcome {
    /// It was done.
    Done {},
    /// What was printed.
    Printed {
        /// Line by line.
        lines: Vec<String>,
        /// Whether there may be more: what was typed goes on, as `monitor` does.
        open: bool,
    },
    /// How the cluster is.
    State {
        /// All that is known.
        state: ClusterStatus,
    },
    /// Where this moment is.
    Link {
        /// An address.
        link: String,
    },
    /// Why it was not done.
    Error {
        /// In a sentence.
        error: String,
    },
}

/// What an article is told without asking.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(tag = "event", rename_all = "lowercase")]
pub enum ApiEvent {
    /// The cluster is there.
    Ready {
        /// Of these messages.
        version: u32,
        /// How it is.
        state: ClusterStatus,
    },
    /// Something about it is different.
    Change {
        /// How it is now.
        state: ClusterStatus,
    },
    /// The reader has done one of the steps.
    Step {
        /// Which, from 1 on.
        nth: usize,
        /// What it says.
        title: String,
    },
    /// The reader has seen what came of a lesson's prediction.
    Predicted {
        /// The lesson's name.
        lesson: String,
        /// Which of its parts, from 1 on.
        part: usize,
        /// Which choice they guessed, from 1 on, if any,
        guess: Option<usize>,
        /// and which one happened.
        happened: Option<usize>,
    },
    /// They have solved an exercise.
    Passed {
        /// The lesson's name.
        lesson: String,
        /// Which of its parts, from 1 on.
        part: usize,
        /// How many hints they opened.
        hints: usize,
    },
    /// Something did not work that no request asked for: an option, the link, an act of the reader's.
    Error {
        /// What the page says of it.
        message: String,
    },
    /// The reader has begun an exercise that was handed out, or solved a part of it.
    Work {
        /// So many of its tasks are solved,
        solved: usize,
        /// of so many.
        of: usize,
        /// What was done, to be played again: it holds no result.
        #[serde(rename = "handIn")]
        hand_in: String,
    },
    /// The hand-in has changed: by a prediction, a hint, an action or a solved part.
    Save {
        /// The number of solved tasks.
        solved: usize,
        /// The number of tasks.
        of: usize,
        /// The work so far, for [`ApiOrder::Resume`] and for grading.
        #[serde(rename = "handIn")]
        hand_in: String,
    },
}
