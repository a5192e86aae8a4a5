//! Coming to a lesson, going through its parts, and going back to one's own lab.

use crate::app::console::shell::suggest::Suggestion;
use crate::app::labs::ids::Spot;
use crate::app::lessons::{Attended, Begin, Given, LessonVisit, PartPhase, Presented};
use crate::app::run::Run;
use crate::app::run::replay::Replay;
use crate::app::undo::history::Past;
use crate::app::{Session, effects};
use crate::compose::labs::{self, LABS};
use crate::compose::print;
use crate::say::Lang;
use crate::teach::{Handout, Lesson, OWN, Task, bundle, read};
use crate::timeline::{LaneId, Recording, Setting};
use crate::words::order::Arrange;
use crate::words::{Millis, Seed};

/// What is done in a part is done after the moment at which it begins, so that one can go back before it.
const APART: Millis = Millis(1);
/// A moment that takes more pieces to come to is no beginning of an exercise.
const MOST_PIECES: usize = 4_000;

/// The moment with which an exercise begins.
pub(crate) fn played(recording: Recording) -> Option<Run> {
    let mut replay = Replay::new(recording);
    Some(*(0..MOST_PIECES).find_map(|_| replay.play().transpose())?.ok()?)
}

impl Session {
    /// Takes in the lessons of a language. One that is wrong is left out; tests read them all.
    pub(crate) fn open_book(&mut self, lang: Lang, text: Option<&str>) {
        self.class.asked = None;
        self.class.failed = text.is_none();
        let Some(text) = text else {
            // It is asked for again when somebody wants it again.
            self.class.asked = Some(lang);
            return;
        };
        let mut lessons: Vec<Lesson> =
            bundle(text).filter_map(|(id, text)| read(id, text).ok()).collect();
        lessons.arrange_by(|lesson| (lesson.chapter, lesson.order));
        self.class.book = Some((lang, lessons));
    }

    /// Begins a lesson where the learner was in it. The lab that is open stays as it is. `given`: it is an exercise
    /// that was handed out. `presents`: it is put on the wall, at this part.
    pub(crate) fn attend_as(&mut self, id: &str, given: Option<Given>, presents: Option<usize>) {
        let Some(lesson) = self.class.find(id).cloned() else { return };
        let Some(project) = labs::find(&lesson.lab) else { return };
        let back = match self.visit().cloned() {
            Some(visit) => {
                self.forget_lesson();
                visit.back
            }
            None => {
                // Whoever comes back goes on where their cluster is, not where they had looked back to.
                if let Some(run) = &mut self.run {
                    run.seek(run.timeline().horizon());
                }
                self.leave()
            }
        };
        self.show(None);
        let (own_seed, at_part) =
            (given.as_ref().map(|own| own.hand.seed), given.as_ref().map(|own| own.part));
        match lesson.run.as_ref().and_then(|run| run.setting.as_deref()) {
            // The page stays in the student's language, whichever the teacher's had.
            Some(own) => self.unpack(Some(&Setting { lang: String::new(), ..own.clone() })),
            None => self.new_lab(project.files_in(self.page.lang)),
        }
        let lab = self.shelf.open().lab;
        if let Some(own) = self.shelf.get_mut(lab) {
            let given = given.map(Box::new);
            let visit = LessonVisit { back, presents, given, ..LessonVisit::default() };
            own.lesson = Some(LessonVisit { id: id.to_owned(), ..visit });
        }
        let seed = own_seed.or(lesson.seed).map_or(self.seed, Seed);
        let Some(run) = self.first_moment(&lesson, seed) else { return };
        self.enter(Spot { lab, run: 0 }, run);
        self.wish(effects::Wish::Address(effects::Visit::Step, lab.0));
        self.class.trouble = None;
        self.class.at = Some(Attended {
            id: id.to_owned(),
            lab,
            life: self.run.as_ref().map_or(0, Run::life),
            back,
            part: 0,
            passed: 0,
            begins: Vec::new(),
            stage: PartPhase::Read,
            hints: 0,
            why: None,
            is_spoilt: false,
            events_before: 0,
            is_rebooted: false,
            error: None,
            presented: presents.map(|_| Presented::default()),
            looked: (LaneId(0), 0, 0),
        });
        if own_seed.is_some() {
            self.put_straight();
        }
        self.perform_all(&lesson.begin);
        let known = || self.class.progress.of(id).map(|done| done.next_part());
        let next = at_part.or(presents).or_else(known).unwrap_or(0);
        self.walk_to(&lesson, next.min(lesson.parts.len() - 1), at_part.is_none());
        self.note_progress(next);
    }

    /// Through the parts before this one, to its beginning. `plays`: their predictions are played on the way.
    fn walk_to(&mut self, lesson: &Lesson, part: usize, plays: bool) {
        for before in 0..part {
            self.come_to(lesson, before);
            if plays {
                self.pass_over(&lesson.parts[before].task);
            }
        }
        self.come_to(lesson, part);
    }

    /// The run in which a lesson begins.
    fn first_moment(&mut self, lesson: &Lesson, seed: Seed) -> Option<Run> {
        if let Some(recording) = &lesson.run {
            let mut run = played((**recording).clone())?;
            run.count_from(run.world().now());
            return Some(run);
        }
        let spec = self.bench.spec()?;
        let warnings = print::warnings(self.bench.reading(), &spec);
        Some(match lesson.from_boot {
            true => Run::new(&spec, seed, warnings),
            false if self.class.unseen => Run::whole_unseen(&spec, seed),
            false => Run::whole(&spec, seed, warnings),
        })
    }

    /// To a part of an exercise that is played again.
    pub(crate) fn come_on(&mut self, lesson: &Lesson, part: usize) {
        let Some(at) = self.class.at.as_mut().filter(|at| at.part != part) else { return };
        // Parts in which there is only to read were passed over.
        if let Some(first) = at.begins.first().copied() {
            at.begins.resize(part, first);
        }
        self.come_to(lesson, part);
    }
    /// Brings the run to the beginning of a part, and the part onto the screen.
    fn come_to(&mut self, lesson: &Lesson, part: usize) {
        let is_rebooted = self.class.at.as_ref().is_some_and(|at| at.is_rebooted);
        if let Some(given) = self.given().filter(|_| is_rebooted) {
            // The grader starts from the exercise's own files, and so must the student.
            return self.attend_as(&lesson.id, Some(Given { part, ..given.clone() }), None);
        }
        let known = self.class.at.as_ref().and_then(|at| at.begins.get(part).copied());
        self.playback.playing = false;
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
        if let Some(given) = self.given_mut() {
            given.part = part;
        }
        self.note_presented(part);
        let Some(run) = &mut self.run else { return };
        // In a lane of its own it begins anew.
        let begin = Begin { mark: run.mark(), at: run.world().now(), log: run.log().len() };
        let events_before = run.world().events_handled();
        if !self.class.unseen {
            run.seek(begin.at + APART);
        }
        self.playback.director.follow(0, run.beats());
        self.lens.follow(run.world().now());
        self.card.leave();
        let Some(at) = &mut self.class.at else { return };
        at.begins.truncate(part);
        at.begins.push(begin);
        // Whoever tries again needs the hints that they had.
        let hints = if at.part == part && at.presented.is_none() { at.hints } else { 0 };
        (at.part, at.hints, at.why, at.is_spoilt) = (part, hints, None, false);
        at.passed = at.passed.max(part);
        (at.events_before, at.error) = (events_before, None);
        at.looked = (LaneId(0), 0, 0);
        at.stage = match lesson.parts[part].task {
            Task::Read => PartPhase::Read,
            Task::Predict(_) => PartPhase::Ask { guess: None },
            Task::Exercise(_) => PartPhase::Work,
        };
        // Whoever reads first finds the cluster as the exercise begins.
        self.waits = at.stage == PartPhase::Work;
        (self.notice, self.selected) = (None, None);
        // Its author's prompt had gone on from a dead node, and so shall the student's.
        if let (Some(_), Some(Suggestion::GoOn { to, .. })) = (&lesson.run, self.offer()) {
            self.asked = Some(to);
        }
        self.past.hush();
        self.wish(effects::Wish::Top);
        self.wish(effects::Wish::Focus("lesson-title"));
    }

    /// On to the next part. After the last one the map shows what else there is.
    pub(crate) fn go_on_learning(&mut self) {
        let Some((lesson, at)) = self.class.lesson() else { return };
        let (lesson, next, stage) = (lesson.clone(), at.part + 1, at.stage);
        self.note_work(false);
        // The next part begins where this one ended; behind the last, what was tried since stays on the stage.
        let goes_on = next < lesson.parts.len() || self.given().is_some();
        if goes_on && matches!(stage, PartPhase::Seen(_)) {
            self.see_the_end();
        }
        self.note_progress(next);
        self.class.wanted.clear();
        match next < lesson.parts.len() {
            true => self.come_to(&lesson, next),
            false if self.given().is_some() => self.show_hand_in(),
            false => self.show(Some(crate::seam::page::Dialog::Lessons)),
        }
    }
    /// To a part that was come to, from its beginning.
    pub(crate) fn go_to_part(&mut self, part: usize) {
        let Some((lesson, at)) = self.class.lesson() else { return };
        let (lesson, from) = (lesson.clone(), at.part);
        let is_over = matches!(at.stage, PartPhase::Read | PartPhase::Seen(_) | PartPhase::Solved);
        if self.parts_behind() < part || lesson.parts.len() <= part {
            return;
        }
        self.note_work(false);
        self.note_progress(from + usize::from(is_over));
        self.show(None);
        for next in part.min(from + 1)..=part {
            if from < next && self.given().is_none() {
                self.pass_over(&lesson.parts[next - 1].task);
            }
            self.come_to(&lesson, next);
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
    /// How many parts one has been through. Who was at the hand-in has been through all.
    pub fn parts_behind(&self) -> usize {
        let Some((lesson, at)) = self.class.lesson() else { return 0 };
        match self.given() {
            Some(given) if given.was_at_end => lesson.parts.len(),
            _ if at.presented.is_some() => at.part,
            _ => at.passed.max(at.part),
        }
    }

    /// Back to what was open before the lesson, as it was.
    pub(crate) fn dismiss(&mut self) {
        let Some(LessonVisit { mut back, given, .. }) = self.visit().cloned() else { return };
        self.forget_lesson();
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
        self.wish(effects::Wish::Address(effects::Visit::Same, open.0));
        self.wish(effects::Wish::Focus("stage"));
    }
    /// A lesson's lab is in no list: nothing of it is left.
    fn forget_lesson(&mut self) {
        self.keep_given();
        let lab = self.shelf.open().lab;
        (self.run, self.class.at) = (None, None);
        self.shelf.put(lab, None);
    }

    /// Somebody may have gone to another lab, come back to a lesson's, or booted its files anew.
    pub(crate) fn look_where_one_is(&mut self) {
        let lab = self.shelf.open().lab;
        if self.opening.is_some() {
            return;
        }
        if self.class.at.as_ref().is_some_and(|at| at.lab != lab) {
            self.class.at = None;
        }
        let life = self.run.as_ref().map_or(0, Run::life);
        match (&mut self.class.at, &self.run) {
            (None, Some(_)) => {
                let Some(LessonVisit { id, given, presents, hands, .. }) = self.visit().cloned()
                else {
                    return;
                };
                if let Some(given) = given.as_ref().filter(|_| id == OWN) {
                    self.class.take_own(&Handout::File(given.text.clone()));
                }
                if self.class.find(&id).is_some() && self.open_at_bookmark().is_none() {
                    self.attend_as(&id, given.map(|given| *given), presents);
                    self.note_hands(hands);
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
}
