//! Opens a lesson, moves through its parts and leaves it. A lesson's scripted lines act through the console and the
//! controls.

mod lines;
mod prediction;

use super::{course_steps, lab, presentation, stage};
use crate::Session;
use crate::formats::{AnswerValue, CUSTOM_ID, Handout, Lesson};
use crate::labs::undo::history::UndoHistory;
use crate::lessons::bookmark::Bookmark;
use crate::lessons::{ActiveLesson, LessonVisit, PartPhase, PartStart, StudentAttempt};
use crate::simulation::console::shell::suggest::Suggestion;
use crate::simulation::run::Run;
use crate::simulation::run::operations::sample::running_manager;
use slotlab_client_tools::compose::labs::LABS;
use slotlab_common::primitives::Seed;
use slotlab_engine::timeline::RecordingContext;
use slotlab_ui_protocol::effect::{Effect, HistoryUpdate};
use slotlab_ui_protocol::messages::lab_store::RunRef;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::page::{Dialog, StageKind};

/// Wall-clock microseconds after the last narrated event, after which the rest of a prediction is skipped.
const SKIP_REST_AFTER_US: u64 = 2_500_000;

impl Session {
    /// Handles a lesson message.
    pub(crate) fn on_lesson_message(&mut self, message: LessonsMessage) {
        let leaves_task = matches!(
            message,
            LessonsMessage::Next | LessonsMessage::HandIn | LessonsMessage::Assignment(_)
        ) || matches!((&message, &self.lessons.active), (LessonsMessage::GoToPart(part), Some(at)) if *part != at.part);
        if leaves_task && self.open_attempt().is_some() && self.lesson_handler().settle() {
            self.playback_handler().follow_cursor();
        }
        match message {
            LessonsMessage::Fetched(lang, text) => {
                self.lesson_handler().load_library(lang, text.as_deref());
                if self.lessons.presentation.is_some() {
                    presentation::translate(self);
                }
            }
            LessonsMessage::Fetch => {
                (self.lessons.requested_lang, self.lessons.has_load_failed) = (None, false)
            }
            LessonsMessage::Search(words) => self.lessons.search(words),
            LessonsMessage::Enter(id) => lab::open(self, &id),
            LessonsMessage::Leave => self.leave_lesson(),
            LessonsMessage::SelectPrediction(choice) => {
                if let Some(PartPhase::Predicting { guess }) =
                    self.lessons.active.as_mut().map(|at| &mut at.phase)
                {
                    *guess = Some(choice);
                }
            }
            LessonsMessage::ConfirmPrediction => self.run_prediction(),
            LessonsMessage::SkipToEnd => self.finish_prediction(),
            LessonsMessage::Next if self.lessons.presentation.is_some() => {
                presentation::next_slide(self)
            }
            LessonsMessage::GoToPart(part) if self.lessons.presentation.is_some() => {
                presentation::go_to_part(self, part)
            }
            LessonsMessage::Next => self.go_to_next_part(),
            LessonsMessage::GoToPart(part) => self.go_to_part(part),
            LessonsMessage::Hint => self.lesson_handler().open_hint(),
            LessonsMessage::ScrollToFollowUp => {
                self.lessons.open_follow_up();
                self.effects.push(Effect::ScrollToTop("why"));
            }
            LessonsMessage::AnswerFollowUp(answer) => {
                self.lessons.active.iter_mut().for_each(|at| at.follow_up_answer = Some(answer));
                self.lesson_handler().record_answer(AnswerValue::Why(answer));
                self.effects.push(Effect::ScrollIntoView("why-says"));
            }
            LessonsMessage::RunLine(line) => lines::press(self, &line),
            LessonsMessage::Present(id) => self.present(&id),
            LessonsMessage::SetVoteCount(choice, votes) => {
                self.lessons.presentation.iter_mut().for_each(|it| it.set_votes(choice, votes))
            }
            LessonsMessage::Accept(name) => self.start_offered_exercise(&name),
            LessonsMessage::HandIn => self.show_hand_in(),
            LessonsMessage::SaveHandIn => self.lesson_handler().save_hand_in(),
            LessonsMessage::SaveProgress => self.lesson_handler().export_progress(),
            LessonsMessage::Assignment(msg) => self.on_assignment(msg),
        }
    }

    /// Runs after every message. Fetches the lessons if they are needed, and records the learner's progress.
    pub(crate) fn sync_lessons(&mut self) {
        let lang = self.page.lang;
        let dialog_needs_lessons = matches!(
            self.page.dialog,
            Some(
                Dialog::Lessons
                    | Dialog::Drill
                    | Dialog::Exercise
                    | Dialog::Classroom
                    | Dialog::Embed
            )
        );
        let is_embedded =
            self.embed.pending_article.as_ref().is_some_and(|it| !it.lesson.is_empty());
        let is_explaining =
            self.simulation.why_question.is_some() || self.tools.builder.steps().is_some();
        let is_pending = self.lessons.course_state.pending.is_some();
        let needs_lessons = dialog_needs_lessons
            || self.classroom.feedback.is_active()
            || self.classroom.has_unsaved_change()
            || is_pending
            || is_embedded
            || is_explaining
            || self.lesson_visit().is_some();
        let loaded_lang = self.lessons.loaded_library.as_ref().map(|(lang, _)| *lang);
        if needs_lessons && loaded_lang != Some(lang) && self.lessons.requested_lang != Some(lang) {
            self.lessons.requested_lang = Some(lang);
            self.effects.push(Effect::FetchLessons(lang));
        }
        self.sync_open_lesson();
        course_steps::sync_pending(self);
        self.check_part_progress();
        if self.lessons.presentation.is_some() {
            presentation::sync(self);
        }
        if self.lessons.active.is_some() {
            self.lesson_handler().record_step();
        }
        if self.lessons.assignment.is_some() {
            self.refresh_assignment();
        }
    }

    /// Starts a lesson in a new lab, at the part that the learner had reached. `attempt` is the student's work if the
    /// lesson is a handed-out exercise. `presented_part` is the part to show if it is being presented.
    pub(crate) fn start_lesson(
        &mut self,
        id: &str,
        attempt: Option<StudentAttempt>,
        presented_part: Option<usize>,
    ) {
        let (lesson, values) =
            match self.lessons.instantiate(id, attempt.as_ref(), presented_part.is_some()) {
                Some(Ok(instance)) => instance,
                Some(Err(error)) => return lab::report_error(self, error),
                None => return,
            };
        let Some(files) = lesson.lab_files(self.page.lang) else { return };
        let return_to = lab::leave_for_lesson(self);
        if attempt.is_none() && presented_part.is_none() {
            lab::discard_unfinished(self, id);
        }
        self.show_dialog(None);
        let (student_seed, attempt_part) =
            (attempt.as_ref().map(|own| own.hand_in.seed), attempt.as_ref().map(|own| own.part));
        match lesson.run.as_ref().and_then(|run| run.context.as_deref()) {
            // The page stays in the student's language, whichever the teacher's had.
            Some(own) => self.new_lab_from_setting(Some(&RecordingContext {
                lang: String::new(),
                ..own.clone()
            })),
            None => self.new_lab(files),
        }
        let lab = self.labs.open().lab;
        if let Some(own) = self.labs.get_mut(lab) {
            let attempt = attempt.map(Box::new);
            let visit =
                LessonVisit { return_to, presented_part, attempt, ..LessonVisit::default() };
            own.lesson = Some(LessonVisit { id: id.to_owned(), ..visit });
        }
        let incident_seed =
            values.as_ref().filter(|_| lesson.is_incident()).map(|it| lesson.seed_for(&it.name));
        let seed = Seed(
            student_seed.or(lesson.seed).or(incident_seed).unwrap_or(crate::labs::editor::SEED),
        );
        let Some(run) = lab::first_run(self, &lesson, seed) else { return };
        self.enter_run(RunRef { lab, run: 0 }, run);
        self.effects.push(Effect::UpdateHistory(HistoryUpdate::Push, lab.0));
        self.lessons.script_error = None;
        self.navigation.show_cluster(lesson.parts[0].view.kind);
        let run_id = self.run.as_ref().map_or(0, Run::instance_id);
        self.lessons.instantiated = values.is_some().then(|| lesson.clone());
        self.lessons.active = Some(ActiveLesson {
            values,
            ..ActiveLesson::new(id, lab, run_id, return_to, presented_part.is_some())
        });
        if student_seed.is_some() {
            self.reset_for_script();
        }
        self.perform_all(&lesson.setup);
        let next = attempt_part
            .or(presented_part)
            .unwrap_or_else(|| self.lessons.part_to_continue(&lesson));
        let next = next.max(lesson.steps().start);
        self.advance_to_part(&lesson, next.min(lesson.parts.len() - 1), attempt_part.is_none());
        self.lesson_handler().note_progress(next);
    }

    /// Runs through the earlier parts to the start of `part`. With `plays`, it also plays their predictions.
    fn advance_to_part(&mut self, lesson: &Lesson, part: usize, plays: bool) {
        for before in 0..part {
            self.enter_part(lesson, before);
            if plays {
                self.skip_prediction(&lesson.parts[before].task);
                course_steps::solve_earlier(self, lesson, before, part);
            }
        }
        self.enter_part(lesson, part);
    }

    /// Brings the run to the start of a part and shows that part.
    pub(crate) fn enter_part(&mut self, lesson: &Lesson, part: usize) {
        let is_rebooted = self.lessons.active.as_ref().is_some_and(|at| at.is_rebooted);
        if let Some(attempt) = self.open_attempt().filter(|_| is_rebooted) {
            // The grader starts from the exercise's own files, and so must the student.
            return self.start_lesson(
                &lesson.id,
                Some(StudentAttempt { part, ..attempt.clone() }),
                None,
            );
        }
        let known_start =
            self.lessons.active.as_ref().and_then(|at| at.part_starts.get(part).copied());
        self.playback.pause();
        self.undo.history = UndoHistory::default();
        if let (Some(begin), Some(run)) = (known_start, &mut self.run) {
            run.rewind_to_mark(&begin.mark);
            run.refresh_derived_state();
        } else if part != 0 && self.open_attempt().is_some() {
            self.rebuild_run_for_part(lesson, part);
        } else {
            // Playback may have run past the watched part's end. Drop that, so the first action starts no branch.
            if let Some(run) = &mut self.run {
                run.rewind_to_mark(&run.mark());
                run.refresh_derived_state();
            }
            self.perform_all(&lesson.parts[part].setup);
        }
        self.navigation.open(slotlab_ui_protocol::page::Topic::Failover);
        stage::show_part(self, lesson, part);
        let Some(stage) = self.lesson_handler().begin_part(lesson, part) else { return };
        self.playback_handler().follow_cursor();
        self.simulation.narration.on_cursor_moved();
        super::screen::begin_part(self);
        // Wait for the first action, so that the cluster does not change while the learner reads the exercise.
        self.simulation.awaits_first_action = stage == PartPhase::Working;
        (self.notice, self.controls.selected) = (None, None);
        // The author's console had moved on from a dead node, so move the student's console too.
        if let (Some(_), Some(Suggestion::Fallback { to, .. })) =
            (&lesson.run, self.prompt_suggestion())
        {
            self.console.node = Some(to);
        }
        self.undo.history.hide_toast();
        self.effects.push(Effect::ResetTextScroll);
        self.effects.push(Effect::Focus("lesson-title"));
    }

    /// Moves to the next part. After the last one, it shows the hand-in or the list of lessons.
    fn go_to_next_part(&mut self) {
        if let Some(step) = self.lessons.course_step() {
            return course_steps::next(self, step);
        }
        let Some((lesson, at)) = self.lessons.open_lesson() else { return };
        let (lesson, next, current_phase) = (lesson.clone(), at.part + 1, at.phase);
        self.lesson_handler().record_work();
        // The next part begins where this one ended. After the last part, the learner's later actions stay.
        let continues = next < lesson.parts.len() || self.open_attempt().is_some();
        if continues && matches!(current_phase, PartPhase::Watched(_)) {
            self.finish_prediction();
        }
        self.lesson_handler().note_progress(next);
        self.lessons.search_text.clear();
        match next < lesson.parts.len() {
            true => {
                lab::save_snapshot(self);
                self.enter_part(&lesson, next);
                course_steps::push_history(self);
            }
            false if self.open_attempt().is_some() => self.show_hand_in(),
            false => self.show_dialog(Some(slotlab_ui_protocol::page::Dialog::Lessons)),
        }
    }

    /// Goes to the start of a part, unless the part is still locked.
    pub(crate) fn go_to_part(&mut self, part: usize) {
        let Some((lesson, at)) = self.lessons.open_lesson() else { return };
        let (lesson, from) = (lesson.clone(), at.part);
        let is_over = at.phase.is_finished();
        let is_locked = self.parts_passed() < part && !lesson.is_excerpt();
        if is_locked || !lesson.steps().contains(&part) {
            return;
        }
        self.lesson_handler().record_work();
        self.lesson_handler().note_progress(from + usize::from(is_over));
        self.show_dialog(None);
        lab::save_snapshot(self);
        for next in part.min(from + 1)..=part {
            if from < next && self.open_attempt().is_none() {
                self.skip_prediction(&lesson.parts[next - 1].task);
            }
            self.enter_part(&lesson, next);
        }
        if from != part {
            course_steps::push_history(self);
        }
    }

    /// Closes the lesson and returns to the lab that was open before it.
    pub(crate) fn leave_lesson(&mut self) {
        let Some(LessonVisit { mut return_to, attempt, .. }) = self.lesson_visit().cloned() else {
            return;
        };
        lab::close(self);
        self.navigation.show_cluster(StageKind::Ring);
        // An exercise opened from a link replaced a lab that the user never saw, so prefer the latest lab.
        let is_used = |run_ref: RunRef| self.labs.get(run_ref.lab).is_some_and(|lab| lab.is_used());
        if attempt.is_some() && !return_to.is_some_and(is_used) {
            return_to = self.labs.latest_run().or(return_to);
        }
        self.show_dialog(None);
        match return_to.filter(|run_ref| self.labs.get(run_ref.lab).is_some()) {
            Some(run_ref) => {
                self.go_to(run_ref);
                // The first action resumes playback, so that the user sees its consequences.
                self.simulation.awaits_first_action = true;
            }
            None => {
                self.begin_built_in_lab(&LABS[0]);
            }
        }
        let open = return_to.map_or(self.labs.open().lab, |run_ref| run_ref.lab);
        self.effects.push(Effect::UpdateHistory(HistoryUpdate::Replace, open.0));
        self.effects.push(Effect::Focus("stage"));
    }

    /// Updates the open lesson after the user switches labs, returns to a lesson's lab or reboots its files.
    pub(crate) fn sync_open_lesson(&mut self) {
        let lab = self.labs.open().lab;
        if self.opening.is_some() {
            return;
        }
        if self.lessons.active.as_ref().is_some_and(|at| at.lab != lab) {
            self.lessons.active = None;
        }
        if self.lessons.active.is_none() && self.lesson_visit().is_some() {
            self.migrate_open_lesson();
        }
        let run_id = self.run.as_ref().map_or(0, Run::instance_id);
        match (&mut self.lessons.active, &self.run) {
            (None, Some(_)) => {
                let Some(visit) = self.lesson_visit().cloned() else { return };
                if visit.presented_part.is_some() {
                    if self.lessons.loaded_library.is_some() {
                        presentation::restore(self, visit);
                    }
                    return;
                }
                let LessonVisit { id, attempt, .. } = visit;
                if let Some(attempt) = attempt.as_ref().filter(|_| id == CUSTOM_ID) {
                    self.lessons.set_custom_exercise(&Handout::File(attempt.text.clone()));
                }
                if self.lessons.named(&id).is_some() && !self.open_at_bookmark() {
                    self.start_lesson(&id, attempt.map(|attempt| *attempt), None);
                }
            }
            (Some(at), Some(run)) if at.run_instance_id != run_id => {
                (at.run_instance_id, at.is_rebooted) = (run_id, true);
                let begin = PartStart { mark: run.mark(), at: run.start(), log_len: 0 };
                at.part_starts = vec![begin; at.part + 1];
            }
            _ => {}
        }
    }

    /// Resumes the lesson at its bookmark. False if there is no bookmark for this run and lesson version.
    fn open_at_bookmark(&mut self) -> bool {
        let bookmark = self.lesson_visit().and_then(|it| it.bookmark.clone());
        let Some(bookmark) = bookmark else { return false };
        let Bookmark { digest, mut active, console_node, screen } = *bookmark;
        let is_current =
            self.lessons.named(&active.id).is_some_and(|lesson| lesson.digest == digest);
        let run = self
            .run
            .as_ref()
            .filter(|run| is_current && run.instance_id() == active.run_instance_id);
        let Some(run) = run else { return false };
        // Earlier parts began in other branches, so wait until those have been replayed.
        if run.pending_branch_count() == 0 {
            // Earlier versions saved no names, and may have refused an answer that is right.
            if let Some(begin) = active
                .part_start()
                .filter(|_| active.servers.is_empty() && !active.expected.is_empty())
            {
                active.servers =
                    crate::lessons::handler::server_names(run, begin, &active.expected);
                active.checked_at = (slotlab_engine::timeline::BranchId(0), 0, 0);
            }
            self.console.node = console_node;
            self.lessons.active = Some(ActiveLesson { lab: self.labs.open().lab, ..active });
            self.lessons.reinstantiate();
            return super::screen::restore(self, screen);
        }
        true
    }

    /// Runs one scripted lesson line. Returns the error message if it fails.
    pub(crate) fn perform(&mut self, line: &LessonLine) -> Option<String> {
        lines::perform(self, line)
    }

    /// Runs scripted lesson lines with playback paused, so that only the lines themselves advance time.
    pub(crate) fn perform_all(&mut self, lines: &[LessonLine]) {
        self.playback.pause();
        // The prompt's history must not have the commands that cause an incident.
        let has_incident = |it: &Lesson| it.parts.iter().any(|part| part.view.is_incident);
        let is_secret = self.lessons.open_lesson().is_some_and(|it| has_incident(it.0));
        let line_editor = is_secret.then(|| self.console.line_editor.clone());
        for line in lines {
            if let Some(error) = self.perform(line) {
                self.lessons.script_error = Some(error);
            }
        }
        if let Some(line_editor) = line_editor {
            self.console.line_editor = line_editor;
        }
    }

    /// Checks whether the watched prediction has ended, or whether the exercise has been solved.
    pub(crate) fn check_part_progress(&mut self) {
        self.lesson_handler().check_gradable();
        let (Some(run), Some(at)) = (&self.run, &self.lessons.active) else { return };
        let is_layout_changing = !self.lessons.is_headless
            && (self.controls.migration.is_some() || running_manager(run.world()).is_some());
        match at.phase {
            PartPhase::Watching(prediction) => {
                let now = run.world().now();
                let is_narrated = run
                    .all_narration_steps()
                    .iter()
                    .all(|step| step.at <= now || prediction.end < step.at);
                let has_acted = run.timeline().actions().iter().all(|(when, _)| *when <= now);
                let is_idle = self.playback.auto_speed.is_idle_for(SKIP_REST_AFTER_US);
                if prediction.end <= now
                    || (self.playback.playing && is_narrated && has_acted && is_idle)
                {
                    self.finish_prediction();
                }
            }
            // Work that the grader would reject does not count as solved, even if its checks pass.
            PartPhase::Working if at.error.is_some() || at.debrief.is_some() => {}
            // Wait for the layout change to end, so that the step's figures do not depend on the frame rate.
            PartPhase::Working
                if is_layout_changing
                    && self.lesson_state().part().is_some_and(|it| it.rule.is_some()) => {}
            PartPhase::Working => self.lesson_handler().check_work(),
            PartPhase::Solved if self.lesson_state().is_scored() => {
                self.lesson_handler().check_work()
            }
            PartPhase::Reading
            | PartPhase::Predicting { .. }
            | PartPhase::Watched(_)
            | PartPhase::Solved => {}
        }
    }

    fn present(&mut self, id: &str) {
        let custom = self
            .classroom
            .chosen
            .as_ref()
            .filter(|custom| custom.id == CUSTOM_ID && id == CUSTOM_ID);
        let lesson = custom.or_else(|| self.lessons.named(id)).cloned();
        if !lesson.is_some_and(|it| presentation::present_lesson(self, &it, 0)) {
            presentation::show_error(self, "present-unavailable");
        }
    }
}
