//! The view data for sharing and receiving challenges, and for the scores shown beside an open challenge.

pub use crate::messages::challenges::ChallengesMessage;

use super::button::Button;
use crate::view::share::Share;
use serde::{Deserialize, Serialize};

/// The prefix of a shared challenge in a URL.
pub const CHALLENGE: &str = "#challenge=";

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ChallengesView {
    pub dialog: Option<ChallengesDialog>,
    /// Beside an open challenge: the score to beat, and the learner's best.
    pub scores: Vec<String>,
    /// Beside an open challenge or a shared solution.
    pub links: Vec<Button>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum ChallengesDialog {
    Share(ShareChallenge),
    Received(ReceivedChallenge),
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ShareChallenge {
    pub title: String,
    pub text: String,
    /// None if there is no solution to share.
    pub includes_solution: Option<bool>,
    pub share: Share,
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ReceivedChallenge {
    pub title: String,
    /// The challenge's summary, or why the link cannot be opened.
    pub text: String,
    /// The score to beat, if there is one.
    pub score: String,
    /// Text that says whether the score is only claimed, or what replaying the solution found.
    pub evidence: String,
    pub notes: Vec<String>,
    /// The main one first.
    pub buttons: Vec<Button>,
}
