//! An exercise that a teacher handed out: somebody's run of it, and what they hand in.
//!
//! Whoever grades it plays it again from the file, the name and what was done. So each part begins here as it will
//! there, whatever was done in the parts before: nobody brings a better beginning along. Absent: how it is read again
//! (`grade`), and what it says (`teach::hand_in`).

use super::PartPhase;
use crate::app::Session;
use crate::app::effects::Wish;
use crate::script::fingerprint;
use crate::seam::page::Dialog;
use crate::teach::hand_in::name;
use crate::teach::{HandIn, Handout, Lesson, LessonLine, OWN, Task, Work, exercise, seed_of};
use serde::{Deserialize, Serialize};

/// Somebody's run of an exercise that was handed out, as far as it is.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Given {
    /// The file that it came with; empty if it is a lesson that every page has.
    pub(crate) text: String,
    /// What will be handed in.
    pub hand: HandIn,
    /// The part that one is in.
    pub(crate) part: usize,
    /// The parts that are solved: what is done in them afterwards is not handed in.
    pub(crate) solved: Vec<usize>,
    /// Whether the hand-in was shown: who goes back from there need not pass all parts again.
    #[serde(default)]
    pub was_at_end: bool,
    /// How long it was on the screen, in microseconds.
    pub(crate) micros: u64,
}

/// Longer frames are pauses: the page was not seen.
const LONGEST_FRAME: u64 = 1_000_000;

impl Given {
    /// Whether this part was solved.
    pub fn has_solved(&self, part: usize) -> bool {
        self.solved.contains(&part)
    }
    /// Whether it is the work of the student with this name, in upper or lower case.
    pub(crate) fn is_by(&self, name: &str) -> bool {
        self.hand.name.to_lowercase() == name.to_lowercase()
    }
}

impl Session {
    /// Opens what a link or a file hands out: who comes with it says their name first.
    pub(crate) fn open_handout(&mut self, handout: Handout) {
        let open = self.class.own.clone().filter(|_| self.class.is_own_open());
        self.class.flaw = None;
        self.class.take_own(&handout);
        self.class.offered_file = self.class.own.clone();
        self.class.own = open.or(self.class.own.take());
        self.find_legacy_attempts();
        self.class.offered = Some(handout);
        self.show(Some(Dialog::Exercise));
    }
    /// Begins what is offered, an exercise or an assignment, as a student with this name.
    pub(crate) fn accept(&mut self, own_name: &str) {
        let own_name = name(own_name);
        let lesson = self.class.offer().cloned();
        let is_assignment = self.class.offered.is_none() && self.class.assignment.is_some();
        if own_name.is_empty() || (lesson.is_none() && !is_assignment) {
            return;
        }
        self.keep("student", own_name.clone());
        self.class.student.clone_from(&own_name);
        match lesson.zip(self.class.offered.take()) {
            Some((lesson, handout)) => self.begin_attempt(lesson, &handout, own_name),
            None => self.set_assignment_student(own_name),
        }
    }
    /// Begins an exercise, or continues this student's saved work on it.
    pub(crate) fn begin_attempt(&mut self, lesson: Lesson, handout: &Handout, own_name: String) {
        let (id, digest) = (lesson.id.clone(), lesson.digest.clone());
        let seed = lesson.seed.unwrap_or_else(|| seed_of(&own_name, &digest));
        // The exercise that is open may be this one.
        self.keep_given();
        let saved = self.saved_attempt(&own_name, &lesson);
        let mut text = String::new();
        if let Handout::File(file) = handout {
            (text, self.class.own) = (file.clone(), Some(lesson));
        }
        let hand = HandIn { name: own_name, exercise: digest, seed, ..HandIn::default() };
        let given = Given { text, ..saved.unwrap_or(Given { hand, ..Given::default() }) };
        let work = given.hand.works.iter().find(|work| work.part == given.part).cloned();
        self.attend_as(&id, Some(given), None);
        if let Some(work) = work {
            self.resume_part(&work);
        }
    }

    /// What will be handed in, if this is an exercise that was handed out.
    pub fn given(&self) -> Option<&Given> {
        self.visit()?.given.as_deref()
    }
    pub(crate) fn given_mut(&mut self) -> Option<&mut Given> {
        let lab = self.shelf.open().lab;
        self.shelf.get_mut(lab)?.lesson.as_mut()?.given.as_deref_mut()
    }
    /// The exercise stays on the screen for so many microseconds.
    pub(crate) fn spend(&mut self, micros: u64) {
        if let Some(given) = self.given_mut() {
            given.micros += micros.min(LONGEST_FRAME);
            given.hand.seconds = given.micros / 1_000_000;
        }
    }

    /// What the console and the stage remember of the learner does nothing to what a lesson does by itself.
    pub(crate) fn put_straight(&mut self) {
        (self.asked, self.selected, self.follow) = (None, None, true);
        self.detour = crate::app::console::fallback_node::Detour::default();
        self.playback.playing = false;
    }
    /// Brings the run to the beginning of a part as everybody's comes to it.
    pub(crate) fn come_anew(&mut self, lesson: &Lesson, part: usize) {
        self.put_straight();
        // What was before `again` is forgotten by it.
        let is_fresh = |nth: &usize| lesson.parts[*nth].begin.contains(&LessonLine::Again);
        let first = (1..=part).rev().find(is_fresh).unwrap_or(0);
        if let Some(next) = self.foreseen().filter(|next| first < *next && *next <= part) {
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
                self.wait_calm();
                self.perform_all(&predict.run);
            }
        }
    }

    /// Where nobody looks, nobody did anything after a prediction: its end is where the next part comes from. Which
    /// part that is.
    fn foreseen(&self) -> Option<usize> {
        let at = self.class.at.as_ref().filter(|_| self.class.unseen)?;
        matches!(at.stage, PartPhase::Watch(_)).then_some(at.part + 1)
    }

    /// Notes what was done in this part: when it is solved, and when it is handed in as it is. Work that cannot be
    /// graded is not noted, so the hand-in keeps the last state that can.
    pub(crate) fn note_work(&mut self, solved: bool) {
        let Some(at) = self.class.at.as_ref().filter(|at| at.stage == PartPhase::Work) else {
            return;
        };
        let (part, hints) = (at.part, at.hints);
        let seen = |work| Work {
            seen: self.run.as_ref().map(|run| fingerprint(run.world(), &[])),
            ..work
        };
        let work = self.current_work().and_then(Result::ok).map(seen);
        if let Some(given) = self.given_mut().filter(|given| !given.solved.contains(&part)) {
            given.solved.extend(solved.then_some(part));
            let known = given.hand.work_mut(part);
            let hints = hints.max(known.hints);
            *known = Work { part, hints, ..work.unwrap_or_else(|| known.clone()) };
        }
    }
    /// A hint that was opened stays so, however often one begins anew.
    pub(crate) fn note_hint(&mut self) {
        let Some((part, hints)) = self.class.at.as_ref().map(|at| (at.part, at.hints)) else {
            return;
        };
        if let Some(given) = self.given_mut() {
            let work = given.hand.work_mut(part);
            work.hints = work.hints.max(hints);
        }
    }

    /// Shows what would be handed in now.
    pub(crate) fn show_hand_in(&mut self) {
        if let Some(given) = self.given_mut() {
            given.was_at_end = true;
        }
        self.show_hand_in_of(self.assigned_position().is_some());
    }
    /// Gives the student the hand-in as a file.
    pub(crate) fn save_hand_in(&mut self) {
        let set = self.submission().map(|set| (set.hand_ins[0].name.clone(), set.to_text()));
        let single = || self.given().map(|given| (given.hand.name.clone(), given.hand.to_text()));
        let Some((name, code)) = set.or_else(single) else { return };
        let letter = |c: char| if c.is_alphanumeric() { c } else { '-' };
        let name: String = name.chars().map(letter).collect();
        let text = code + "\n";
        self.wish(Wish::Save { name: format!("{name}.handin.txt"), text });
    }
}

impl super::Class {
    /// Reads an exercise that came with its file.
    pub(crate) fn take_own(&mut self, handout: &Handout) {
        if let Handout::File(text) = handout {
            (self.own, self.flaw) = match exercise(text) {
                Ok(lesson) => (Some(lesson), None),
                Err(flaw) => (None, Some(flaw)),
            };
        }
    }
    /// The exercise with this digest is offered no more, unless somebody is in it.
    pub(crate) fn forget_own(&mut self, digest: &str) {
        let is_open = self.is_own_open();
        self.own.take_if(|own| own.digest == digest && !is_open);
    }
    fn is_own_open(&self) -> bool {
        self.at.as_ref().is_some_and(|at| at.id == OWN)
    }
    /// The exercise that a student was given and did not begin yet, once it is here.
    pub fn offer(&self) -> Option<&Lesson> {
        match self.offered.as_ref()? {
            Handout::Known(id) => self.find(id),
            Handout::File(_) => self.offered_file.as_ref(),
        }
    }
}
