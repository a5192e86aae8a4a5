//! Records the work that was left out of a student's submission to fit it into SCORM's `suspend_data`. Field names are
//! part of the hand-in format.

use serde::{Deserialize, Serialize};
use slotlab_ui_protocol::storage::checksum;

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct OmittedWork {
    /// The parts whose actions are missing.
    pub(crate) actions: Vec<usize>,
    pub(crate) answers: Vec<AnswerVerdict>,
}

/// The verdict on a typed answer whose text was left out. Only the student's page trusts it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct AnswerVerdict {
    pub(crate) part: usize,
    pub(crate) question: usize,
    checksum: u16,
    pub(crate) is_right: bool,
}

impl AnswerVerdict {
    pub(crate) fn new(part: usize, question: usize, text: &str, is_right: bool) -> AnswerVerdict {
        AnswerVerdict { part, question, checksum: checksum(text) as u16, is_right }
    }

    pub(crate) fn is_for(self, part: usize, question: usize, text: &str) -> bool {
        self == AnswerVerdict::new(part, question, text, self.is_right)
    }
}

impl OmittedWork {
    pub(crate) fn is_empty(&self) -> bool {
        self.actions.is_empty() && self.answers.is_empty()
    }

    pub(crate) fn set_actions(&mut self, part: usize, are_omitted: bool) {
        self.actions.retain(|it| *it != part);
        if are_omitted {
            self.actions.insert(self.actions.partition_point(|it| *it < part), part);
        }
    }

    pub(crate) fn affects(&self, part: usize) -> bool {
        self.actions.contains(&part) || self.answers.iter().any(|it| it.part == part)
    }

    /// Whether a replay of the part could give another result than the student had.
    pub(crate) fn prevents_grading(&self, part: usize, checks_actions: bool) -> bool {
        checks_actions && self.actions.contains(&part)
            || self.answers.iter().any(|it| it.part == part && it.is_right)
    }

    /// How many tries the missing answers to a question have used, and whether one was right.
    pub(crate) fn tries(&self, part: usize, question: usize) -> (usize, bool) {
        let mut verdicts =
            self.answers.iter().filter(|it| (it.part, it.question) == (part, question));
        (verdicts.clone().count(), verdicts.any(|it| it.is_right))
    }
}
