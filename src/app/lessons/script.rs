//! What a lesson does by itself: bringing a lab to a beginning, and playing a prediction ahead.

use super::{PartPhase, Seeing, see};
use crate::app::effects::Wish;
use crate::app::{Notice, Session};
use crate::script::{ScriptRequest, live};
use crate::seam::msg::Msg;
use crate::seam::msg::speed::Tempo;
use crate::sim::Action;
use crate::teach::{LessonLine, Seen, Task};
use crate::words::Millis;

/// One sees that all is calm before something happens.
const CALM: Millis = Millis(300);
/// So long after the last thing that is told the rest passes at once, in wall microseconds.
const REST_US: u64 = 2_500_000;

impl Session {
    /// Does a line; why it did not work, if it did not.
    pub(crate) fn perform(&mut self, line: &LessonLine) -> Option<String> {
        self.notice = None;
        match line {
            LessonLine::Type(line) => self.say(line),
            LessonLine::Wait(span) => {
                let run = self.run.as_mut()?;
                run.seek(run.world().now().plus_micros(*span));
            }
            LessonLine::Again => {
                let begin = *self.class.at.as_ref()?.begins.first()?;
                let run = self.run.as_mut()?;
                run.again(&begin.mark);
                run.look();
            }
            LessonLine::Application => self.take(Msg::Application(true)),
            LessonLine::Do(directive) => match live(self.run.as_ref()?.world(), directive) {
                Ok(ScriptRequest::Act(actions)) => {
                    for action in actions {
                        self.act(match action {
                            // As the page's button does: the container stays, and its network.
                            Action::Kill(ix) => Action::KillProcess(ix),
                            other => other,
                        });
                    }
                }
                Ok(ScriptRequest::Catch(_) | ScriptRequest::Said(_)) => {}
                Err(trouble) => return Some(format!("{directive}: {trouble}")),
            },
        }
        match &self.notice {
            Some(Notice::Refused(refusal)) => Some(format!("{line:?}: {refusal}")),
            _ => None,
        }
    }
    /// Does all of it, while time stands still but for what it says.
    pub(crate) fn perform_all(&mut self, lines: &[LessonLine]) {
        self.playback.playing = false;
        for line in lines {
            if let Some(trouble) = self.perform(line) {
                self.class.trouble = Some(trouble);
            }
        }
    }

    /// Lets a short time pass before something happens.
    pub(crate) fn wait_calm(&mut self) {
        if let Some(run) = &mut self.run {
            run.seek(run.world().now() + CALM);
        }
    }
    /// Plays a prediction to its end, so that it is known; then it is watched from its beginning.
    pub(crate) fn foresee(&mut self) {
        let Some((lesson, at)) = self.class.lesson() else { return };
        let (PartPhase::Ask { guess }, Some(begin)) = (at.stage, at.begin()) else { return };
        let Some(Task::Predict(predict)) = lesson.parts.get(at.part).map(|part| &part.task) else {
            return;
        };
        let (predict, part) = (predict.clone(), at.part);
        if let Some(given) = self.given_mut() {
            guess.iter().for_each(|guess| given.hand.guess(part, *guess));
            self.put_straight();
            self.shelf.touch();
        }
        if let Some(run) = &mut self.run {
            run.again(&begin.mark);
        }
        self.wait_calm();
        self.perform_all(&predict.run);
        let Some(run) = &mut self.run else { return };
        let right = |seen: &Seen<'_>| predict.choices.iter().position(|(_, ask)| ask.holds(seen));
        let happened = see(run, begin, right);
        let seeing =
            Seeing { guess, happened, lane: run.timeline().current_lane(), end: run.world().now() };
        if self.class.unseen {
            return self.set_stage(PartPhase::Watch(seeing));
        }
        run.seek(begin.at);
        // Whoever watches has a calm moment first, however long they thought about the question.
        self.playback.director.cut(run.beats(), run.beats().len());
        self.card.again();
        self.playback.tempo = Tempo::Auto;
        self.playback.playing = true;
        self.set_stage(PartPhase::Watch(seeing));
    }
    /// To the moment at which a prediction is over, wherever one went since.
    pub(crate) fn see_the_end(&mut self) {
        let Some(PartPhase::Watch(seeing) | PartPhase::Seen(seeing)) =
            self.class.at.as_ref().map(|at| at.stage)
        else {
            return;
        };
        self.playback.playing = false;
        if let Some(run) = &mut self.run {
            run.switch(seeing.lane);
            run.seek(seeing.end);
            self.playback.director.follow(0, run.beats());
            self.lens.follow(run.world().now());
        }
        self.card.leave();
        self.set_stage(PartPhase::Seen(seeing));
        self.wish(Wish::Read("happened"));
    }
    pub(crate) fn set_stage(&mut self, stage: PartPhase) {
        if let Some(at) = &mut self.class.at {
            at.stage = stage;
        }
    }

    fn took_too_long(&self) -> Option<bool> {
        let (lesson, at) = self.class.lesson()?;
        let Task::Exercise(exercise) = &lesson.parts.get(at.part)?.task else { return None };
        let mut checks = exercise.goals.iter().chain(&exercise.rules);
        self.with_seen(|seen| checks.any(|(_, ask)| matches!(ask.miss(seen), Some((.., true)))))
    }

    /// What is watched may be over, and what was to be brought about may be there.
    pub(crate) fn look_at_stage(&mut self) {
        self.check_gradable();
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
            PartPhase::Work => {
                let now = (
                    run.timeline().current_lane(),
                    run.log().len(),
                    run.timeline().services().len(),
                );
                if at.looked == now {
                    return;
                }
                let solved = self
                    .checks()
                    .is_some_and(|(goals, rules)| goals.iter().chain(&rules).all(|holds| *holds));
                let is_spoilt = self.took_too_long().unwrap_or(false);
                let Some(at) = &mut self.class.at else { return };
                at.looked = now;
                if !std::mem::replace(&mut at.is_spoilt, is_spoilt) && is_spoilt {
                    self.wish(Wish::Read("checks"));
                }
                if solved {
                    self.note_work(true);
                    self.set_stage(PartPhase::Solved);
                    self.wish(Wish::Read("checks"));
                    let part = self.class.at.as_ref().map_or(0, |at| at.part);
                    self.note_progress(part + 1);
                    self.keep_given();
                }
            }
            PartPhase::Read | PartPhase::Ask { .. } | PartPhase::Seen(_) | PartPhase::Solved => {}
        }
    }
}
