//! The view data and messages of the controls in a lesson's task: score, mistakes, summary and clock.

use crate::messages::Message;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum LessonControlsMessage {
    /// Pauses at the next chapter of a failure, or a second later if none is ahead.
    Step,
    /// Undoes actions until the mistake is gone.
    UndoMistake,
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct LessonControlsView {
    /// Whether the task's text stays in place while its controls scroll.
    pub pins_task: bool,
    /// Whether going to the next step would skip a task that has no result yet.
    pub next_skips_task: bool,
    pub challenge: Option<ChallengeHeading>,
    pub score: Option<ScoreView>,
    pub mistake: Option<Rich>,
    /// Whether `mistake` only says how to go on, so that it is neither red nor has Undo.
    pub is_progress: bool,
    /// The real commands of the finished part, or else of the learner's last action.
    pub commands: Vec<String>,
    pub summary: Option<StepSummary>,
    pub has_clock: bool,
    /// Whether time stands still after a fault, until the learner presses Play.
    pub awaits_play: bool,
}

/// The summary of a finished step.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct StepSummary {
    pub rule: Rich,
    /// The paragraphs behind Details.
    pub details: Vec<Rich>,
    /// The name of a page in the manual's folder `learn`.
    pub manual: Option<String>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ChallengeHeading {
    /// `Challenge 9 of 12`
    pub position: String,
    pub mechanism: String,
    /// `Design · Hard`
    pub kind: String,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ScoreView {
    /// The name of the measure. If the unit already names it, a note that fewer is better.
    pub label: String,
    /// None while it is unknown.
    pub value: Option<u64>,
    /// `8 nodes`
    pub amount: String,
    pub par: u64,
    pub budget: Option<u64>,
    /// `par 7 · budget 9`
    pub limits: String,
    /// `1 over par`; empty until the task is solved.
    pub result: String,
    /// Starts again, if the result is over par.
    pub retry: Option<Message>,
}
