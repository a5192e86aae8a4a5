//! The part of the saved progress that holds best scores, and the course's design and mistakes.

use crate::formats::editions;
use serde::{Deserialize, Serialize};
use slotlab_what_if::design::Design;
use std::collections::BTreeMap;

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct SavedResults {
    /// The results of each challenge, by its name.
    pub(crate) challenges: BTreeMap<String, SavedChallenge>,
    /// The last mistake in each step, by the step's name.
    pub(crate) mistakes: BTreeMap<String, SavedMistake>,
    /// When the course's design passed its test, and the design as a lesson's line.
    design: Option<(u64, String)>,
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct SavedChallenge {
    pub(crate) best: Option<BestScore>,
    /// Whether the learner has opened its solution or watched a shared one.
    pub(crate) has_seen_solution: bool,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct BestScore {
    pub(crate) score: u64,
    /// Whether it was reached after seeing a solution.
    pub(crate) is_assisted: bool,
    /// The actions, as the text of a hand-in.
    pub(crate) solution: Option<String>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct SavedMistake {
    /// The explanation of the mistake, with its run's values filled in. `None` once the step was repeated without a
    /// mistake.
    pub(crate) text: Option<String>,
    /// The tag of the sentence's language.
    pub(crate) lang: String,
    /// The run in which it was made.
    pub(crate) run: u64,
    /// Milliseconds since 1970.
    pub(crate) date: u64,
}

impl SavedChallenge {
    /// Keeps the lower score, and of equal ones the unassisted. Returns whether anything changed.
    pub(crate) fn merge(&mut self, other: SavedChallenge) -> bool {
        let rank = |it: &BestScore| (it.score, it.is_assisted, it.solution.is_none());
        let merged = SavedChallenge {
            best: self.best.clone().into_iter().chain(other.best).min_by_key(rank),
            has_seen_solution: self.has_seen_solution || other.has_seen_solution,
        };
        std::mem::replace(self, merged) != *self
    }
}

impl SavedResults {
    pub(crate) fn best(&self, challenge: &str) -> Option<&BestScore> {
        self.challenges.get(challenge)?.best.as_ref()
    }

    /// The latest entry of a step, or of one that it has replaced.
    pub(crate) fn mistake(&self, step: &str) -> Option<&SavedMistake> {
        let entries = self
            .mistakes
            .iter()
            .filter(|(name, _)| *name == step || editions::newest(name) == step);
        entries.map(|it| it.1).max_by_key(|it| it.date)
    }

    pub(crate) fn design(&self) -> Option<Design> {
        self.design.as_ref()?.1.parse().ok()
    }

    pub(crate) fn set_design(&mut self, design: &Design, now: u64) {
        let date = now.max(self.design.as_ref().map_or(0, |it| it.0.saturating_add(1)));
        self.design = Some((date, design.to_string()));
    }

    /// Merges another copy, and returns the names of the challenges that changed.
    pub(super) fn merge(&mut self, other: SavedResults) -> Vec<String> {
        self.design = self.design.take().max(other.design);
        for (step, theirs) in other.mistakes {
            if self.mistakes.get(&step).is_none_or(|mine| mine.date < theirs.date) {
                self.mistakes.insert(step, theirs);
            }
        }
        let changed = other.challenges.into_iter().filter_map(|(id, theirs)| {
            self.challenges.entry(id.clone()).or_default().merge(theirs).then_some(id)
        });
        changed.collect()
    }
}
