//! A lab and its runs as a browser keeps them. What an older Slotlab wrote stays readable.

use crate::app::lessons::LessonVisit;
use crate::compose::labs::ReadyLab;
use crate::compose::{Files, labs};
use crate::say::{Lang, word};
use crate::timeline::BranchId;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A lab as it is kept.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Lab {
    /// The name that somebody gave it, or none.
    pub name: String,
    /// The ready lab that it began as, or none.
    pub ready: String,
    /// How many of the same name there were before it.
    #[serde(skip_serializing_if = "is_zero")]
    pub nth: u32,
    /// Its files.
    pub files: Files,
    /// Its runs, oldest first.
    pub runs: Vec<SavedRun>,
    /// When something was last done in it, in milliseconds since 1970.
    pub date: u64,
    /// What can be undone and redone in it, packed.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub past: String,
    /// The lesson that it belongs to: then it is in no list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lesson: Option<LessonVisit>,
    /// Whether it is only watched, as a student's run or a copy from What if: then it is in no list, and is not saved.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_hand_in: bool,
}

impl Lab {
    /// Leaves out what only undo needs.
    pub(crate) fn forget_past(&mut self) {
        self.past.clear();
        for run in &mut self.runs {
            run.lanes.clear();
            (run.aside, run.life) = (BTreeSet::new(), 0);
            run.numbers.clear();
        }
    }
    /// The ready lab that it began as.
    pub fn project(&self) -> Option<&'static ReadyLab> {
        labs::find(&self.ready)
    }
    /// The name it was given, or that of the ready lab that it began as; the second one of a name says so.
    pub fn title(&self, lang: Lang) -> String {
        let name = match (self.name.as_str(), self.project()) {
            ("", Some(project)) => word(lang, project.title),
            ("", None) => word(lang, "lab-mine"),
            (name, _) => name.to_owned(),
        };
        match self.nth {
            0 => name,
            before => format!("{name} ({})", before + 1),
        }
    }
    /// Whether somebody did anything in it. Another one is as good as a fresh one: it is not listed.
    pub fn is_used(&self) -> bool {
        self.lesson.is_none()
            && !self.is_hand_in
            && (!self.name.is_empty()
                || self.runs.iter().any(|run| 0 < run.acts)
                || labs::find_unmodified(&self.files).is_none())
    }
}

fn is_zero(count: &u32) -> bool {
    *count == 0
}

/// A run as it is kept.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct SavedRun {
    /// The run's number within its lab.
    pub nth: u32,
    /// The run up to where it was seen, as a link.
    pub link: String,
    /// The moment that was shown, in virtual microseconds since the start,
    pub at: u64,
    /// and since the clock's zero.
    pub clock: i64,
    /// How many things were done in it.
    pub acts: usize,
    /// When, in milliseconds since 1970.
    pub date: u64,
    /// Whether the page stopped in it.
    #[serde(default)]
    pub stopped: bool,
    /// Its other branches, packed; an older Slotlab kept none.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub lanes: String,
    /// Those that were undone.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub aside: BTreeSet<BranchId>,
    /// The numbers of all branches; an older Slotlab kept none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub numbers: Vec<usize>,
    /// The run's number, which undo knows it by; 0 if it begins anew.
    #[serde(default)]
    pub life: u64,
}

#[doc(hidden)]
pub use self::SavedRun as KeptRun;
