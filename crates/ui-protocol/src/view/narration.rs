//! The view data of the narration for the current chapter of a failure.

use serde::{Deserialize, Serialize};

/// A master and its reply to the candidate.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Voter {
    /// Its name.
    pub name: String,
    /// Its reply as text.
    pub description: String,
    /// Its reply, for choosing a symbol.
    pub vote: Vote,
}

/// The state of a master's vote.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Vote {
    /// The vote request is on its way.
    Requested,
    /// It voted for the candidate.
    Yes,
    /// It refused to vote.
    No,
    /// It cannot vote.
    Unavailable,
}
