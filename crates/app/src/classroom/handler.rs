//! Handles the messages of the teacher's dialog: choosing an exercise, collecting hand-ins and grading them a piece per
//! frame.

use crate::classroom::gradebook::{Catalog, InputOutcome};
use crate::classroom::saved_exercise::OwnExercise;
use crate::classroom::{Classroom, STATE_KEY};
use crate::formats::{CUSTOM_ID, Lesson, parse_exercise};
use crate::labs::storage::Storage;
use crate::labs::storage::records::Records;
use crate::labs::store::LabStore;
use crate::lessons::Lessons;
use crate::simulation::context::Context;
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::classroom::{ClassroomMessage, GradebookMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::teacher::TeacherTab;

/// Handles the teacher's messages. Its methods for one part of the dialog are in that part's file.
pub(crate) struct ClassroomHandler<'a> {
    pub(crate) classroom: &'a mut Classroom,
    /// The lesson state, which provides the built-in exercises.
    pub(crate) lessons: &'a mut Lessons,
    /// The lab store, which provides the date and new ids.
    pub(crate) lab_store: &'a mut LabStore,
    pub(crate) storage: &'a mut Storage,
    pub(crate) cx: Context<'a>,
}

impl ClassroomHandler<'_> {
    pub(super) fn records(&mut self) -> Records<'_> {
        Records { storage: self.storage, effects: self.cx.effects, date: self.lab_store.date() }
    }

    pub(crate) fn on_classroom(&mut self, message: ClassroomMessage) {
        let is_typed = matches!(message, ClassroomMessage::Gradebook(GradebookMessage::Roster(_)));
        self.classroom.change.typed_in = self.cx.page.dialog.filter(|_| is_typed);
        match message {
            ClassroomMessage::ImportText(text) => self.receive(&[Upload::of_text("", text)]),
            ClassroomMessage::Files(uploads) => self.receive(&uploads),
            ClassroomMessage::Choose(key) => {
                (self.classroom.found_none, self.classroom.exercise_notice) = (false, None);
                self.choose_exercise(key);
            }
            ClassroomMessage::Sort(column) => {
                let (sort_column, is_reversed) = self.classroom.sort_order;
                self.classroom.sort_order = (column, sort_column == column && !is_reversed);
            }
            ClassroomMessage::Save(text) => self.download_grades("slotlab-class", text),
            // The session handles this, because it opens another lab.
            ClassroomMessage::Watch(_) => {}
            ClassroomMessage::Clear => self.clear_exercise(),
            ClassroomMessage::Remove => self.remove_exercise(),
            ClassroomMessage::Restore => {
                self.restore_removed();
                self.cx.effects.push(Effect::Focus("teacher-panel"));
            }
            ClassroomMessage::Gradebook(msg) => self.on_gradebook(msg),
            ClassroomMessage::HandOut(msg) => {
                self.classroom.state.tab = Some(TeacherTab::HandOut);
                self.on_hand_out(msg);
            }
            ClassroomMessage::Editor(msg) => self.on_exercise_editor(msg),
            ClassroomMessage::ConfirmChange(id) => self.confirm_change(id),
            ClassroomMessage::CancelChange => self.cancel_change(),
            ClassroomMessage::EndTyping => {}
        }
    }

    /// Opens a tab of the dialog. The Hand out tab starts with the latest assignment, or with a new one.
    #[inline(never)]
    pub(crate) fn open_tab(&mut self, tab: TeacherTab) {
        let Classroom { state, grader, .. } = &mut self.classroom;
        if tab == TeacherTab::HandOut {
            state.assignment.get_or_insert(grader.book.assignments.len().saturating_sub(1));
        }
        state.tab = Some(tab);
        self.save_classroom_state();
    }

    /// Imports what was dropped or pasted on any tab. Input with only exercises opens Hand out, unless Grade is open.
    fn receive(&mut self, uploads: &[Upload]) {
        if crate::formats::course::parser::are_classes(uploads) {
            return self.import_classes(uploads);
        }
        let old_count = self.classroom.grader.book.assignments.len();
        self.collect(uploads);
        let Classroom { state, grader, found_none, .. } = &mut self.classroom;
        let are_handouts = !*found_none
            && grader.report.items.iter().all(|it| matches!(it.1, InputOutcome::Handout));
        state.assignment =
            (old_count..grader.book.assignments.len()).next_back().or(state.assignment);
        let opens_hand_out = are_handouts && state.tab != Some(TeacherTab::Grade);
        state.tab = Some(if opens_hand_out { TeacherTab::HandOut } else { TeacherTab::Grade });
        if opens_hand_out && old_count == grader.book.assignments.len() {
            self.show_assignment_of_chosen();
        }
    }

    pub(crate) fn save_classroom_state(&mut self) {
        let value = serde_json::to_string(&self.classroom.state).ok();
        self.cx.effects.push(Effect::SetTabValue { key: STATE_KEY.into(), value });
        self.cx.effects.push(self.classroom.teacher_storage.save_hand_ins());
    }

    pub(super) fn choose_exercise(&mut self, key: String) {
        self.classroom.state.chosen = key;
        self.classroom.refresh();
    }

    /// Runs after every message. Updates the catalog, because lessons may have loaded or another tab may have saved.
    pub(crate) fn sync_classroom(&mut self) {
        self.classroom.state.is_active |= self.cx.page.dialog == Some(Dialog::Classroom);
        if self.classroom.state.is_active {
            let book = &self.classroom.grader.book;
            let is_new = book.entries.is_empty() && book.assignments.is_empty();
            self.classroom.state.tab.get_or_insert(if is_new {
                TeacherTab::Teach
            } else {
                TeacherTab::Grade
            });
            self.update_catalog();
        }
    }

    #[inline(never)]
    fn update_catalog(&mut self) {
        let custom = self.lessons.named(CUSTOM_ID);
        let lang = self.lessons.loaded_library.as_ref().map(|(lang, _)| *lang);
        let source = Some((lang, custom.map(|exercise| exercise.digest.clone())));
        if self.classroom.catalog_source != source {
            self.classroom.grader.catalog = self.catalog(&self.classroom.teacher_storage.exercises);
            self.classroom.catalog_source = source;
            self.classroom.refresh();
        }
    }

    /// The built-in exercises, these of the teacher, and the one that was opened as a student.
    pub(super) fn catalog(&self, saved: &[OwnExercise]) -> Catalog {
        // Trying a corrected exercise as a student regrades nothing.
        let is_separate =
            |it: &&Lesson| it.replaces().all(|old| saved.iter().all(|own| own.digest != old));
        let custom = self.lessons.named(CUSTOM_ID).filter(is_separate);
        let lang = self.lessons.loaded_library.as_ref().map(|(lang, _)| *lang);
        let drills = lang.map(crate::formats::drill::templates).unwrap_or_default();
        let own = saved.iter().filter_map(|it| parse_exercise(&it.text).ok());
        Catalog::new(
            custom
                .into_iter()
                .chain(self.lessons.built_in())
                .chain(drills)
                .cloned()
                .chain(own)
                .collect(),
        )
    }

    /// Adds hand-ins and exercises to the open gradebook.
    pub(crate) fn collect(&mut self, uploads: &[Upload]) {
        self.classroom.exercise_notice = None;
        self.classroom.grader.add(uploads);
        self.adopt_roster(uploads);
        let report = &mut self.classroom.grader.report;
        self.classroom.found_none = report.items.is_empty();
        let has_hand_ins = report.items.iter().any(|it| matches!(it.1, InputOutcome::Added(..)));
        let last_exercise = report.last_exercise.take();
        for (exercise, is_file) in std::mem::take(&mut report.exercises) {
            let earlier = self.earlier_version(&exercise).filter(|_| is_file);
            self.save_exercise(&exercise, earlier.as_ref());
        }
        self.save_gradebook();
        if let Some(key) = last_exercise {
            self.classroom.state.chosen = key;
        }
        self.classroom.refresh();
        if has_hand_ins && self.classroom.count() == 0 {
            // The exercise that is being handed out has no hand-ins yet: show one that has.
            self.choose_exercise(String::new());
        }
        self.cx.effects.push(Effect::ScrollToTop("marks"));
    }

    /// Replays a piece of the waiting hand-ins, and saves the scores once all are graded.
    pub(crate) fn advance_grading(&mut self) {
        if self.classroom.is_busy() {
            self.grade_piece();
        }
    }

    #[inline(never)]
    fn grade_piece(&mut self) {
        let Classroom { grader, details, results, .. } = &mut self.classroom;
        grader.step();
        details.fill(grader, results);
        if grader.progress().is_none() && grader.has_new_scores {
            self.adopt_assignments();
            self.save_gradebook();
            self.cx.effects.push(Effect::ScrollToTop("marks"));
        }
    }
}
