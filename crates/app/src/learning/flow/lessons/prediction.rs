//! Runs the actions of a prediction once the learner has guessed, or skips them.

use crate::Session;
use crate::formats::Task;
use crate::lessons::{PartPhase, PredictionRun, with_check_context};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_what_if::checks::CheckContext;

impl Session {
    /// Simulates a prediction to its end to find the outcome, then rewinds and plays it for the learner.
    pub(crate) fn run_prediction(&mut self) {
        let Some((lesson, at)) = self.lessons.open_lesson() else { return };
        let (PartPhase::Predicting { guess }, Some(begin)) = (at.phase, at.part_start()) else {
            return;
        };
        let Some(Task::Predict(predict)) = lesson.parts.get(at.part).map(|part| &part.task) else {
            return;
        };
        let (predict, part) = (predict.clone(), at.part);
        if self.open_attempt().is_some() {
            guess.iter().for_each(|guess| self.lesson_handler().record_prediction(part, *guess));
            self.reset_for_script();
            self.labs.schedule_save();
        }
        if let Some(run) = &mut self.run {
            run.rewind_to_mark(&begin.mark);
        }
        self.lesson_handler().advance_lead_in();
        self.perform_all(&predict.run);
        let Some(run) = &mut self.run else { return };
        let right_choice = |context: &CheckContext<'_>| {
            predict.choices.iter().position(|(_, check)| check.holds(context))
        };
        let outcome = with_check_context(run, begin, right_choice);
        let prediction = PredictionRun {
            guess,
            outcome,
            branch: run.timeline().current_branch(),
            end: run.world().now(),
        };
        if self.lessons.is_headless {
            return self.lesson_handler().set_stage(PartPhase::Watching(prediction));
        }
        run.seek(begin.at);
        // The narration starts with a quiet moment, however long the learner thought about the question.
        self.playback.auto_speed.jump_to_step(run.narration_steps(), run.narration_steps().len());
        self.simulation.narration.restart();
        self.playback.speed = PlaybackSpeed::Auto;
        self.playback.play();
        self.lesson_handler().set_stage(PartPhase::Watching(prediction));
    }

    /// Seeks to the end of the prediction, from any moment or branch, and shows its result.
    pub(super) fn finish_prediction(&mut self) {
        let Some(PartPhase::Watching(prediction) | PartPhase::Watched(prediction)) =
            self.lessons.active.as_ref().map(|at| at.phase)
        else {
            return;
        };
        self.playback.pause();
        if let Some(run) = &mut self.run {
            run.switch(prediction.branch);
            run.seek(prediction.end);
            self.playback_handler().follow_cursor();
        }
        self.simulation.narration.on_cursor_moved();
        self.lesson_handler().set_stage(PartPhase::Watched(prediction));
        self.lesson_handler().freeze_result();
        self.effects.push(Effect::ScrollToTop("happened"));
    }

    /// Skips to the end of a prediction, watched or not, because the next part begins there.
    pub(super) fn skip_prediction(&mut self, task: &Task) {
        match (task, self.lessons.active.as_ref().map(|at| at.phase)) {
            (Task::Predict(predict), Some(PartPhase::Predicting { .. })) => {
                self.perform_all(&predict.run)
            }
            (Task::Predict(_), _) => self.finish_prediction(),
            _ => {}
        }
    }
}
