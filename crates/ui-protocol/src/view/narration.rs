//! The view data of the narration for the current chapter of a failure.

use crate::msg::Msg;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

/// The text of one chapter.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Narration {
    /// `Chapter 4 of 6`
    pub place: String,
    /// `7004 asks for votes`
    pub title: String,
    /// The explanation.
    pub says: Rich,
    /// Why no replica can take over, if that is known.
    pub stuck: String,
    /// A button that resolves that.
    pub help: Option<RecoveryButton>,
    /// The masters that can vote, during an election.
    pub voters: Vec<Voter>,
}

/// A button that brings a master back.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct RecoveryButton {
    /// `Start 7001 again`
    pub label: String,
    /// The message to send.
    pub msg: Msg,
}

/// A master and its reply to the candidate.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Voter {
    /// Its name.
    pub name: String,
    /// Its reply as text.
    pub says: String,
    /// Its reply, for choosing a symbol.
    pub vote: Vote,
}

/// The state of a master's vote.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Vote {
    /// The vote request is on its way.
    Asked,
    /// It voted for the candidate.
    Yes,
    /// It refused to vote.
    No,
    /// It cannot vote.
    Away,
}
