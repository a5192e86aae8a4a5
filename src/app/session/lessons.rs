//! Opening a lesson, going through its parts and leaving it. A lesson's lines act through the console and the controls.

mod lines;

use super::{course_steps, lesson_lab, lesson_stage, presentation};
use crate::app::console::shell::suggest::Suggestion;
use crate::app::effects::Effect;
use crate::app::labs::ids::Spot;
use crate::app::lessons::bookmark::Bookmark;
use crate::app::lessons::{Attended, Begin, Given, LessonVisit, PartPhase, Seeing, see};
use crate::app::run::Run;
use crate::app::undo::history::Past;
use crate::app::{Session, effects};
use crate::compose::labs::LABS;
use crate::protocol::msg::speed::Tempo;
use crate::protocol::page::{Dialog, StageKind};
use crate::teach::{AnswerValue, Handout, LessonLine, OWN, ParsedLesson, Seen, Task};
use crate::timeline::Setting;
use crate::words::Seed;
use slotlab_protocol::msg::class::ClassMsg;

/// So long after the last thing that is told the rest passes at once, in wall microseconds.
const REST_US: u64 = 2_500_000;

impl Session {
    pub(super) fn learn(&mut self, step: ClassMsg) {
        let leaves_task = matches!(
            step,
            ClassMsg::Next | ClassMsg::HandIn | ClassMsg::Assignment(_)
        ) || matches!((&step, &self.class.at), (ClassMsg::Part(part), Some(at)) if *part != at.part);
        if leaves_task && self.given().is_some() && self.lessons().settle().is_some() {
            self.transport().follow_cursor();
        }
        match step {
            ClassMsg::Book(lang, text) => {
                self.lessons().open_book(lang, text.as_deref());
                if self.class.presentation.is_some() {
                    presentation::translate(self);
                }
            }
            ClassMsg::Fetch => (self.class.asked, self.class.failed) = (None, false),
            ClassMsg::Search(words) => (self.class.wanted, self.class.came) = (words, None),
            ClassMsg::Enter(id) => lesson_lab::open(self, &id),
            ClassMsg::Leave => self.dismiss(),
            ClassMsg::Guess(choice) => {
                if let Some(PartPhase::Ask { guess }) =
                    self.class.at.as_mut().map(|at| &mut at.stage)
                {
                    *guess = Some(choice);
                }
            }
            ClassMsg::Lock => self.foresee(),
            ClassMsg::End => self.see_the_end(),
            ClassMsg::Next if self.class.presentation.is_some() => {
                _ = presentation::next_slide(self)
            }
            ClassMsg::Part(part) if self.class.presentation.is_some() => {
                _ = presentation::go_to_part(self, part)
            }
            ClassMsg::Next => self.go_on_learning(),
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
            ClassMsg::Present(id) => _ = self.present(&id),
            ClassMsg::Hands(choice, hands) => {
                self.class.presentation.iter_mut().for_each(|it| it.count(choice, hands))
            }
            ClassMsg::Reveal(shown, ..) => _ = presentation::show_reveal(self, shown),
            ClassMsg::Answer => _ = presentation::run_solution(self),
            ClassMsg::Accept(name) => self.accept(&name),
            ClassMsg::HandIn => self.show_hand_in(),
            ClassMsg::SaveHandIn => self.lessons().save_hand_in(),
            ClassMsg::SaveProgress => self.lessons().save_progress(),
            ClassMsg::Assignment(msg) => self.on_assignment(msg),
        }
    }

    /// After every message: lessons that are wanted are fetched, and what is reached is noted.
    pub(super) fn look_at_class(&mut self) {
        let lang = self.page.lang;
        let looks = matches!(
            self.page.dialog,
            Some(Dialog::Lessons | Dialog::Exercise | Dialog::Desk | Dialog::Embed)
        );
        let cued = self.cue.as_ref().is_some_and(|cue| !cue.lesson.is_empty());
        let explains = self.question.is_some() || self.builder.steps().is_some();
        let is_pending = self.class.course_state.pending.is_some();
        let wanted = looks
            || self.desk.feedback.is_active()
            || is_pending
            || cued
            || explains
            || self.visit().is_some();
        let known = self.class.book.as_ref().map(|(lang, _)| *lang);
        if wanted && known != Some(lang) && self.class.asked != Some(lang) {
            self.class.asked = Some(lang);
            self.effects.push(Effect::Lessons(lang));
        }
        self.look_where_one_is();
        course_steps::follow_pending(self);
        self.look_at_stage();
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

    /// Begins a lesson where the learner was in it. The lab that is open stays as it is. `given`: it is an exercise
    /// that was handed out. `presents`: it is put on the wall, at this part.
    pub(crate) fn attend_as(&mut self, id: &str, given: Option<Given>, presents: Option<usize>) {
        let (lesson, values) = match self.class.instantiate(id, given.as_ref(), presents.is_some())
        {
            Some(Ok(instance)) => instance,
            Some(Err(error)) => return lesson_lab::report_error(self, error),
            None => return,
        };
        let Some(files) = lesson.lab_files(self.page.lang) else { return };
        let back = lesson_lab::leave_for_lesson(self);
        if given.is_none() && presents.is_none() {
            lesson_lab::discard_unfinished(self, id);
        }
        self.show(None);
        let (own_seed, at_part) =
            (given.as_ref().map(|own| own.hand.seed), given.as_ref().map(|own| own.part));
        match lesson.run.as_ref().and_then(|run| run.setting.as_deref()) {
            // The page stays in the student's language, whichever the teacher's had.
            Some(own) => self.unpack(Some(&Setting { lang: String::new(), ..own.clone() })),
            None => self.new_lab(files),
        }
        let lab = self.shelf.open().lab;
        if let Some(own) = self.shelf.get_mut(lab) {
            let given = given.map(Box::new);
            let visit = LessonVisit { back, presents, given, ..LessonVisit::default() };
            own.lesson = Some(LessonVisit { id: id.to_owned(), ..visit });
        }
        let seed = Seed(own_seed.or(lesson.seed).unwrap_or(crate::app::labs::editor::SEED));
        let Some(run) = lesson_lab::first_run(self, &lesson, seed) else { return };
        self.enter(Spot { lab, run: 0 }, run);
        self.effects.push(effects::Effect::Address(effects::Visit::Step, lab.0));
        self.class.trouble = None;
        self.navigation.show_cluster(lesson.parts[0].view.kind);
        let life = self.run.as_ref().map_or(0, Run::life);
        self.class.drawn = values.is_some().then(|| lesson.clone());
        self.class.at =
            Some(Attended { values, ..Attended::new(id, lab, life, back, presents.is_some()) });
        if own_seed.is_some() {
            self.put_straight();
        }
        self.perform_all(&lesson.begin);
        let next = at_part.or(presents).unwrap_or_else(|| self.class.part_to_continue(&lesson));
        let next = next.max(lesson.steps().start);
        self.walk_to(&lesson, next.min(lesson.parts.len() - 1), at_part.is_none());
        self.lessons().note_progress(next);
    }

    /// Through the parts before this one, to its beginning. `plays`: their predictions are played on the way.
    fn walk_to(&mut self, lesson: &ParsedLesson, part: usize, plays: bool) {
        for before in 0..part {
            self.come_to(lesson, before);
            if plays {
                self.pass_over(&lesson.parts[before].task);
                course_steps::solve_earlier(self, lesson, before, part);
            }
        }
        self.come_to(lesson, part);
    }

    /// Brings the run to the beginning of a part, and the part onto the screen.
    pub(super) fn come_to(&mut self, lesson: &ParsedLesson, part: usize) {
        let is_rebooted = self.class.at.as_ref().is_some_and(|at| at.is_rebooted);
        if let Some(given) = self.given().filter(|_| is_rebooted) {
            // The grader starts from the exercise's own files, and so must the student.
            return self.attend_as(&lesson.id, Some(Given { part, ..given.clone() }), None);
        }
        let known = self.class.at.as_ref().and_then(|at| at.begins.get(part).copied());
        self.playback.pause();
        self.past = Past::default();
        if let (Some(begin), Some(run)) = (known, &mut self.run) {
            run.again(&begin.mark);
            run.look();
        } else if part != 0 && self.given().is_some() {
            self.come_anew(lesson, part);
        } else {
            // What was watched may have run on beyond its end: the first act here shall not part from that.
            if let Some(run) = &mut self.run {
                run.again(&run.mark());
                run.look();
            }
            self.perform_all(&lesson.parts[part].begin);
        }
        self.navigation.open(crate::protocol::page::Topic::Failover);
        lesson_stage::show_part(self, lesson, part);
        let Some(stage) = self.lessons().begin_part(lesson, part) else { return };
        self.transport().follow_cursor();
        self.card.leave();
        super::lesson_screen::begin_part(self);
        // Whoever reads first finds the cluster as the exercise begins.
        self.waits = stage == PartPhase::Work;
        (self.notice, self.selected) = (None, None);
        // Its author's prompt had gone on from a dead node, and so shall the student's.
        if let (Some(_), Some(Suggestion::GoOn { to, .. })) = (&lesson.run, self.offer()) {
            self.asked = Some(to);
        }
        self.past.hush();
        self.effects.push(effects::Effect::Top);
        self.effects.push(effects::Effect::Focus("lesson-title"));
    }

    /// On to the next part. After the last one the map shows what else there is.
    fn go_on_learning(&mut self) {
        if let Some(step) = self.class.course_step() {
            return course_steps::next(self, step);
        }
        let Some((lesson, at)) = self.class.open_lesson() else { return };
        let (lesson, next, stage) = (lesson.clone(), at.part + 1, at.stage);
        self.lessons().record_work();
        // The next part begins where this one ended; behind the last, what was tried since stays on the stage.
        let goes_on = next < lesson.parts.len() || self.given().is_some();
        if goes_on && matches!(stage, PartPhase::Seen(_)) {
            self.see_the_end();
        }
        self.lessons().note_progress(next);
        self.class.wanted.clear();
        match next < lesson.parts.len() {
            true => {
                lesson_lab::save_snapshot(self);
                self.come_to(&lesson, next);
                course_steps::push_history(self);
            }
            false if self.given().is_some() => self.show_hand_in(),
            false => self.show(Some(crate::protocol::page::Dialog::Lessons)),
        }
    }

    /// To a part that was come to, from its beginning.
    pub(super) fn go_to_part(&mut self, part: usize) {
        let Some((lesson, at)) = self.class.open_lesson() else { return };
        let (lesson, from) = (lesson.clone(), at.part);
        let is_over = at.stage.is_over();
        let is_locked = self.parts_behind() < part && !lesson.is_excerpt();
        if is_locked || !lesson.steps().contains(&part) {
            return;
        }
        self.lessons().record_work();
        self.lessons().note_progress(from + usize::from(is_over));
        self.show(None);
        lesson_lab::save_snapshot(self);
        for next in part.min(from + 1)..=part {
            if from < next && self.given().is_none() {
                self.pass_over(&lesson.parts[next - 1].task);
            }
            self.come_to(&lesson, next);
        }
        if from != part {
            course_steps::push_history(self);
        }
    }

    /// What follows a prediction begins where that ends, whether it was watched or not.
    fn pass_over(&mut self, task: &Task) {
        match (task, self.class.at.as_ref().map(|at| at.stage)) {
            (Task::Predict(predict), Some(PartPhase::Ask { .. })) => self.perform_all(&predict.run),
            (Task::Predict(_), _) => self.see_the_end(),
            _ => {}
        }
    }

    /// Back to what was open before the lesson, as it was.
    pub(super) fn dismiss(&mut self) {
        let Some(LessonVisit { mut back, given, .. }) = self.visit().cloned() else { return };
        lesson_lab::close(self);
        self.navigation.show_cluster(StageKind::Ring);
        // An exercise that came as an address was begun over a lab that nobody has seen.
        let is_used = |spot: Spot| self.shelf.get(spot.lab).is_some_and(|lab| lab.is_used());
        if given.is_some() && !back.is_some_and(is_used) {
            back = self.shelf.latest().or(back);
        }
        self.show(None);
        match back.filter(|spot| self.shelf.get(spot.lab).is_some()) {
            Some(spot) => {
                self.go_to(spot);
                // What somebody does first there is seen to have consequences.
                self.waits = true;
            }
            None => {
                self.begin(&LABS[0]);
            }
        }
        let open = back.map_or(self.shelf.open().lab, |spot| spot.lab);
        self.effects.push(effects::Effect::Address(effects::Visit::Same, open.0));
        self.effects.push(effects::Effect::Focus("stage"));
    }

    /// Somebody may have gone to another lab, come back to a lesson's, or booted its files anew.
    pub(super) fn look_where_one_is(&mut self) {
        let lab = self.shelf.open().lab;
        if self.opening.is_some() {
            return;
        }
        if self.class.at.as_ref().is_some_and(|at| at.lab != lab) {
            self.class.at = None;
        }
        if self.class.at.is_none() && self.visit().is_some() {
            self.migrate_open_lesson();
        }
        let life = self.run.as_ref().map_or(0, Run::life);
        match (&mut self.class.at, &self.run) {
            (None, Some(_)) => {
                let Some(visit) = self.visit().cloned() else { return };
                if visit.presents.is_some() {
                    if self.class.book.is_some() {
                        presentation::restore(self, visit);
                    }
                    return;
                }
                let LessonVisit { id, given, .. } = visit;
                if let Some(given) = given.as_ref().filter(|_| id == OWN) {
                    self.class.take_own(&Handout::File(given.text.clone()));
                }
                if self.class.named(&id).is_some() && self.open_at_bookmark().is_none() {
                    self.attend_as(&id, given.map(|given| *given), None);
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

    /// Goes on there; None if there is none that counts.
    fn open_at_bookmark(&mut self) -> Option<()> {
        let Bookmark { digest, mut at, asked, screen } = *self.visit()?.bookmark.clone()?;
        let run = self.run.as_ref().filter(|run| run.life() == at.life)?;
        self.class.named(&at.id).filter(|lesson| lesson.digest == digest)?;
        // Earlier parts began in other branches: it is looked again when they are there.
        if run.owes() == 0 {
            // Earlier versions saved no names, and may have refused an answer that is right.
            if let Some(begin) =
                at.begin().filter(|_| at.servers.is_empty() && !at.expected.is_empty())
            {
                at.servers = crate::app::lessons::handler::server_names(run, begin, &at.expected);
                at.looked = (crate::timeline::BranchId(0), 0, 0);
            }
            self.asked = asked;
            self.class.at = Some(Attended { lab: self.shelf.open().lab, ..at });
            self.class.redraw();
            super::lesson_screen::restore(self, screen)?;
        }
        Some(())
    }

    /// Does a line; why it did not work, if it did not.
    pub(super) fn perform(&mut self, line: &LessonLine) -> Option<String> {
        lines::perform(self, line)
    }

    /// Does all of it, while time stands still but for what it says.
    pub(super) fn perform_all(&mut self, lines: &[LessonLine]) {
        self.playback.pause();
        for line in lines {
            if let Some(trouble) = self.perform(line) {
                self.class.trouble = Some(trouble);
            }
        }
    }

    /// Plays a prediction to its end, so that it is known; then it is watched from its beginning.
    pub(crate) fn foresee(&mut self) {
        let Some((lesson, at)) = self.class.open_lesson() else { return };
        let (PartPhase::Ask { guess }, Some(begin)) = (at.stage, at.begin()) else { return };
        let Some(Task::Predict(predict)) = lesson.parts.get(at.part).map(|part| &part.task) else {
            return;
        };
        let (predict, part) = (predict.clone(), at.part);
        if self.given().is_some() {
            guess.iter().for_each(|guess| self.lessons().record_prediction(part, *guess));
            self.put_straight();
            self.shelf.touch();
        }
        if let Some(run) = &mut self.run {
            run.again(&begin.mark);
        }
        self.lessons().wait_calm();
        self.perform_all(&predict.run);
        let Some(run) = &mut self.run else { return };
        let right = |seen: &Seen<'_>| predict.choices.iter().position(|(_, ask)| ask.holds(seen));
        let happened = see(run, begin, right);
        let seeing = Seeing {
            guess,
            happened,
            lane: run.timeline().current_branch(),
            end: run.world().now(),
        };
        if self.class.unseen {
            return self.lessons().set_stage(PartPhase::Watch(seeing));
        }
        run.seek(begin.at);
        // Whoever watches has a calm moment first, however long they thought about the question.
        self.playback.director.cut(run.beats(), run.beats().len());
        self.card.again();
        self.playback.tempo = Tempo::Auto;
        self.playback.play();
        self.lessons().set_stage(PartPhase::Watch(seeing));
    }

    /// To the moment at which a prediction is over, wherever one went since.
    fn see_the_end(&mut self) {
        let Some(PartPhase::Watch(seeing) | PartPhase::Seen(seeing)) =
            self.class.at.as_ref().map(|at| at.stage)
        else {
            return;
        };
        self.playback.pause();
        if let Some(run) = &mut self.run {
            run.switch(seeing.lane);
            run.seek(seeing.end);
            self.transport().follow_cursor();
        }
        self.card.leave();
        self.lessons().set_stage(PartPhase::Seen(seeing));
        self.effects.push(Effect::Read("happened"));
    }

    /// What is watched may be over, and what was to be brought about may be there.
    pub(super) fn look_at_stage(&mut self) {
        self.lessons().check_gradable();
        let (Some(run), Some(at)) = (&self.run, &self.class.at) else { return };
        match at.stage {
            PartPhase::Watch(seeing) => {
                let now = run.world().now();
                let told =
                    run.all_beats().iter().all(|beat| beat.at <= now || seeing.end < beat.at);
                let acted = run.timeline().actions().iter().all(|(when, _)| *when <= now);
                let rests = self.playback.director.rests_since(REST_US);
                if seeing.end <= now || (self.playback.playing && told && acted && rests) {
                    self.see_the_end();
                }
            }
            // What the grader would refuse is not solved, whatever its checks say.
            PartPhase::Work if at.error.is_some() => {}
            PartPhase::Work => self.lessons().check_work(),
            PartPhase::Solved if self.lesson_state().is_scored() => self.lessons().check_work(),
            PartPhase::Read | PartPhase::Ask { .. } | PartPhase::Seen(_) | PartPhase::Solved => {}
        }
    }

    fn present(&mut self, id: &str) -> Option<()> {
        let own = self.desk.chosen.as_ref().filter(|own| own.id == OWN && id == OWN);
        let lesson = own.or_else(|| self.class.named(id))?.clone();
        presentation::present_lesson(self, &lesson, 0)
    }
}
