//! Handles exercises and assignments: a student opens, resumes and hands them in, and a teacher drafts them, collects
//! the hand-ins and watches their runs.

use crate::Session;
use crate::classroom::backup::is_backup;
use crate::classroom::draft::ExerciseDraft;
use crate::classroom::score_replay;
use crate::effects::{Effect, HistoryUpdate};
use crate::lessons::PartPhase;
use crate::lessons::assignment::{AssignedExercise, FRAME_STUDENT_KEY, LINK_KEY, OpenAssignment, STUDENT_KEY, tasks};
use crate::lessons::attempt::StudentAttempt;
use slotlab_client_tools::compose::Files;
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::msg::class::AssignmentMsg;
use slotlab_ui_protocol::page::Dialog;
use crate::formats::assignment::AssignmentError;
use crate::formats::hand_in::name;
use crate::formats::{AnswerLog, HandIn, Handout, Homework, Lesson, LessonLine, OWN, Task, Work};
use slotlab_ui_protocol::msg::author::AuthorMsg;
use slotlab_ui_protocol::msg::classroom::ClassroomMsg;

impl Session {
    /// Offers the exercise from a link or a file in a dialog that first asks for the student's name.
    pub(crate) fn open_handout(&mut self, handout: Handout) {
        let open =
            self.class.custom_exercise.clone().filter(|_| self.class.is_custom_exercise_open());
        self.class.flaw = None;
        self.class.set_custom_exercise(&handout);
        self.class.offered_file = self.class.custom_exercise.clone();
        self.class.custom_exercise = open.or(self.class.custom_exercise.take());
        self.lessons().find_legacy_attempts();
        self.class.offered = Some(handout);
        self.show_dialog(Some(Dialog::Exercise));
    }

    /// Starts the offered exercise or assignment as the student with this name.
    pub(crate) fn start_offered_exercise(&mut self, own_name: &str) {
        let own_name = name(own_name);
        let lesson = self.class.offered_lesson().cloned();
        let is_assignment = self.class.offered.is_none() && self.class.assignment.is_some();
        if own_name.is_empty() || (lesson.is_none() && !is_assignment) {
            return;
        }
        self.effects.persist("student", own_name.clone());
        if self.article.is_some() {
            let value = Some(own_name.clone());
            self.effects.push(Effect::Note { key: FRAME_STUDENT_KEY.into(), value });
        }
        self.class.student.clone_from(&own_name);
        match lesson.zip(self.class.offered.take()) {
            Some((lesson, handout)) => {
                self.begin_attempt(lesson, &handout, own_name, String::new())
            }
            None => self.set_assignment_student(own_name),
        }
    }

    /// Begins an exercise, or continues this student's saved work on it.
    fn begin_attempt(
        &mut self,
        lesson: Lesson,
        handout: &Handout,
        own_name: String,
        variant: String,
    ) {
        let (id, digest) = (lesson.id.clone(), lesson.digest.clone());
        let seed = lesson.seed_for(&own_name);
        // Save the open exercise first, because it may be the one that is about to be loaded.
        self.lessons().save_attempt();
        let saved = self.saved_attempt(&own_name, &lesson, &variant);
        let draw = if lesson.is_individual() { self.class.draw.clone() } else { String::new() };
        let log = AnswerLog { variant, draw, ..AnswerLog::default() };
        let values = saved.as_ref().map_or(&log, |it| &it.log).value_seed();
        if let Err(error) = lesson.for_student(&own_name, &values) {
            return super::lab::report_error(self, error);
        }
        let mut text = String::new();
        if let Handout::File(file) = handout {
            text.clone_from(file);
            super::lab::replace_custom_exercise(self, lesson);
        }
        let hand = HandIn { name: own_name, exercise: digest, seed, ..HandIn::default() };
        let given = StudentAttempt {
            text,
            ..saved.unwrap_or(StudentAttempt { hand, log, ..StudentAttempt::default() })
        };
        let work = given.hand.works.iter().find(|work| work.part == given.part).cloned();
        self.start_lesson(&id, Some(given), None);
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
        self.lessons()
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
            .find_map(|it| self.lessons().merged_attempt(name, it, variant))?;
        let given = regraded(earlier, exercise)?;
        self.records().save_copy(&given.id(), &given, &[]);
        Some(given)
    }

    /// Moves the work in the open lab to the current version of its lesson, which a reload may have brought.
    #[inline(never)] // Keeps the grader out of the page's first download.
    pub(crate) fn migrate_open_lesson(&mut self) {
        super::course_steps::migrate_retired_steps(self);
        let Some(visit) =
            self.shelf.get_mut(self.shelf.open().lab).and_then(|it| it.lesson.as_mut())
        else {
            return;
        };
        if let Some(given) = visit.given.as_ref().filter(|_| visit.id != OWN) {
            // Assigned work stays in the edition in which it began.
            let is_begun = |it: &&Lesson| it.versions().any(|it| it == given.hand.exercise);
            let Some(begun) = self.class.built_in().find(is_begun) else { return };
            visit.id.clone_from(&begun.id);
            visit.bookmark.iter_mut().for_each(|it| it.at.id.clone_from(&visit.id));
        }
        let Some(lesson) = self.class.named(&visit.id) else { return };
        let is_earlier = |digest: &str| lesson.replaces().any(|it| it == digest);
        if let Some(given) = visit.given.as_deref_mut().filter(|it| is_earlier(&it.hand.exercise)) {
            let Some(regraded) = regraded(given.clone(), lesson) else { return };
            *given = regraded;
        }
        let Some(bookmark) = visit
            .bookmark
            .as_mut()
            .filter(|it| is_earlier(&it.digest) && lesson.continues_run(&it.digest, it.at.part))
            // Corrected questions get their answers when the part begins again.
            .filter(|it| lesson.questions(it.at.part).is_empty())
        else {
            return;
        };
        bookmark.digest.clone_from(&lesson.digest);
        let is_unsolved = visit.given.as_ref().is_some_and(|it| !it.has_solved(bookmark.at.part));
        if is_unsolved && bookmark.at.stage == PartPhase::Solved {
            bookmark.at.stage = PartPhase::Work;
        }
    }

    /// Replays the student's saved work in the part that has just begun.
    pub(super) fn resume_part(&mut self, work: &Work) {
        let Some(at) = self.class.at.as_mut().filter(|at| at.part == work.part) else { return };
        at.hints = work.hints;
        let (Some(begin), Some(run)) = (at.begin(), &mut self.run) else { return };
        if work.acts.is_empty() || work.validate(run.world().spec(), 0).is_err() {
            return;
        }
        for (at, action) in &work.acts {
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
        (self.asked, self.selected, self.follow) = (None, None, true);
        self.fallback_node =
            crate::simulation::console::fallback_node::FallbackNode::default();
        self.playback.pause();
    }

    /// Rebuilds the run up to the start of `part`, so that every student begins the part in the same state.
    pub(crate) fn rebuild_run_for_part(&mut self, lesson: &Lesson, part: usize) {
        self.reset_for_script();
        // An `again` line resets the run, so the parts before the last such line can be skipped.
        let is_fresh = |nth: &usize| lesson.parts[*nth].begin.contains(&LessonLine::Again);
        let first = (1..=part).rev().find(is_fresh).unwrap_or(0);
        if let Some(next) =
            self.lesson_state().foreseen().filter(|next| first < *next && *next <= part)
        {
            for own in &lesson.parts[next..=part] {
                self.perform_all(&own.begin);
            }
            return;
        }
        self.perform_all(&[LessonLine::Again]);
        for (nth, own) in lesson.parts.iter().enumerate().take(part + 1).skip(first) {
            if nth != 0 {
                self.perform_all(&own.begin);
            }
            if let (true, Task::Predict(predict)) = (nth < part, &own.task) {
                self.lessons().advance_lead_in();
                self.perform_all(&predict.run);
            }
        }
    }

    /// Moves to `part` while an exercise is being replayed.
    pub(crate) fn replay_to_part(&mut self, lesson: &Lesson, part: usize) {
        let Some(at) = self.class.at.as_mut().filter(|at| at.part != part) else { return };
        // Parts that only have text to read were skipped, so fill in their start points.
        if let Some(first) = at.begins.first().copied() {
            at.begins.resize(part, first);
        }
        self.enter_part(lesson, part);
    }

    /// Opens the hand-in dialog with the work done so far.
    pub(crate) fn show_hand_in(&mut self) {
        if let Some(given) = self.lessons().attempt_mut() {
            given.was_at_end = true;
        }
        self.show_hand_in_of(self.assigned_position().is_some());
    }

    /// Opens an assignment link. It always asks for the name, because another student may be using this browser.
    pub(crate) fn open_assignment(&mut self, read: Result<Homework, AssignmentError>) {
        self.show_assignment();
        self.lessons().find_legacy_attempts();
        match read.map(OpenAssignment::new) {
            Ok(opened) => {
                let same = self.class.assignment.take().filter(|open| open.link == opened.link);
                let assignment = same.unwrap_or(opened);
                self.class.assignment = Some(OpenAssignment { asks_name: true, ..assignment });
            }
            Err(error) => self.class.assignment_error = Some(error),
        }
    }

    pub(crate) fn on_assignment(&mut self, msg: AssignmentMsg) {
        if self.class.assignment.is_none() {
            return;
        }
        self.lessons().note_end_reached();
        match msg {
            AssignmentMsg::List => self.show_assignment(),
            AssignmentMsg::ChangeName => {
                self.show_assignment();
                self.class.assignment.iter_mut().for_each(|it| it.asks_name = true);
            }
            AssignmentMsg::Begin(nth) => self.begin_assigned(nth),
            AssignmentMsg::HandIn => self.show_hand_in_of(true),
            AssignmentMsg::Leave => self.leave_assignment(),
        }
    }

    fn show_assignment(&mut self) {
        self.lessons().save_attempt();
        (self.class.offered, self.class.flaw, self.class.assignment_error) = (None, None, None);
        self.class.assignment.iter_mut().for_each(|it| it.asks_name = it.student.is_none());
        self.show_dialog(Some(Dialog::Exercise));
    }

    /// Checks the entered answers, and shows the hand-in for the whole assignment or for the open exercise alone.
    fn show_hand_in_of(&mut self, assignment: bool) {
        // A hand-in without the built-in lessons would leave out work; the list says what is missing.
        if assignment && self.class.assignment_lacks_lessons() {
            return self.show_assignment();
        }
        if !assignment || self.assigned_position().is_some() {
            super::drafts::check_open_exercise(self);
        }
        if assignment {
            super::drafts::check_other_exercises(self);
        }
        self.lessons().save_attempt();
        self.class.assignment.iter_mut().for_each(|it| it.is_handing_in = assignment);
        self.show_dialog(Some(Dialog::HandIn));
    }

    /// Continues as this student. An exercise that another student has open is saved and closed.
    fn set_assignment_student(&mut self, name: String) {
        if self.open_attempt().is_some_and(|given| !given.is_by(&name)) {
            self.leave_lesson();
        }
        let Some(assignment) = &mut self.class.assignment else { return };
        (assignment.student, assignment.has_attempts) = (Some(name.clone()), false);
        let link = assignment.link.clone();
        self.effects.persist(LINK_KEY, link.clone());
        self.effects.push(Effect::Note { key: LINK_KEY.into(), value: Some(link) });
        self.effects.push(Effect::Note { key: STUDENT_KEY.into(), value: Some(name) });
        // Takes the link out of the address, so that a reload does not ask for the name again.
        self.effects.push(Effect::Address(HistoryUpdate::Same, self.shelf.open().lab.0));
        self.show_assignment();
    }

    fn leave_assignment(&mut self) {
        if self.assigned_position().is_some() {
            self.leave_lesson();
        }
        self.class.assignment = None;
        self.effects.push(Effect::Forget(LINK_KEY.into()));
        for key in [LINK_KEY, STUDENT_KEY] {
            self.effects.push(Effect::Note { key: key.into(), value: None });
        }
        self.show_dialog(None);
    }

    pub(crate) fn begin_assigned(&mut self, nth: usize) {
        let Some(assignment) = &self.class.assignment else { return };
        let (Some(assigned), Some(name)) =
            (assignment.exercises.get(nth), assignment.student.clone())
        else {
            return;
        };
        let Some(lesson) = assigned.lesson(&self.class).ok().cloned() else {
            return;
        };
        let handout = assigned.handout.clone();
        let variant = assignment.variant(&lesson);
        let options = (assignment.withholds_solutions, assignment.has_points);
        if self.open_attempt().is_some_and(|it| it.is_by(&name) && assignment.matches(&lesson, it))
        {
            self.show_dialog(None);
        } else {
            self.begin_attempt(lesson.clone(), &handout, name, variant);
        }
        let is_begun = |it: &&mut StudentAttempt| it.hand.exercise == lesson.digest;
        let mut lessons = self.lessons();
        let Some(given) = lessons.attempt_mut().filter(is_begun) else { return };
        (given.withholds_solutions, given.log.has_points) = options;
        let Some(assignment) = &mut self.class.assignment else { return };
        assignment.has_attempts = false;
        self.resume_skipped_task(&lesson);
    }

    /// A student who was at the end continues at the first unsolved task, unless the open part is one.
    fn resume_skipped_task(&mut self, lesson: &Lesson) {
        let Some(given) = self.open_attempt().filter(|given| given.was_at_end) else { return };
        let unsolved: Vec<usize> = tasks(lesson).filter(|part| !given.has_solved(*part)).collect();
        let Some(&part) = unsolved.first().filter(|_| !unsolved.contains(&given.part)) else {
            return;
        };
        let work = given.hand.works.iter().find(|work| work.part == part).cloned();
        self.go_to_part(part);
        if let Some(work) = work {
            self.resume_part(&work);
        }
    }

    /// Reads the student's attempts when they are missing, and while a dialog shows them: another tab may add work.
    pub(crate) fn refresh_assignment(&mut self) {
        let is_shown = matches!(self.page.dialog, Some(Dialog::Exercise | Dialog::HandIn));
        let Some(assignment) =
            self.class.assignment.as_ref().filter(|it| is_shown || !it.has_attempts)
        else {
            return;
        };
        let Some(name) =
            assignment.student.clone().filter(|_| !self.class.assignment_lacks_lessons())
        else {
            return;
        };
        let lesson = |it: &AssignedExercise| it.lesson(&self.class).ok().cloned();
        let lessons: Vec<Option<Lesson>> = assignment.exercises.iter().map(lesson).collect();
        for (nth, lesson) in lessons.into_iter().enumerate() {
            let attempt = lesson.and_then(|lesson| {
                let variant = self.class.assignment.as_ref()?.variant(&lesson);
                self.saved_attempt(&name, &lesson, &variant)
            });
            let Some(assignment) = &mut self.class.assignment else { return };
            assignment.exercises[nth].attempt = attempt;
        }
        let Some(assignment) = &mut self.class.assignment else { return };
        assignment.has_attempts = true;
    }

    pub(crate) fn update_classroom(&mut self, step: ClassroomMsg) {
        self.desk.state.is_active = true;
        self.classroom().sync_classroom();
        let text = match &step {
            ClassroomMsg::Take(text) => Some(text),
            ClassroomMsg::Files(uploads) if uploads.len() == 1 => uploads[0].text.as_ref().ok(),
            _ => None,
        };
        match (text.filter(|text| is_backup(text)), &step) {
            (Some(backup), _) => self.import_backup(backup),
            (None, ClassroomMsg::Watch(link)) => super::feedback::watch_details(self, link),
            (None, _) => self.classroom().on_classroom(step),
        }
        self.classroom().note_classroom();
    }

    /// At startup, moves the hand-ins that Slotlab 0.1.0 saved for this tab into the gradebook.
    pub(crate) fn resume_classroom(&mut self) {
        let hand_ins = std::mem::take(&mut self.desk.drawer.hand_ins);
        if !hand_ins.is_empty() {
            let upload = |(path, text)| Upload::of_text(path, text);
            self.update_classroom(ClassroomMsg::Files(hand_ins.into_iter().map(upload).collect()));
        }
        self.classroom().sync_classroom();
        self.classroom().review_change(false);
    }

    /// Passes files to the teacher's dialog, which receives all files that are dropped while it is open.
    pub(crate) fn upload_to_classroom(&mut self, files: &Files) {
        let upload = |(path, text): (&str, &str)| Upload::of_text(path, text);
        self.update_classroom(ClassroomMsg::Files(files.iter().map(upload).collect()));
    }

    /// Opens the teacher's dialog and imports the hand-ins from a link.
    pub(crate) fn open_hand_in(&mut self, text: &str) {
        self.show_dialog(Some(Dialog::Desk));
        self.update_classroom(ClassroomMsg::Take(text.into()));
    }

    /// Plays a student's run from its link, and remembers the lab to return to afterwards.
    pub(crate) fn watch_hand_in(&mut self, link: &str) {
        self.desk.lab_before_watching = match (&self.guest, &self.class.at) {
            (Some(guest), _) if guest.student.is_some() => guest.before,
            (_, Some(lesson)) => lesson.back.map(|spot| spot.lab),
            _ => Some(self.shelf.open().lab),
        };
        self.open_recording(link);
        let mut grades = self.desk.marks.0.iter().filter_map(|own| own.came.as_ref().ok());
        self.desk.watched_student = grades.find_map(|grade| {
            let task = grade.tasks.iter().find(|task| task.link == link)?;
            Some((grade.hand.name.clone(), task.way.clone()))
        });
    }

    /// Applies an edit to the teacher's exercise draft and saves the draft.
    pub(crate) fn update_exercise_draft(&mut self, msg: AuthorMsg) {
        self.change_draft(msg);
        if let Some(note) = self.draft.as_ref().map(ExerciseDraft::note) {
            self.effects.push(note);
        }
    }

    fn change_draft(&mut self, msg: AuthorMsg) {
        let life = self.run.as_ref().map_or(0, |run| run.instance_id());
        let Some(draft) =
            self.draft.as_mut().filter(|own| own.life == life && msg != AuthorMsg::Anew)
        else {
            let before = self.draft.take().filter(|it| msg == AuthorMsg::Anew && !it.is_handed_out);
            let moment = self.run.as_ref().zip(self.shared_moment());
            self.draft = moment.map(|(run, it)| ExerciseDraft::new(run, it, before));
            return self.show_dialog(Some(Dialog::Author));
        };
        let (opens, hands_out) = (msg == AuthorMsg::Open, msg == AuthorMsg::HandOut);
        draft.edit(msg, &mut self.effects);
        if hands_out {
            let text = draft.text();
            self.classroom().hand_out_draft(&text);
            self.show_dialog(Some(Dialog::Desk));
        } else if opens {
            self.show_dialog(Some(Dialog::Author));
        }
    }
}

/// Converts work on an earlier version into work on `exercise`, and grades it again with that exercise's checks.
fn regraded(earlier: StudentAttempt, exercise: &Lesson) -> Option<StudentAttempt> {
    let hand = HandIn { exercise: exercise.digest.clone(), ..earlier.hand };
    let part = earlier.part.min(exercise.parts.len() - 1);
    let text = if exercise.id == OWN { exercise.text.clone() } else { String::new() };
    score_replay::regraded(exercise, StudentAttempt { text, hand, part, ..earlier }).ok()
}
