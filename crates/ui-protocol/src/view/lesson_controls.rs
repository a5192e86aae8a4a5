//! The view data and messages of the controls in a lesson's task: score, mistakes, summary and clock.

use crate::messages::Message;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

/// A press of a button that a lesson's step adds to the usual controls.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum LessonControlsMessage {
    /// Pauses at the next chapter of a failure, or a second later if none is ahead.
    Step,
    /// Undoes actions until the mistake is gone.
    UndoMistake,
}

/// What a lesson's step shows around its task: the score, a mistake, commands and the summary.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct LessonControlsView {
    /// Whether the task's text stays in place while its controls scroll.
    pub pins_task: bool,
    /// Whether going to the next step would skip a task that has no result yet.
    pub next_skips_task: bool,
    /// The heading of a challenge; `None` in any other lesson.
    pub challenge: Option<ChallengeHeading>,
    /// The current score and its limits; `None` if the part is not scored.
    pub score: Option<ScoreView>,
    /// The explanation of the mistake that the learner has made, if any.
    pub mistake: Option<Rich>,
    /// Whether `mistake` only says how to go on, so that it is neither red nor has Undo.
    pub is_progress: bool,
    /// The real commands of the finished part, or else of the learner's last action.
    pub commands: Vec<String>,
    /// The rule and its details; `None` until the step is explained, or if it has no rule.
    pub summary: Option<StepSummary>,
    /// Whether the step has its own clock controls. It has none where it offers the timeline.
    pub has_clock: bool,
    /// Whether time stands still after a fault, until the learner presses Play.
    pub awaits_play: bool,
}

/// The summary of a finished step.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct StepSummary {
    /// The one sentence that the step teaches.
    pub rule: Rich,
    /// The paragraphs behind Details.
    pub details: Vec<Rich>,
    /// The name of a page in the manual's folder `learn`.
    pub manual: Option<String>,
}

/// The lines that say which challenge is open.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ChallengeHeading {
    /// `Challenge 9 of 12`
    pub position: String,
    /// The challenge's topic: the title of its chapter, or else the name of its cluster mechanism.
    pub mechanism: String,
    /// `Design · Hard`
    pub kind: String,
}

/// The score of a task, where lower is better.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ScoreView {
    /// The name of the measure. If the unit already names it, a note that fewer is better.
    pub label: String,
    /// None while it is unknown.
    pub value: Option<u64>,
    /// `8 nodes`
    pub amount: String,
    /// The score of the author's solution, in the unit of `value`.
    pub par: u64,
    /// The highest score that solves the task; `None` if there is no limit.
    pub budget: Option<u64>,
    /// `par 7 · budget 9`
    pub limits: String,
    /// `1 over par`; empty until the task is solved.
    pub result: String,
    /// Starts again, if the result is over par.
    pub retry: Option<Message>,
}
