//! The view data for sharing and receiving challenges, and for the scores shown beside an open challenge.

pub use crate::messages::challenges::ChallengesMessage;

use super::button::Button;
use crate::view::share::Share;
use serde::{Deserialize, Serialize};

/// The prefix of a shared challenge in a URL.
pub const CHALLENGE: &str = "#challenge=";

/// The scores, links and dialogs for sharing challenges.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ChallengesView {
    /// The open dialog, if any.
    pub dialog: Option<ChallengesDialog>,
    /// Beside an open challenge: the score to beat, and the learner's best.
    pub scores: Vec<String>,
    /// Beside an open challenge or a shared solution.
    pub links: Vec<Button>,
}

/// A dialog for sending or receiving a link to a challenge.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum ChallengesDialog {
    /// Offers a link to send to someone else.
    Share(ShareChallenge),
    /// Describes a link that the learner has opened.
    Received(ReceivedChallenge),
}

/// The dialog that makes a link to a challenge.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ShareChallenge {
    /// The dialog's heading, which names the challenge.
    pub title: String,
    /// Describes what is shared, or says that the challenge is not solved yet.
    pub text: String,
    /// None if there is no solution to share.
    pub includes_solution: Option<bool>,
    /// The link to copy.
    pub share: Share,
}

/// The dialog that a link to a challenge opens.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ReceivedChallenge {
    /// The dialog's heading, which names the challenge if the link is valid.
    pub title: String,
    /// The challenge's summary, or why the link cannot be opened.
    pub text: String,
    /// The score to beat, if there is one.
    pub score: String,
    /// Text that says whether the score is only claimed, or what replaying the solution found.
    pub evidence: String,
    /// Further lines, such as par and the learner's own best score.
    pub notes: Vec<String>,
    /// The main one first.
    pub buttons: Vec<Button>,
}
