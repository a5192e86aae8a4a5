//! Opens a lesson, moves through its parts and leaves it. A lesson's scripted lines act through the console and the
//! controls.

mod lines;

use super::{course_steps, lab, presentation, stage};
use crate::effects::Effect;
use crate::labs::undo::history::UndoHistory;
use crate::lessons::bookmark::Bookmark;
use crate::lessons::{ActiveLesson, Begin, LessonVisit, PartPhase, PredictionRun, StudentAttempt, with_check_context};
use crate::simulation::console::shell::suggest::Suggestion;
use crate::simulation::ids::RunRef;
use crate::simulation::run::Run;
use crate::simulation::run::operations::sample::running_manager;
use crate::{Session, effects};
use slotlab_client_tools::compose::labs::LABS;
use slotlab_common::primitives::Seed;
use slotlab_ui_protocol::msg::speed::PlaybackSpeed;
use slotlab_ui_protocol::page::{Dialog, StageKind};
use crate::formats::{AnswerValue, Handout, Lesson, LessonLine, OWN, Task};
use slotlab_what_if::checks::CheckContext;
use slotlab_engine::timeline::Setting;
use slotlab_ui_protocol::msg::class::ClassMsg;

/// Wall-clock microseconds after the last narrated event, after which the rest of a prediction is skipped.
const SKIP_REST_AFTER_US: u64 = 2_500_000;

impl Session {
    /// Handles a lesson message.
    pub(crate) fn on_lesson_message(&mut self, step: ClassMsg) {
        let leaves_task = matches!(
            step,
            ClassMsg::Next | ClassMsg::HandIn | ClassMsg::Assignment(_)
        ) || matches!((&step, &self.class.at), (ClassMsg::Part(part), Some(at)) if *part != at.part);
        if leaves_task && self.open_attempt().is_some() && self.lessons().settle() {
            self.playback_handler().follow_cursor();
        }
        match step {
            ClassMsg::Book(lang, text) => {
                self.lessons().load_library(lang, text.as_deref());
                if self.class.presentation.is_some() {
                    presentation::translate(self);
                }
            }
            ClassMsg::Fetch => (self.class.requested_lang, self.class.failed) = (None, false),
            ClassMsg::Search(words) => self.class.search(words),
            ClassMsg::Enter(id) => lab::open(self, &id),
            ClassMsg::Leave => self.leave_lesson(),
            ClassMsg::Guess(choice) => {
                if let Some(PartPhase::Ask { guess }) =
                    self.class.at.as_mut().map(|at| &mut at.stage)
                {
                    *guess = Some(choice);
                }
            }
            ClassMsg::Lock => self.run_prediction(),
            ClassMsg::End => self.finish_prediction(),
            ClassMsg::Next if self.class.presentation.is_some() => presentation::next_slide(self),
            ClassMsg::Part(part) if self.class.presentation.is_some() => {
                presentation::go_to_part(self, part)
            }
            ClassMsg::Next => self.go_to_next_part(),
            ClassMsg::Part(part) => self.go_to_part(part),
            ClassMsg::Hint => self.lessons().open_hint(),
            ClassMsg::ToWhy => {
                self.class.open_follow_up();
                self.effects.push(Effect::Read("why"));
            }
            ClassMsg::Why(answer) => {
                self.class.at.iter_mut().for_each(|at| at.why = Some(answer));
                self.lessons().record_answer(AnswerValue::Why(answer));
                self.effects.push(Effect::See("why-says"));
            }
            ClassMsg::Do(line) => lines::press(self, &line),
            ClassMsg::Present(id) => self.present(&id),
            ClassMsg::Hands(choice, hands) => {
                self.class.presentation.iter_mut().for_each(|it| it.count(choice, hands))
            }
            ClassMsg::Accept(name) => self.start_offered_exercise(&name),
            ClassMsg::HandIn => self.show_hand_in(),
            ClassMsg::SaveHandIn => self.lessons().save_hand_in(),
            ClassMsg::SaveProgress => self.lessons().export_progress(),
            ClassMsg::Assignment(msg) => self.on_assignment(msg),
        }
    }

    /// Runs after every message. Fetches the lessons if they are needed, and records the learner's progress.
    pub(crate) fn sync_lessons(&mut self) {
        let lang = self.page.lang;
        let looks = matches!(
            self.page.dialog,
            Some(Dialog::Lessons | Dialog::Drill | Dialog::Exercise | Dialog::Desk | Dialog::Embed)
        );
        let is_embedded = self.pending_article.as_ref().is_some_and(|it| !it.lesson.is_empty());
        let explains = self.question.is_some() || self.builder.steps().is_some();
        let is_pending = self.class.course_state.pending.is_some();
        let wanted = looks
            || self.desk.feedback.is_active()
            || self.desk.has_unsaved_change()
            || is_pending
            || is_embedded
            || explains
            || self.lesson_visit().is_some();
        let known = self.class.loaded_library.as_ref().map(|(lang, _)| *lang);
        if wanted && known != Some(lang) && self.class.requested_lang != Some(lang) {
            self.class.requested_lang = Some(lang);
            self.effects.push(Effect::Lessons(lang));
        }
        self.sync_open_lesson();
        course_steps::follow_pending(self);
        self.check_part_progress();
        if self.class.presentation.is_some() {
            presentation::follow(self);
        }
        if self.class.at.is_some() {
            self.lessons().record_step();
        }
        if self.class.assignment.is_some() {
            self.refresh_assignment();
        }
    }

    /// Starts a lesson in a new lab, at the part that the learner had reached. `given` is the student's work if the
    /// lesson is a handed-out exercise. `presents` is the part to show if it is being presented.
    pub(crate) fn start_lesson(
        &mut self,
        id: &str,
        given: Option<StudentAttempt>,
        presents: Option<usize>,
    ) {
        let (lesson, values) = match self.class.instantiate(id, given.as_ref(), presents.is_some())
        {
            Some(Ok(instance)) => instance,
            Some(Err(error)) => return lab::report_error(self, error),
            None => return,
        };
        let Some(files) = lesson.lab_files(self.page.lang) else { return };
        let back = lab::leave_for_lesson(self);
        if given.is_none() && presents.is_none() {
            lab::discard_unfinished(self, id);
        }
        self.show_dialog(None);
        let (own_seed, at_part) =
            (given.as_ref().map(|own| own.hand.seed), given.as_ref().map(|own| own.part));
        match lesson.run.as_ref().and_then(|run| run.setting.as_deref()) {
            // The page stays in the student's language, whichever the teacher's had.
            Some(own) => {
                self.new_lab_from_setting(Some(&Setting { lang: String::new(), ..own.clone() }))
            }
            None => self.new_lab(files),
        }
        let lab = self.shelf.open().lab;
        if let Some(own) = self.shelf.get_mut(lab) {
            let given = given.map(Box::new);
            let visit = LessonVisit { back, presents, given, ..LessonVisit::default() };
            own.lesson = Some(LessonVisit { id: id.to_owned(), ..visit });
        }
        let seed = Seed(own_seed.or(lesson.seed).unwrap_or(crate::labs::editor::SEED));
        let Some(run) = lab::first_run(self, &lesson, seed) else { return };
        self.enter_run(RunRef { lab, run: 0 }, run);
        self.effects.push(effects::Effect::Address(effects::HistoryUpdate::Step, lab.0));
        self.class.trouble = None;
        self.navigation.show_cluster(lesson.parts[0].view.kind);
        let life = self.run.as_ref().map_or(0, Run::instance_id);
        self.class.instantiated = values.is_some().then(|| lesson.clone());
        self.class.at = Some(ActiveLesson {
            values,
            ..ActiveLesson::new(id, lab, life, back, presents.is_some())
        });
        if own_seed.is_some() {
            self.reset_for_script();
        }
        self.perform_all(&lesson.begin);
        let next = at_part.or(presents).unwrap_or_else(|| self.class.part_to_continue(&lesson));
        let next = next.max(lesson.steps().start);
        self.advance_to_part(&lesson, next.min(lesson.parts.len() - 1), at_part.is_none());
        self.lessons().note_progress(next);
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
        let is_rebooted = self.class.at.as_ref().is_some_and(|at| at.is_rebooted);
        if let Some(given) = self.open_attempt().filter(|_| is_rebooted) {
            // The grader starts from the exercise's own files, and so must the student.
            return self.start_lesson(
                &lesson.id,
                Some(StudentAttempt { part, ..given.clone() }),
                None,
            );
        }
        let known = self.class.at.as_ref().and_then(|at| at.begins.get(part).copied());
        self.playback.pause();
        self.past = UndoHistory::default();
        if let (Some(begin), Some(run)) = (known, &mut self.run) {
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
            self.perform_all(&lesson.parts[part].begin);
        }
        self.navigation.open(slotlab_ui_protocol::page::Topic::Failover);
        stage::show_part(self, lesson, part);
        let Some(stage) = self.lessons().begin_part(lesson, part) else { return };
        self.playback_handler().follow_cursor();
        self.card.leave();
        super::screen::begin_part(self);
        // Wait for the first action, so that the cluster does not change while the learner reads the exercise.
        self.waits = stage == PartPhase::Work;
        (self.notice, self.selected) = (None, None);
        // The author's console had moved on from a dead node, so move the student's console too.
        if let (Some(_), Some(Suggestion::GoOn { to, .. })) =
            (&lesson.run, self.prompt_suggestion())
        {
            self.asked = Some(to);
        }
        self.past.hide_toast();
        self.effects.push(effects::Effect::Top);
        self.effects.push(effects::Effect::Focus("lesson-title"));
    }

    /// Moves to the next part. After the last one, it shows the hand-in or the list of lessons.
    fn go_to_next_part(&mut self) {
        if let Some(step) = self.class.course_step() {
            return course_steps::next(self, step);
        }
        let Some((lesson, at)) = self.class.open_lesson() else { return };
        let (lesson, next, stage) = (lesson.clone(), at.part + 1, at.stage);
        self.lessons().record_work();
        // The next part begins where this one ended. After the last part, the learner's later actions stay.
        let goes_on = next < lesson.parts.len() || self.open_attempt().is_some();
        if goes_on && matches!(stage, PartPhase::Seen(_)) {
            self.finish_prediction();
        }
        self.lessons().note_progress(next);
        self.class.wanted.clear();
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
        let Some((lesson, at)) = self.class.open_lesson() else { return };
        let (lesson, from) = (lesson.clone(), at.part);
        let is_over = at.stage.is_over();
        let is_locked = self.parts_passed() < part && !lesson.is_excerpt();
        if is_locked || !lesson.steps().contains(&part) {
            return;
        }
        self.lessons().record_work();
        self.lessons().note_progress(from + usize::from(is_over));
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

    /// Skips to the end of a prediction, watched or not, because the next part begins there.
    fn skip_prediction(&mut self, task: &Task) {
        match (task, self.class.at.as_ref().map(|at| at.stage)) {
            (Task::Predict(predict), Some(PartPhase::Ask { .. })) => self.perform_all(&predict.run),
            (Task::Predict(_), _) => self.finish_prediction(),
            _ => {}
        }
    }

    /// Closes the lesson and returns to the lab that was open before it.
    pub(crate) fn leave_lesson(&mut self) {
        let Some(LessonVisit { mut back, given, .. }) = self.lesson_visit().cloned() else {
            return;
        };
        lab::close(self);
        self.navigation.show_cluster(StageKind::Ring);
        // An exercise opened from a link replaced a lab that the user never saw, so prefer the latest lab.
        let is_used = |spot: RunRef| self.shelf.get(spot.lab).is_some_and(|lab| lab.is_used());
        if given.is_some() && !back.is_some_and(is_used) {
            back = self.shelf.latest().or(back);
        }
        self.show_dialog(None);
        match back.filter(|spot| self.shelf.get(spot.lab).is_some()) {
            Some(spot) => {
                self.go_to(spot);
                // The first action resumes playback, so that the user sees its consequences.
                self.waits = true;
            }
            None => {
                self.begin_built_in_lab(&LABS[0]);
            }
        }
        let open = back.map_or(self.shelf.open().lab, |spot| spot.lab);
        self.effects.push(effects::Effect::Address(effects::HistoryUpdate::Same, open.0));
        self.effects.push(effects::Effect::Focus("stage"));
    }

    /// Updates the open lesson after the user switches labs, returns to a lesson's lab or reboots its files.
    pub(crate) fn sync_open_lesson(&mut self) {
        let lab = self.shelf.open().lab;
        if self.opening.is_some() {
            return;
        }
        if self.class.at.as_ref().is_some_and(|at| at.lab != lab) {
            self.class.at = None;
        }
        if self.class.at.is_none() && self.lesson_visit().is_some() {
            self.migrate_open_lesson();
        }
        let life = self.run.as_ref().map_or(0, Run::instance_id);
        match (&mut self.class.at, &self.run) {
            (None, Some(_)) => {
                let Some(visit) = self.lesson_visit().cloned() else { return };
                if visit.presents.is_some() {
                    if self.class.loaded_library.is_some() {
                        presentation::restore(self, visit);
                    }
                    return;
                }
                let LessonVisit { id, given, .. } = visit;
                if let Some(given) = given.as_ref().filter(|_| id == OWN) {
                    self.class.set_custom_exercise(&Handout::File(given.text.clone()));
                }
                if self.class.named(&id).is_some() && !self.open_at_bookmark() {
                    self.start_lesson(&id, given.map(|given| *given), None);
                }
            }
            (Some(at), Some(run)) if at.life != life => {
                (at.life, at.is_rebooted) = (life, true);
                let begin = Begin { mark: run.mark(), at: run.start(), log: 0 };
                at.begins = vec![begin; at.part + 1];
            }
            _ => {}
        }
    }

    /// Resumes the lesson at its bookmark. False if there is no bookmark for this run and lesson version.
    fn open_at_bookmark(&mut self) -> bool {
        let bookmark = self.lesson_visit().and_then(|it| it.bookmark.clone());
        let Some(bookmark) = bookmark else { return false };
        let Bookmark { digest, mut at, asked, screen } = *bookmark;
        let is_current = self.class.named(&at.id).is_some_and(|lesson| lesson.digest == digest);
        let run = self.run.as_ref().filter(|run| is_current && run.instance_id() == at.life);
        let Some(run) = run else { return false };
        // Earlier parts began in other branches, so wait until those have been replayed.
        if run.pending_branch_count() == 0 {
            // Earlier versions saved no names, and may have refused an answer that is right.
            if let Some(begin) =
                at.begin().filter(|_| at.servers.is_empty() && !at.expected.is_empty())
            {
                at.servers = crate::lessons::handler::server_names(run, begin, &at.expected);
                at.looked = (slotlab_engine::timeline::BranchId(0), 0, 0);
            }
            self.asked = asked;
            self.class.at = Some(ActiveLesson { lab: self.shelf.open().lab, ..at });
            self.class.reinstantiate();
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
        for line in lines {
            if let Some(trouble) = self.perform(line) {
                self.class.trouble = Some(trouble);
            }
        }
    }

    /// Simulates a prediction to its end to find the outcome, then rewinds and plays it for the learner.
    pub(crate) fn run_prediction(&mut self) {
        let Some((lesson, at)) = self.class.open_lesson() else { return };
        let (PartPhase::Ask { guess }, Some(begin)) = (at.stage, at.begin()) else { return };
        let Some(Task::Predict(predict)) = lesson.parts.get(at.part).map(|part| &part.task) else {
            return;
        };
        let (predict, part) = (predict.clone(), at.part);
        if self.open_attempt().is_some() {
            guess.iter().for_each(|guess| self.lessons().record_prediction(part, *guess));
            self.reset_for_script();
            self.shelf.schedule_save();
        }
        if let Some(run) = &mut self.run {
            run.rewind_to_mark(&begin.mark);
        }
        self.lessons().advance_lead_in();
        self.perform_all(&predict.run);
        let Some(run) = &mut self.run else { return };
        let right =
            |seen: &CheckContext<'_>| predict.choices.iter().position(|(_, ask)| ask.holds(seen));
        let happened = with_check_context(run, begin, right);
        let seeing = PredictionRun {
            guess,
            happened,
            lane: run.timeline().current_branch(),
            end: run.world().now(),
        };
        if self.class.is_headless {
            return self.lessons().set_stage(PartPhase::Watch(seeing));
        }
        run.seek(begin.at);
        // The narration starts with a quiet moment, however long the learner thought about the question.
        self.playback.director.jump_to_beat(run.beats(), run.beats().len());
        self.card.again();
        self.playback.tempo = PlaybackSpeed::Auto;
        self.playback.play();
        self.lessons().set_stage(PartPhase::Watch(seeing));
    }

    /// Seeks to the end of the prediction, from any moment or branch, and shows its result.
    fn finish_prediction(&mut self) {
        let Some(PartPhase::Watch(seeing) | PartPhase::Seen(seeing)) =
            self.class.at.as_ref().map(|at| at.stage)
        else {
            return;
        };
        self.playback.pause();
        if let Some(run) = &mut self.run {
            run.switch(seeing.lane);
            run.seek(seeing.end);
            self.playback_handler().follow_cursor();
        }
        self.card.leave();
        self.lessons().set_stage(PartPhase::Seen(seeing));
        self.lessons().keep_result();
        self.effects.push(Effect::Read("happened"));
    }

    /// Checks whether the watched prediction has ended, or whether the exercise has been solved.
    pub(crate) fn check_part_progress(&mut self) {
        self.lessons().check_gradable();
        let (Some(run), Some(at)) = (&self.run, &self.class.at) else { return };
        let is_moving = !self.class.is_headless
            && (self.moving.is_some() || running_manager(run.world()).is_some());
        match at.stage {
            PartPhase::Watch(seeing) => {
                let now = run.world().now();
                let told =
                    run.all_beats().iter().all(|beat| beat.at <= now || seeing.end < beat.at);
                let acted = run.timeline().actions().iter().all(|(when, _)| *when <= now);
                let rests = self.playback.director.rests_since(SKIP_REST_AFTER_US);
                if seeing.end <= now || (self.playback.playing && told && acted && rests) {
                    self.finish_prediction();
                }
            }
            // Work that the grader would reject does not count as solved, even if its checks pass.
            PartPhase::Work if at.error.is_some() => {}
            // Wait for the layout change to end, so that the step's figures do not depend on the frame rate.
            PartPhase::Work
                if is_moving && self.lesson_state().part().is_some_and(|it| it.rule.is_some()) => {}
            PartPhase::Work => self.lessons().check_work(),
            PartPhase::Solved if self.lesson_state().is_scored() => self.lessons().check_work(),
            PartPhase::Read | PartPhase::Ask { .. } | PartPhase::Seen(_) | PartPhase::Solved => {}
        }
    }

    fn present(&mut self, id: &str) {
        let own = self.desk.chosen.as_ref().filter(|own| own.id == OWN && id == OWN);
        let lesson = own.or_else(|| self.class.named(id)).cloned();
        if !lesson.is_some_and(|it| presentation::present_lesson(self, &it, 0)) {
            presentation::report(self, "present-unavailable");
        }
    }
}
