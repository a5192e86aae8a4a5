//! Handles exercises and assignments: a student opens, resumes and hands them in.

use crate::Session;
use crate::classroom::score_replay;
use crate::formats::assignment::AssignmentError;
use crate::formats::hand_in::name;
use crate::formats::{AnswerLog, Assignment, CUSTOM_ID, HandIn, Handout, Lesson, PartWork, Task};
use crate::lessons::PartPhase;
use crate::lessons::assignment::{
    AssignedExercise, FRAME_STUDENT_KEY, LINK_KEY, OpenAssignment, STUDENT_KEY, tasks,
};
use crate::lessons::attempt::StudentAttempt;
use slotlab_ui_protocol::effect::{Effect, HistoryUpdate};
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonLine};
use slotlab_ui_protocol::page::Dialog;

impl Session {
    /// Offers the exercise from a link or a file in a dialog that first asks for the student's name.
    pub(crate) fn open_handout(&mut self, handout: Handout) {
        let open_exercise =
            self.lessons.custom_exercise.clone().filter(|_| self.lessons.is_custom_exercise_open());
        self.lessons.exercise_error = None;
        self.lessons.set_custom_exercise(&handout);
        self.lessons.offered_file = self.lessons.custom_exercise.clone();
        self.lessons.custom_exercise = open_exercise.or(self.lessons.custom_exercise.take());
        self.lesson_handler().find_legacy_attempts();
        self.lessons.offered = Some(handout);
        self.show_dialog(Some(Dialog::Exercise));
    }

    /// Starts the offered exercise or assignment as the student with this name.
    pub(crate) fn start_offered_exercise(&mut self, student_name: &str) {
        let student_name = name(student_name);
        let lesson = self.lessons.offered_lesson().cloned();
        let is_assignment = self.lessons.offered.is_none() && self.lessons.assignment.is_some();
        if student_name.is_empty() || (lesson.is_none() && !is_assignment) {
            return;
        }
        self.effects.persist("student", student_name.clone());
        if self.embed.article.is_some() {
            let value = Some(student_name.clone());
            self.effects.push(Effect::SetTabValue { key: FRAME_STUDENT_KEY.into(), value });
        }
        self.lessons.student.clone_from(&student_name);
        match lesson.zip(self.lessons.offered.take()) {
            Some((lesson, handout)) => {
                self.begin_attempt(lesson, &handout, student_name, String::new())
            }
            None => self.set_assignment_student(student_name),
        }
    }

    /// Begins an exercise, or continues this student's saved work on it.
    fn begin_attempt(
        &mut self,
        lesson: Lesson,
        handout: &Handout,
        student_name: String,
        variant: String,
    ) {
        let (id, digest) = (lesson.id.clone(), lesson.digest.clone());
        let seed = lesson.seed_for(&student_name);
        // Save the open exercise first, because it may be the one that is about to be loaded.
        self.lesson_handler().save_attempt();
        let saved = self.saved_attempt(&student_name, &lesson, &variant);
        let attempt_id =
            if lesson.is_individual() { self.lessons.attempt_seed.clone() } else { String::new() };
        let log = AnswerLog { variant, attempt_id, ..AnswerLog::default() };
        let values = saved.as_ref().map_or(&log, |it| &it.log).value_seed();
        if let Err(error) = lesson.for_student(&student_name, &values) {
            return super::lab::report_error(self, error);
        }
        let mut text = String::new();
        if let Handout::File(file) = handout {
            text.clone_from(file);
            super::lab::replace_custom_exercise(self, lesson);
        }
        let hand_in = HandIn { name: student_name, exercise: digest, seed, ..HandIn::default() };
        let attempt = StudentAttempt {
            text,
            ..saved.unwrap_or(StudentAttempt { hand_in, log, ..StudentAttempt::default() })
        };
        let work = attempt.hand_in.parts.iter().find(|work| work.part == attempt.part).cloned();
        self.start_lesson(&id, Some(attempt), None);
        if let Some(work) = work {
            self.resume_part(&work);
        }
    }

    /// The saved work of this student on an exercise.
    fn saved_attempt(
        &mut self,
        name: &str,
        exercise: &Lesson,
        variant: &str,
    ) -> Option<StudentAttempt> {
        self.lesson_handler()
            .merged_attempt(name, &exercise.digest, variant)
            .or_else(|| self.migrate_attempt(name, exercise, variant))
    }

    /// Copies the work on the latest earlier version of a corrected exercise.
    fn migrate_attempt(
        &mut self,
        name: &str,
        exercise: &Lesson,
        variant: &str,
    ) -> Option<StudentAttempt> {
        let versions: Vec<&str> = exercise.replaces().collect();
        let earlier = versions
            .into_iter()
            .rev()
            .find_map(|it| self.lesson_handler().merged_attempt(name, it, variant))?;
        let migrated = regraded(earlier, exercise)?;
        self.records().save_copy(&migrated.id(), &migrated, &[]);
        Some(migrated)
    }

    /// Moves the work in the open lab to the current version of its lesson, which a reload may have brought.
    #[inline(never)] // Keeps the grader out of the page's first download.
    pub(crate) fn migrate_open_lesson(&mut self) {
        super::course_steps::migrate_retired_steps(self);
        let Some(visit) = self.labs.get_mut(self.labs.open().lab).and_then(|it| it.lesson.as_mut())
        else {
            return;
        };
        if let Some(work) = visit.attempt.as_ref().filter(|_| visit.id != CUSTOM_ID) {
            // Assigned work stays in the edition in which it began.
            let is_begun_edition =
                |it: &&Lesson| it.versions().any(|it| it == work.hand_in.exercise);
            let Some(begun_edition) = self.lessons.built_in().find(is_begun_edition) else {
                return;
            };
            visit.id.clone_from(&begun_edition.id);
            visit.bookmark.iter_mut().for_each(|it| it.active.id.clone_from(&visit.id));
        }
        let Some(lesson) = self.lessons.named(&visit.id) else { return };
        let is_earlier = |digest: &str| lesson.replaces().any(|it| it == digest);
        if let Some(work) =
            visit.attempt.as_deref_mut().filter(|it| is_earlier(&it.hand_in.exercise))
        {
            let Some(regraded) = regraded(work.clone(), lesson) else { return };
            *work = regraded;
        }
        let Some(bookmark) = visit
            .bookmark
            .as_mut()
            .filter(|it| is_earlier(&it.digest) && lesson.continues_run(&it.digest, it.active.part))
            // Corrected questions get their answers when the part begins again.
            .filter(|it| lesson.questions(it.active.part).is_empty())
        else {
            return;
        };
        bookmark.digest.clone_from(&lesson.digest);
        let is_unsolved =
            visit.attempt.as_ref().is_some_and(|it| !it.has_solved(bookmark.active.part));
        if is_unsolved && bookmark.active.phase == PartPhase::Solved {
            bookmark.active.phase = PartPhase::Working;
        }
    }

    /// Replays the student's saved work in the part that has just begun.
    pub(super) fn resume_part(&mut self, work: &PartWork) {
        let Some(at) = self.lessons.active.as_mut().filter(|at| at.part == work.part) else {
            return;
        };
        at.hints = work.hints;
        let (Some(begin), Some(run)) = (at.part_start(), &mut self.run) else { return };
        if work.actions.is_empty() || work.validate(run.world().spec(), 0).is_err() {
            return;
        }
        for (at, action) in &work.actions {
            run.seek(begin.at.plus_micros(*at));
            if run.replay_action(action).is_err() {
                break;
            }
        }
        run.seek(begin.at.plus_micros(work.at));
        run.finish_replay();
        self.playback_handler().follow_cursor();
    }

    /// Resets the learner's console and node selection and pauses, so that neither affects a lesson's scripted lines.
    pub(crate) fn reset_for_script(&mut self) {
        (self.console.node, self.controls.selected, self.console.follows_redirects) =
            (None, None, true);
        self.console.fallback_node =
            crate::simulation::console::fallback_node::FallbackNode::default();
        self.playback.pause();
    }

    /// Rebuilds the run up to the start of `part`, so that every student begins the part in the same state.
    pub(crate) fn rebuild_run_for_part(&mut self, lesson: &Lesson, part: usize) {
        self.reset_for_script();
        // An `again` line resets the run, so the parts before the last such line can be skipped.
        let restarts = |nth: &usize| lesson.parts[*nth].setup.contains(&LessonLine::Restart);
        let first = (1..=part).rev().find(restarts).unwrap_or(0);
        if let Some(next) = self
            .lesson_state()
            .part_after_prediction()
            .filter(|next| first < *next && *next <= part)
        {
            for lesson_part in &lesson.parts[next..=part] {
                self.perform_all(&lesson_part.setup);
            }
            return;
        }
        self.perform_all(&[LessonLine::Restart]);
        for (nth, lesson_part) in lesson.parts.iter().enumerate().take(part + 1).skip(first) {
            if nth != 0 {
                self.perform_all(&lesson_part.setup);
            }
            if let (true, Task::Predict(predict)) = (nth < part, &lesson_part.task) {
                self.lesson_handler().advance_lead_in();
                self.perform_all(&predict.run);
            }
        }
    }

    /// Moves to `part` while an exercise is being replayed.
    pub(crate) fn replay_to_part(&mut self, lesson: &Lesson, part: usize) {
        let Some(at) = self.lessons.active.as_mut().filter(|at| at.part != part) else { return };
        // Parts that only have text to read were skipped, so fill in their start points.
        if let Some(first) = at.part_starts.first().copied() {
            at.part_starts.resize(part, first);
        }
        self.enter_part(lesson, part);
    }

    /// Opens the hand-in dialog with the work done so far.
    pub(crate) fn show_hand_in(&mut self) {
        if let Some(attempt) = self.lesson_handler().attempt_mut() {
            attempt.was_at_end = true;
        }
        self.show_hand_in_of(self.assigned_position().is_some());
    }

    /// Opens an assignment link. It always asks for the name, because another student may be using this browser.
    pub(crate) fn open_assignment(&mut self, parsed: Result<Assignment, AssignmentError>) {
        self.show_assignment();
        self.lesson_handler().find_legacy_attempts();
        match parsed.map(OpenAssignment::new) {
            Ok(opened) => {
                let same = self.lessons.assignment.take().filter(|open| open.link == opened.link);
                let assignment = same.unwrap_or(opened);
                self.lessons.assignment = Some(OpenAssignment { asks_name: true, ..assignment });
            }
            Err(error) => self.lessons.assignment_error = Some(error),
        }
    }

    pub(crate) fn on_assignment(&mut self, msg: AssignmentMessage) {
        if self.lessons.assignment.is_none() {
            return;
        }
        self.lesson_handler().note_end_reached();
        match msg {
            AssignmentMessage::List => self.show_assignment(),
            AssignmentMessage::ChangeName => {
                self.show_assignment();
                self.lessons.assignment.iter_mut().for_each(|it| it.asks_name = true);
            }
            AssignmentMessage::Begin(nth) => self.begin_assigned(nth),
            AssignmentMessage::HandIn => self.show_hand_in_of(true),
            AssignmentMessage::Leave => self.leave_assignment(),
        }
    }

    fn show_assignment(&mut self) {
        self.lesson_handler().save_attempt();
        (self.lessons.offered, self.lessons.exercise_error, self.lessons.assignment_error) =
            (None, None, None);
        self.lessons.assignment.iter_mut().for_each(|it| it.asks_name = it.student.is_none());
        self.show_dialog(Some(Dialog::Exercise));
    }

    /// Checks the entered answers, and shows the hand-in for the whole assignment or for the open exercise alone.
    fn show_hand_in_of(&mut self, is_assignment: bool) {
        // A hand-in without the built-in lessons would leave out work; the list says what is missing.
        if is_assignment && self.lessons.assignment_lacks_lessons() {
            return self.show_assignment();
        }
        if !is_assignment || self.assigned_position().is_some() {
            super::drafts::check_open_exercise(self);
        }
        if is_assignment {
            super::drafts::check_other_exercises(self);
        }
        self.lesson_handler().save_attempt();
        self.lessons.assignment.iter_mut().for_each(|it| it.is_handing_in = is_assignment);
        self.show_dialog(Some(Dialog::HandIn));
    }

    /// Continues as this student. An exercise that another student has open is saved and closed.
    fn set_assignment_student(&mut self, name: String) {
        if self.open_attempt().is_some_and(|attempt| !attempt.belongs_to(&name)) {
            self.leave_lesson();
        }
        let Some(assignment) = &mut self.lessons.assignment else { return };
        (assignment.student, assignment.has_attempts) = (Some(name.clone()), false);
        let link = assignment.link.clone();
        self.effects.persist(LINK_KEY, link.clone());
        self.effects.push(Effect::SetTabValue { key: LINK_KEY.into(), value: Some(link) });
        self.effects.push(Effect::SetTabValue { key: STUDENT_KEY.into(), value: Some(name) });
        // Takes the link out of the address, so that a reload does not ask for the name again.
        self.effects.push(Effect::UpdateHistory(HistoryUpdate::Replace, self.labs.open().lab.0));
        self.show_assignment();
    }

    fn leave_assignment(&mut self) {
        if self.assigned_position().is_some() {
            self.leave_lesson();
        }
        self.lessons.assignment = None;
        self.effects.push(Effect::RemovePreference(LINK_KEY.into()));
        for key in [LINK_KEY, STUDENT_KEY] {
            self.effects.push(Effect::SetTabValue { key: key.into(), value: None });
        }
        self.show_dialog(None);
    }

    pub(crate) fn begin_assigned(&mut self, nth: usize) {
        let Some(assignment) = &self.lessons.assignment else { return };
        let (Some(assigned), Some(name)) =
            (assignment.exercises.get(nth), assignment.student.clone())
        else {
            return;
        };
        let Some(lesson) = assigned.lesson(&self.lessons).ok().cloned() else {
            return;
        };
        let handout = assigned.handout.clone();
        let variant = assignment.variant(&lesson);
        let options = (assignment.withholds_solutions, assignment.has_points);
        if self
            .open_attempt()
            .is_some_and(|it| it.belongs_to(&name) && assignment.matches(&lesson, it))
        {
            self.show_dialog(None);
        } else {
            self.begin_attempt(lesson.clone(), &handout, name, variant);
        }
        let is_begun = |it: &&mut StudentAttempt| it.hand_in.exercise == lesson.digest;
        let mut lessons = self.lesson_handler();
        let Some(attempt) = lessons.attempt_mut().filter(is_begun) else { return };
        (attempt.withholds_solutions, attempt.log.has_points) = options;
        let Some(assignment) = &mut self.lessons.assignment else { return };
        assignment.has_attempts = false;
        self.resume_skipped_task(&lesson);
    }

    /// A student who was at the end continues at the first unsolved task, unless the open part is one.
    fn resume_skipped_task(&mut self, lesson: &Lesson) {
        let Some(attempt) = self.open_attempt().filter(|attempt| attempt.was_at_end) else {
            return;
        };
        let unsolved: Vec<usize> =
            tasks(lesson).filter(|part| !attempt.has_solved(*part)).collect();
        let Some(&part) = unsolved.first().filter(|_| !unsolved.contains(&attempt.part)) else {
            return;
        };
        let work = attempt.hand_in.parts.iter().find(|work| work.part == part).cloned();
        self.go_to_part(part);
        if let Some(work) = work {
            self.resume_part(&work);
        }
    }

    /// Reads the student's attempts when they are missing, and while a dialog shows them: another tab may add work.
    pub(crate) fn refresh_assignment(&mut self) {
        let is_shown = matches!(self.page.dialog, Some(Dialog::Exercise | Dialog::HandIn));
        let Some(assignment) =
            self.lessons.assignment.as_ref().filter(|it| is_shown || !it.has_attempts)
        else {
            return;
        };
        let Some(name) =
            assignment.student.clone().filter(|_| !self.lessons.assignment_lacks_lessons())
        else {
            return;
        };
        let lesson = |it: &AssignedExercise| it.lesson(&self.lessons).ok().cloned();
        let lessons: Vec<Option<Lesson>> = assignment.exercises.iter().map(lesson).collect();
        for (nth, lesson) in lessons.into_iter().enumerate() {
            let attempt = lesson.and_then(|lesson| {
                let variant = self.lessons.assignment.as_ref()?.variant(&lesson);
                self.saved_attempt(&name, &lesson, &variant)
            });
            let Some(assignment) = &mut self.lessons.assignment else { return };
            assignment.exercises[nth].attempt = attempt;
        }
        let Some(assignment) = &mut self.lessons.assignment else { return };
        assignment.has_attempts = true;
    }
}

/// Converts work on an earlier version into work on `exercise`, and grades it again with that exercise's checks.
fn regraded(earlier: StudentAttempt, exercise: &Lesson) -> Option<StudentAttempt> {
    let hand_in = HandIn { exercise: exercise.digest.clone(), ..earlier.hand_in };
    let part = earlier.part.min(exercise.parts.len() - 1);
    let text = if exercise.id == CUSTOM_ID { exercise.text.clone() } else { String::new() };
    score_replay::regraded(exercise, StudentAttempt { text, hand_in, part, ..earlier }).ok()
}
