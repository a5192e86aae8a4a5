//! The JSON API through which an article controls the page that it embeds in an iframe.
//!
//! The article's script (`embed/embed.js`) and the page hold the two ends of a message channel. [`ApiRequest`] comes
//! in; [`ApiAnswer`] and [`ApiEvent`] go out. Text from the article is parsed and never executed as code, a request
//! that is invalid or fails gets the reason in its reply, and the request queue is bounded. `effects` decides what
//! an embed may store.

pub mod connection;
mod help;
mod source;
mod state;

pub(crate) use crate::article::wait::sleep_us;
pub use connection::{ApiRequest, ArticleConnection};
pub use state::{ClusterStatus, NodeStatus};

use serde::Serialize;

/// The reply to a request.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct ApiAnswer {
    /// The request's id, or 0 if it had no readable one.
    pub id: u64,
    /// The result.
    #[serde(flatten)]
    pub outcome: ApiOutcome,
}

/// The result of a request.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(untagged)]
pub enum ApiOutcome {
    /// The request succeeded and has no output.
    Done {},
    /// The output of a command.
    Printed {
        /// The output lines.
        lines: Vec<String>,
        /// Whether the command is still running and may print more, as `monitor` does.
        open: bool,
    },
    /// The reply to a state request.
    State {
        /// The cluster's current state.
        state: ClusterStatus,
    },
    /// The reply to a share request.
    Link {
        /// A URL that opens the run at this moment.
        link: String,
    },
    /// The reply to a `load` whose project needs more files.
    Missing {
        /// The files to add before repeating the request.
        missing: Vec<String>,
    },
    /// The request failed.
    Error {
        /// The reason, as a sentence.
        error: String,
    },
}

/// An event that the page sends to the article without a request.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(tag = "event", rename_all = "lowercase")]
pub enum ApiEvent {
    /// The cluster is ready.
    Ready {
        /// The version of this API.
        version: u32,
        /// The cluster's initial state.
        state: ClusterStatus,
    },
    /// The cluster's state changed in more than its time.
    Change {
        /// The new state.
        state: ClusterStatus,
    },
    /// The reader completed a step of the tour.
    Step {
        /// The step's number, from 1.
        nth: usize,
        /// The step's title.
        title: String,
    },
    /// The reader has seen the outcome of a lesson's prediction.
    Predicted {
        /// The lesson's name.
        lesson: String,
        /// The number of the lesson's part, from 1.
        part: usize,
        /// The number of the choice that the reader guessed, from 1, if any.
        guess: Option<usize>,
        /// The number of the choice that happened, from 1, if any.
        happened: Option<usize>,
    },
    /// The reader solved an exercise.
    Passed {
        /// The lesson's name.
        lesson: String,
        /// The number of the lesson's part, from 1.
        part: usize,
        /// The number of hints that the reader opened.
        hints: usize,
    },
    /// An error that belongs to no request: in an option, the link or a reader's action.
    Error {
        /// The error message that the page shows.
        message: String,
    },
    /// The number of acknowledged writes that are lost at the cursor has changed.
    Lost {
        /// The new number.
        count: usize,
        /// Whether it is only a lower bound.
        partial: bool,
    },
    /// The reader started an assigned exercise, or solved a part of it.
    Work {
        /// The number of solved tasks.
        solved: usize,
        /// The number of tasks.
        #[serde(rename = "of")]
        total: usize,
        /// The student's actions, to be replayed for grading. It contains no score.
        #[serde(rename = "handIn")]
        hand_in: String,
    },
}
