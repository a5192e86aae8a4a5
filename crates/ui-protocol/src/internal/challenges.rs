//! The list of challenges, the course's end and shared challenges. Each takes the place of the dialog Lessons.

pub use super::challenges_message::ChallengesMessage;

use super::button::Button;
use super::design::SavedDesignView;
use super::message::Message;
use crate::view::share::Share;
use serde::{Deserialize, Serialize};

/// What precedes a shared challenge in an address.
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
    List(ChallengeList),
    Share(ShareChallenge),
    Received(ReceivedChallenge),
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ChallengeList {
    pub title: String,
    /// How many are solved.
    pub summary: String,
    pub groups: Vec<ChallengeGroup>,
    /// Present at the course's end.
    pub ending: Option<Box<CourseEnding>>,
}

/// The challenges of one mechanism.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ChallengeGroup {
    pub title: String,
    pub cards: Vec<ChallengeCard>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ChallengeCard {
    /// `1 · Break it · Easy`
    pub label: String,
    pub title: String,
    pub summary: String,
    pub status: ChallengeStatus,
    /// `At par`, or `Start`.
    pub verdict: String,
    /// The best score, or the par of an unsolved challenge.
    pub score: String,
    pub open: Message,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ChallengeStatus {
    /// The first that is unsolved.
    Next,
    Unsolved,
    /// Over par, or with a solution's help.
    Solved,
    /// At par or under it.
    Par,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CourseEnding {
    /// `24 of 26 steps`
    pub steps: String,
    pub title: String,
    pub text: String,
    pub design: Option<SavedDesignView>,
    /// The mistakes, and then the steps that are not done.
    pub review: Vec<ReviewRow>,
    pub share: Option<Button>,
    pub main: Button,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ReviewRow {
    pub title: String,
    pub text: String,
    pub open: Message,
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
    /// Whether that is a claim, or what the replay found.
    pub evidence: String,
    pub notes: Vec<String>,
    /// The main one first.
    pub buttons: Vec<Button>,
}
