//! The chapter of a failure that is told now.

use crate::msg::Msg;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

/// A chapter in words.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Narration {
    /// `Chapter 4 of 6`
    pub place: String,
    /// `7004 asks for votes`
    pub title: String,
    /// What that means.
    pub says: Rich,
    /// Why nobody can take over, if that is known,
    pub stuck: String,
    /// A button that resolves that.
    pub help: Option<RecoveryButton>,
    /// The masters that can vote, during an election.
    pub voters: Vec<Voter>,
}

#[doc(hidden)]
pub use self::Narration as Telling;

/// A button that brings a master back.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct RecoveryButton {
    /// `Start 7001 again`
    pub label: String,
    /// What does it.
    pub msg: Msg,
}

#[doc(hidden)]
pub use self::RecoveryButton as Help;

/// A master and its reply to the candidate.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Voter {
    /// Its name.
    pub name: String,
    /// What it says.
    pub says: String,
    /// The same as a symbol.
    pub vote: Vote,
}

/// What a master says to a candidate.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Vote {
    /// The question is on its way.
    Asked,
    /// It says yes.
    Yes,
    /// It does not vote.
    No,
    /// It cannot.
    Away,
}
