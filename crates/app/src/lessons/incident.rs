//! The state of incidents: whether the cause is hidden, which incident a number stands for, and which comes next.
//!
//! A link names an incident by a number, which decides both its file and its values, so the address does not tell the
//! cause. Links therefore depend on the files' names and on `Lessons::incident_with_number`.

use super::handler::LessonHandler;
use super::saved_progress::results::SavedMistake;
use super::{Lessons, PartPhase};
use crate::formats::{Lesson, seed_of};
use slotlab_common::i18n::word;
use slotlab_common::primitives::{Rng, Seed};

/// New incidents get numbers of about six digits.
const NUMBERS: u64 = 1_000_000;

impl Lessons {
    /// Whether the open part is an incident. A presentation shows it as an ordinary exercise.
    pub(crate) fn is_in_incident(&self) -> bool {
        self.open_lesson().is_some_and(|(lesson, at)| {
            at.presented.is_none()
                && lesson.parts.get(at.part).is_some_and(|it| it.view.is_incident)
        })
    }

    /// Whether an incident is open that is neither solved nor given up.
    pub(crate) fn hides_cause(&self) -> bool {
        self.active.iter().any(|at| at.phase == PartPhase::Working && at.debrief.is_none())
            && self.is_in_incident()
    }

    /// The built-in incidents.
    pub(crate) fn incidents(&self) -> impl Iterator<Item = &Lesson> {
        self.library().iter().filter(|it| it.is_incident())
    }

    /// The built-in incident that a number stands for. A further incident would take only its share of the numbers.
    pub fn incident_with_number(&self, number: u64) -> Option<&Lesson> {
        self.incidents().max_by_key(|it| seed_of(&number.to_string(), &it.id))
    }

    /// The lowest number from `first` on that stands for this built-in incident.
    fn next_number_of(&self, id: &str, first: u64) -> Option<u64> {
        (first..=u64::MAX).find(|it| self.incident_with_number(*it).is_some_and(|it| it.id == id))
    }

    /// The number for a new start of this lesson, if it is a built-in incident: the requested one, or else one that
    /// differs with each start.
    #[inline(never)]
    pub(super) fn number_to_start(&self, id: &str) -> Option<u64> {
        self.incidents().find(|it| it.id == id)?;
        let date = self.progress.of(id).map_or(0, |it| it.date);
        self.next_number_of(id, self.requested_incident.unwrap_or(date % NUMBERS))
    }

    /// Draws the number of the next incident. A cause is the likelier the longer ago it was seen, and more so if it was
    /// missed. The last one is not repeated.
    #[inline(never)]
    pub fn next_incident(&self, seed: Seed) -> Option<u64> {
        let seen_at = |it: &Lesson| self.progress.of(&it.id).map(|it| it.date);
        let count = self.incidents().count();
        let weight = |incident: &Lesson| {
            let later = self.incidents().filter(|it| seen_at(incident) < seen_at(it)).count();
            let age = match seen_at(incident) {
                None => count,
                Some(_) if 0 < later && self.has_missed(&incident.id) => count + later,
                Some(_) => later,
            };
            (age * age) as u64
        };
        let mut rng = Rng::new(seed, 0);
        let mut rest = rng.below(self.incidents().map(weight).sum::<u64>().max(1));
        let chosen = self.incidents().find(|it| {
            let next = rest.checked_sub(weight(it));
            rest = next.unwrap_or(0);
            next.is_none()
        })?;
        self.next_number_of(&chosen.id, rng.below(NUMBERS))
    }

    pub(crate) fn has_solved(&self, id: &str) -> bool {
        self.progress.of(id).is_some_and(|it| it.done)
    }

    fn has_missed(&self, id: &str) -> bool {
        !self.has_solved(id) || self.results().mistake(id).is_some_and(|it| it.text.is_some())
    }
}

impl LessonHandler<'_> {
    /// Saves that the open incident was missed, or that it was solved in a run without a miss.
    pub(crate) fn save_incident_result(&mut self, is_missed: bool) {
        let is_self_study = self.visit.as_ref().is_some_and(|it| it.is_self_study());
        let Some(at) = self.lessons.active.as_ref().filter(|_| is_self_study) else { return };
        let (id, run, lang) = (at.id.clone(), at.run_instance_id, self.cx.page.lang);
        let saved = self.lessons.results().mistake(&id);
        if saved.map_or(is_missed, |it| it.run != run || is_missed && it.text.is_none()) {
            let date = self.date.max(saved.map_or(0, |it| it.date.saturating_add(1)));
            let text = is_missed.then(|| word(lang, "incident-unsolved"));
            let mistake = SavedMistake { text, lang: lang.tag().into(), run, date };
            self.lessons.results_mut().mistakes.insert(id, mistake);
            self.persist_progress();
        }
    }
}
