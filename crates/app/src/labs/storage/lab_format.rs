//! The format in which a lab and its runs are saved in the browser. Data from older versions stays readable.

use crate::lessons::LessonVisit;
use serde::{Deserialize, Serialize};
use slotlab_client_tools::compose::labs::BuiltInLab;
use slotlab_client_tools::compose::{Files, labs};
use slotlab_common::i18n::{Lang, word};
use slotlab_engine::timeline::BranchId;
use std::collections::BTreeSet;

/// A saved lab.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Lab {
    /// The name that the user gave it; empty if there is none.
    pub name: String,
    /// The name of the built-in lab that it was created from; empty if there is none.
    #[serde(rename = "ready")]
    pub built_in_name: String,
    /// The number of earlier labs with the same name.
    #[serde(skip_serializing_if = "is_zero")]
    #[serde(rename = "nth")]
    pub name_ordinal: u32,
    /// Its files.
    pub files: Files,
    /// Its runs, oldest first.
    pub runs: Vec<SavedRun>,
    /// When something was last done in it, in milliseconds since 1970.
    pub date: u64,
    /// Its undo history, in packed text form.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[serde(rename = "past")]
    pub undo_history: String,
    /// The lesson that it belongs to. Such a lab is not listed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lesson: Option<LessonVisit>,
    /// Whether it is only being viewed, like a student's run or a copy from "What if". Such a lab is not listed or
    /// saved.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_hand_in: bool,
}

impl Lab {
    /// Removes the data that only undo needs.
    pub(crate) fn clear_undo_history(&mut self) {
        self.undo_history.clear();
        for run in &mut self.runs {
            run.branches.clear();
            (run.undone_branches, run.instance_id) = (BTreeSet::new(), 0);
            run.branch_numbers.clear();
        }
    }
    /// The built-in lab that it was created from.
    pub fn project(&self) -> Option<&'static BuiltInLab> {
        labs::find(&self.built_in_name)
    }
    /// The display name: its own, or that of its built-in lab. A repeated name gets a number.
    pub fn title(&self, lang: Lang) -> String {
        let name = match (self.name.as_str(), self.project()) {
            ("", Some(project)) => word(lang, project.title),
            ("", None) => word(lang, "lab-mine"),
            (name, _) => name.to_owned(),
        };
        match self.name_ordinal {
            0 => name,
            earlier_count => format!("{name} ({})", earlier_count + 1),
        }
    }
    /// Whether the user has changed anything in it. An unused lab equals a fresh one, and is not listed.
    pub fn is_used(&self) -> bool {
        self.lesson.is_none()
            && !self.is_hand_in
            && (!self.name.is_empty()
                || self.runs.iter().any(|run| 0 < run.action_count)
                || labs::find_unmodified(&self.files).is_none())
    }
}

fn is_zero(count: &u32) -> bool {
    *count == 0
}

/// A saved run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct SavedRun {
    /// The run's number within its lab.
    #[serde(rename = "nth")]
    pub number: u32,
    /// The recording of the current branch up to its end, encoded as a link.
    pub link: String,
    /// The moment that was shown, in virtual microseconds since the start.
    pub at: u64,
    /// The same moment in microseconds relative to the displayed clock's zero.
    #[serde(rename = "clock")]
    pub clock_us: i64,
    /// The number of user actions in it.
    #[serde(rename = "acts")]
    pub action_count: usize,
    /// When it was saved, in milliseconds since 1970.
    pub date: u64,
    /// Whether the page stopped unexpectedly during this run. Such a run is not reopened automatically.
    #[serde(default)]
    #[serde(rename = "stopped")]
    pub has_crashed: bool,
    /// Its other branches, in packed text form. Empty in older saves.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    #[serde(rename = "lanes")]
    pub branches: String,
    /// The branches that were undone.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    #[serde(rename = "aside")]
    pub undone_branches: BTreeSet<BranchId>,
    /// The displayed number of each branch. Empty in older saves.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[serde(rename = "numbers")]
    pub branch_numbers: Vec<usize>,
    /// The unique ID by which the undo history refers to this run; 0 if it gets a new one.
    #[serde(default)]
    #[serde(rename = "life")]
    pub instance_id: u64,
}
