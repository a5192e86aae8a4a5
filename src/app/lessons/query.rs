//! Questions about the open lesson: its checks, its parts and its exercise.

use crate::app::lessons::{Class, Given, LessonVisit, PartPhase, When, see};
use crate::app::run::Run;
use crate::app::storage::Storage;
use crate::teach::{Seen, Task};

/// The state of lessons, for reading.
#[derive(Clone, Copy)]
pub(crate) struct LessonState<'a> {
    pub(crate) class: &'a Class,
    /// Present if the open lab belongs to a lesson.
    pub(crate) visit: Option<&'a LessonVisit>,
    pub(crate) run: &'a Option<Run>,
    pub(crate) storage: &'a Storage,
}

impl<'a> LessonState<'a> {
    /// What will be handed in, if this is an exercise that was handed out.
    pub(crate) fn given(self) -> Option<&'a Given> {
        self.visit?.given.as_deref()
    }

    /// Whether one watches what was played ahead: nothing may tell how it ends.
    pub(crate) fn is_foreseen(self) -> bool {
        self.class.at.as_ref().is_some_and(|at| matches!(at.stage, PartPhase::Watch(_)))
    }

    /// The run as the checks of this part see it.
    pub(crate) fn with_seen<T>(self, look: impl FnOnce(&Seen<'_>) -> T) -> Option<T> {
        let (run, at) = (self.run.as_ref()?, self.class.at.as_ref()?);
        Some(see(run, at.begin()?, look))
    }

    /// The same, or as it was at another moment, wherever the cursor is by now.
    pub(crate) fn with_seen_at<T>(
        self,
        when: When,
        look: impl FnOnce(&Seen<'_>) -> T,
    ) -> Option<T> {
        let seeing = match when {
            When::Now => return self.with_seen(look),
            When::Begin => {
                return self.with_seen(|seen| look(&Seen { now: seen.since, log: &[], ..*seen }));
            }
            When::End(seeing) => seeing,
        };
        let run = self.run.as_ref()?;
        let (log, services) =
            (run.timeline().log_of(seeing.lane), run.timeline().services_of(seeing.lane));
        let end = log.partition_point(|entry| entry.at <= seeing.end);
        self.with_seen(|seen| {
            let begin = (run.log().len() - seen.log.len()).min(end);
            let log = &log[begin..end];
            let world = &seen.world.with_history(run.timeline().history_of(seeing.lane));
            look(&Seen { world, log, services, now: seeing.end, ..*seen })
        })
    }

    /// What must become true and what must stay true in this part, as it is at the cursor.
    pub(crate) fn checks(self) -> Option<(Vec<bool>, Vec<bool>)> {
        let (lesson, at) = self.class.open_lesson()?;
        let Task::Exercise(exercise) = &lesson.parts.get(at.part)?.task else { return None };
        self.with_seen(|seen| {
            let all = |list: &[(String, crate::teach::Expression)]| {
                list.iter().map(|(_, ask)| ask.holds(seen)).collect()
            };
            (all(&exercise.goals), all(&exercise.rules))
        })
    }

    pub(super) fn took_too_long(self) -> Option<bool> {
        let (lesson, at) = self.class.open_lesson()?;
        let Task::Exercise(exercise) = &lesson.parts.get(at.part)?.task else { return None };
        let mut checks = exercise.goals.iter().chain(&exercise.rules);
        self.with_seen(|seen| checks.any(|(_, ask)| matches!(ask.miss(seen), Some((.., true)))))
    }

    /// How many parts one has been through. Who was at the hand-in has been through all.
    pub(crate) fn parts_behind(self) -> usize {
        let Some((lesson, at)) = self.class.open_lesson() else { return 0 };
        match self.given() {
            Some(given) if given.was_at_end => lesson.parts.len(),
            _ if at.presented.is_some() => at.part,
            _ => at.passed.max(at.part),
        }
    }

    /// Where nobody looks, nobody did anything after a prediction: its end is where the next part comes from. Which
    /// part that is.
    pub(crate) fn foreseen(self) -> Option<usize> {
        let at = self.class.at.as_ref().filter(|_| self.class.unseen)?;
        matches!(at.stage, PartPhase::Watch(_)).then_some(at.part + 1)
    }
}
