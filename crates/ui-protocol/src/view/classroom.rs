//! The view data of the teacher's dialog: the exercise to hand out, and the grades of the class.

use crate::messages::Message;
use crate::view::gradebook::GradebookView;
use crate::view::grades::{GradeRow, PredictionBars};
use crate::view::qr::QrCodeView;
use crate::view::teacher::{ExerciseGroup, Prompt, TeacherTab};
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::{Arg, Lang, text};

/// The teacher's dialog.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ClassroomView {
    /// The open tab.
    pub tab: TeacherTab,
    /// Empty while hand-ins are being graded, and on the other tabs.
    pub prompts: Vec<Prompt>,
    /// How the open assignment is scored, if it gives points.
    pub scoring: Option<String>,
    /// The exercises that an assignment can include: the teacher's own, then those of each chapter of the Learn page.
    pub groups: Vec<ExerciseGroup>,
    /// Whether each grade file comes with a backup, because the browser may delete the gradebook.
    pub saves_backup: bool,
    /// The built-in exercises and any that the teacher added: name, title, and whether it is chosen.
    pub exercises: Vec<(String, String, bool)>,
    /// The title of the chosen exercise.
    pub title: String,
    /// Its link from the `#` on.
    pub handout: String,
    /// The address to hand out; None while nothing is chosen.
    pub link: Option<String>,
    /// A warning if other people cannot open the link.
    pub link_warning: Option<String>,
    /// The message that presents the exercise to a class.
    pub present: Option<Message>,
    /// Whether the chosen exercise is the teacher's own, saved in this browser, and can be removed.
    pub is_own: bool,
    /// A sentence on what was removed last and can be restored.
    pub removal_notice: Option<String>,
    /// The link as a QR code.
    pub qr_code: Option<QrCodeView>,
    /// `25 of 29 solved`, or what to do first.
    pub summary: String,
    /// While hand-ins are being replayed for grading: how many are done, and the total.
    pub progress: Option<(usize, usize)>,
    /// The columns: each one's title and, if the table is sorted by it, whether the order is reversed.
    pub columns: Vec<(String, Option<bool>)>,
    /// One row for each hand-in.
    pub rows: Vec<GradeRow>,
    /// The class's predictions, as bar charts.
    pub bars: Vec<PredictionBars>,
    /// The table for a spreadsheet.
    pub csv: String,
    /// Why the link has no QR code or may not fit into a chat, if that is so.
    pub link_note: Option<String>,
    /// The assignment that is handed out; None while it is a single exercise. `link` and `code` are then its own.
    pub assignment: Option<AssignmentForm>,
    /// The index of the assignment that "several exercises" opens.
    pub last_assignment: usize,
    /// The text of the exercise that is being edited, and what is wrong with it.
    pub editor: Option<(String, Option<String>)>,
    /// The result of saving an exercise.
    pub exercise_notice: Option<String>,
    /// All students and all exercises.
    pub gradebook: GradebookView,
}

/// An assignment as the teacher puts it together.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct AssignmentForm {
    /// The titles of the gradebook's assignments.
    pub saved: Vec<String>,
    /// Which one this is; `saved.len()` if it is new.
    pub index: usize,
    /// Its title.
    pub title: String,
    /// Each exercise's name or digest, its title, and whether it is in the assignment.
    pub exercises: Vec<(String, String, bool)>,
    /// Whether no more exercises can be added.
    pub is_full: bool,
    /// Whether students may have it, so that only its title can change.
    pub is_fixed: bool,
    /// Its exercises in order, or what to do first.
    pub summary: String,
}

/// What the teacher's dialogs show about handing out, besides [`AssignmentForm`].
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct HandOutView {
    /// Whether the open assignment withholds solutions.
    pub withholds_solutions: bool,
    /// The names or digests of the exercises that differ for each student.
    pub individual: Vec<String>,
    /// Why the exercise that is being made cannot be handed out; empty if it can.
    pub draft_error: String,
}

/// `3 of 30 played`
pub fn progress(lang: Lang, (done, of): (usize, usize)) -> String {
    text(lang, "classroom-progress", &[("done", Arg::from(done)), ("of", of.into())])
}
