//! The teacher's dialog: what is handed out, and the gradebook that hand-ins go into.
//!
//! Hand-ins are replayed in pieces while the page goes on, and only in a tab that has opened the dialog.
//! Absent: grading (`gradebook`) and text (`view::desk`).

pub(crate) mod action_summary;
pub(crate) mod assignments;
pub mod draft;
pub mod gradebook;
pub mod grading;
pub mod grading_job;
pub(crate) mod own_exercises;
pub(crate) mod removal;
pub mod results;
pub(crate) mod saved_gradebooks;
pub mod teacher_storage;
pub(crate) mod view;
pub(crate) mod watch;

pub use slotlab_seam::msg::desk::{DeskMsg, ExerciseEditorMsg, GradebookMsg, HandOutMsg};

pub(crate) use own_exercises::ExerciseNotice;

use crate::app::Session;
use crate::app::effects::{Kept, Wish};
use crate::app::labs::ids::LabId;
use crate::app::storage::RecordCopy;
use crate::app::storage::backup::is_backup;
use crate::compose::Files;
use crate::say::Lang;
use crate::seam::page::Dialog;
use crate::shapes::files::Upload;
use crate::teach::{Lesson, OWN, exercise};
use gradebook::{Catalog, DetailRows, Gradebook, Grader, InputOutcome};
use grading_job::{GradedPaper, LentPaper};
use results::ClassMarks;
use serde::{Deserialize, Serialize};
use teacher_storage::{Drawer, noted};

const STATE_KEY: &str = "desk";

/// The desk.
#[derive(Debug, Default)]
pub struct Desk {
    /// The exercise that is chosen: it is handed out, and its details are shown.
    pub exercise: Option<Lesson>,
    /// The hand-ins for it that were replayed.
    pub marks: ClassMarks,
    /// By which column they are sorted, and whether from its end.
    pub sorted: (usize, bool),
    /// Whether the last text had nothing in it.
    pub found_none: bool,
    /// Own exercises, and what was removed last.
    pub drawer: Drawer,
    /// The open gradebook.
    pub(crate) grader: Grader,
    /// The saved gradebooks, the oldest first: id and title.
    pub(crate) books: Vec<(u64, String)>,
    pub(crate) state: DeskState,
    pub(crate) exercise_notice: Option<ExerciseNotice>,
    /// The stored copies that `books` was read from.
    book_copies: Vec<RecordCopy>,
    /// What the catalog was built from: the language of the lessons, and the digest of a student's exercise. None if
    /// it has to be built again.
    pub(crate) catalog_source: Option<(Option<Lang>, Option<String>)>,
    details: DetailRows,
    /// Whose run is being opened to be watched from its beginning, and what they did.
    watches: Option<(String, Vec<String>)>,
    /// The lab that the teacher had open before they watched anybody's.
    own: Option<LabId>,
}

/// What a tab remembers across a reload.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct DeskState {
    /// Whether this tab has used the desk.
    is_active: bool,
    /// The open gradebook.
    book: Option<u64>,
    /// The name or digest of the chosen exercise.
    chosen: String,
    /// The index of the assignment that is handed out.
    pub(crate) assignment: Option<usize>,
    /// The digest of the exercise that is being edited, and the unsaved text.
    pub(crate) editor: Option<(String, String)>,
    /// The gradebook that was deleted last.
    pub(crate) deleted: Option<Gradebook>,
}

impl Desk {
    /// As it was before a reload.
    pub(crate) fn of(kept: &Kept) -> Desk {
        Desk { drawer: Drawer::of(kept), state: noted(kept, STATE_KEY), ..Desk::default() }
    }
    /// The exercise that is chosen, if this browser keeps it.
    pub fn own_exercise(&self) -> Option<&Lesson> {
        let is_kept =
            |own: &&Lesson| self.drawer.exercises.iter().any(|kept| kept.digest == own.digest);
        self.exercise.as_ref().filter(is_kept)
    }
    /// Whether hand-ins are being replayed, or their results are not yet shown and saved.
    pub fn is_busy(&self) -> bool {
        self.grader.progress().is_some()
            || self.grader.has_new_scores
            || self.marks.0.len() < self.details.len()
    }
    /// How many hand-ins there are for the chosen exercise, replayed or not; without one, how many there are at all.
    pub fn count(&self) -> usize {
        match self.exercise {
            Some(_) => self.details.len(),
            None if self.state.is_active => self.grader.book.entries.len(),
            None => 0,
        }
    }
    pub(crate) fn has_hand_ins(&self) -> bool {
        !self.grader.book.entries.is_empty()
    }
    /// A copy of a hand-in for another thread, if so many wait that this pays.
    pub fn lend(&mut self) -> Option<LentPaper> {
        self.grader.lend()
    }
    /// What came of such a copy; it is among the marks when its turn has come.
    pub fn take_back(&mut self, graded: GradedPaper) {
        self.grader.take_back(graded);
    }

    /// Looks up the chosen exercise and queues what has to be replayed. Call it after every change to the entries,
    /// the catalog or the choice.
    fn refresh(&mut self) {
        let Desk { grader, state, .. } = self;
        let mut entries = grader.book.entries.iter().rev();
        let latest = || entries.find_map(|entry| grader.catalog.find(&entry.exercise));
        self.exercise = grader.catalog.find(&state.chosen).or_else(latest).cloned();
        grader.schedule(self.exercise.as_ref().map(|exercise| exercise.digest.as_str()));
        self.details = self.exercise.as_ref().map(|it| grader.details(it)).unwrap_or_default();
        self.marks = ClassMarks::default();
        self.details.fill(grader, &mut self.marks);
    }
}

impl Session {
    pub(crate) fn at_desk(&mut self, step: DeskMsg) {
        self.desk.state.is_active = true;
        self.sync_desk();
        match step {
            DeskMsg::Take(text) => self.collect(&[Upload { path: String::new(), text: Ok(text) }]),
            DeskMsg::Files(uploads) => self.collect(&uploads),
            DeskMsg::Choose(key) => {
                (self.desk.found_none, self.desk.exercise_notice) = (false, None);
                self.choose_exercise(key);
            }
            DeskMsg::Sort(column) => {
                let (by, turned) = self.desk.sorted;
                self.desk.sorted = (column, by == column && !turned);
            }
            DeskMsg::Save(text) => self.wish(Wish::Save { name: "slotlab-class.csv".into(), text }),
            DeskMsg::Watch(link) => self.watch_hand_in(&link),
            DeskMsg::Clear => self.clear_exercise(),
            DeskMsg::Remove => self.remove_exercise(),
            DeskMsg::Restore => self.restore_removed(),
            DeskMsg::Gradebook(msg) => self.on_gradebook(msg),
            DeskMsg::HandOut(msg) => self.on_hand_out(msg),
            DeskMsg::Editor(msg) => self.on_exercise_editor(msg),
        }
        self.note_desk();
    }
    fn note_desk(&mut self) {
        let value = serde_json::to_string(&self.desk.state).ok();
        self.wish(Wish::Note { key: STATE_KEY.into(), value });
        self.wish(self.desk.drawer.note_hand_ins());
    }
    fn choose_exercise(&mut self, key: String) {
        self.desk.state.chosen = key;
        self.desk.refresh();
    }

    /// At the start: hand-ins that Slotlab 0.1.0 kept for this tab move into the gradebook.
    pub(crate) fn resume_desk(&mut self) {
        let hand_ins = std::mem::take(&mut self.desk.drawer.hand_ins);
        if !hand_ins.is_empty() {
            let upload = |(path, text)| Upload { path, text: Ok(text) };
            self.at_desk(DeskMsg::Files(hand_ins.into_iter().map(upload).collect()));
        }
        self.sync_desk();
    }
    /// After every message: lessons may have arrived, or another tab may have saved something.
    pub(crate) fn sync_desk(&mut self) {
        self.desk.state.is_active |= self.page.dialog == Some(Dialog::Desk);
        if self.desk.state.is_active {
            self.update_catalog();
        }
    }
    #[inline(never)]
    fn update_catalog(&mut self) {
        let given = self.class.find(OWN);
        let lang = self.class.book.as_ref().map(|(lang, _)| *lang);
        let source = Some((lang, given.map(|exercise| exercise.digest.clone())));
        if self.desk.catalog_source != source {
            let own = self.desk.drawer.exercises.iter().filter_map(|it| exercise(&it.text).ok());
            let all = given.into_iter().chain(self.class.lessons()).cloned().chain(own);
            self.desk.grader.catalog = Catalog::new(all.collect());
            self.desk.catalog_source = source;
            self.desk.refresh();
        }
    }

    /// Files that are dropped while the desk is open are for it.
    pub(crate) fn put_files(&mut self, files: &Files) {
        let upload =
            |(path, text): (&str, &str)| Upload { path: path.into(), text: Ok(text.into()) };
        self.at_desk(DeskMsg::Files(files.iter().map(upload).collect()));
    }
    /// Opens the desk for hand-ins that came as an address.
    pub(crate) fn open_hand_in(&mut self, text: &str) {
        self.show(Some(Dialog::Desk));
        self.at_desk(DeskMsg::Take(text.into()));
    }

    /// Adds hand-ins and exercises to the open gradebook.
    fn collect(&mut self, uploads: &[Upload]) {
        if let [Upload { text: Ok(text), .. }] = uploads
            && is_backup(text)
        {
            return self.import_backup(text);
        }
        self.desk.exercise_notice = None;
        self.desk.grader.add(uploads);
        let report = &mut self.desk.grader.report;
        self.desk.found_none = report.items.is_empty();
        let has_hand_ins = report.items.iter().any(|it| matches!(it.1, InputOutcome::Added(..)));
        let last_exercise = report.last_exercise.take();
        for (exercise, is_file) in std::mem::take(&mut report.exercises) {
            let earlier = self.earlier_version(&exercise).filter(|_| is_file);
            self.save_exercise(&exercise, earlier.as_ref());
        }
        self.save_gradebook();
        if let Some(key) = last_exercise {
            self.desk.state.chosen = key;
        }
        self.desk.refresh();
        if has_hand_ins && self.desk.count() == 0 {
            // The exercise that is being handed out has no hand-ins yet: show one that has.
            self.choose_exercise(String::new());
        }
        self.wish(Wish::See("marks"));
    }

    /// Replays a piece of what waits, and saves the scores once all are there.
    pub(crate) fn grade_on(&mut self) {
        if self.desk.is_busy() {
            self.grade_piece();
        }
    }
    #[inline(never)]
    fn grade_piece(&mut self) {
        let Desk { grader, details, marks, .. } = &mut self.desk;
        grader.step();
        details.fill(grader, marks);
        if grader.progress().is_none() && grader.has_new_scores {
            self.save_gradebook();
            self.wish(Wish::See("marks"));
        }
    }
}
