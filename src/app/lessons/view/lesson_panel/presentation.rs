//! A part of a lesson on the wall. One press (also of a presenter's remote control) shows the next thing, and one
//! takes it back; nothing tells it before.

pub use slotlab_protocol::view::class::Counted;

use super::{Button, Draw, MomentLink, TaskView, line, moments};
use crate::app::Session;
use crate::app::lessons::{ClassMsg, PartPhase, Presented, Seeing};
use crate::protocol::msg::Msg;
use crate::say::{Arg, text};
use crate::teach::{Predict, Task};
use crate::words::Time;

/// What one press does while a lesson is on the wall: the next thing, or the one before.
pub fn turn(session: &Session, forward: bool) -> Option<Msg> {
    session.class.presented()?;
    let class = super::draw(session)?;
    let button = if forward { class.main } else { class.back };
    button.map(|button| button.msg)
}

impl Draw<'_> {
    /// A question, the hands for each choice, and what is shown of what happened.
    pub(super) fn counted(&self, presented: &Presented, predict: &Predict) -> TaskView {
        let seen = match self.at.stage {
            PartPhase::Seen(seeing) if 0 < presented.shown => Some(seeing),
            _ => None,
        };
        let choices = predict.choices.iter().enumerate().map(|(nth, (text, _))| Counted {
            text: self.rich(text),
            hands: presented.hands(self.at.part, nth),
            happened: seen.map(|seen| seen.happened == Some(nth)),
        });
        let (mut told, cause) = seen.map(|seen| self.told(&seen)).unwrap_or_default();
        let is_all = told.len() < presented.shown;
        told.truncate(presented.shown.saturating_sub(1));
        TaskView::Counted {
            question: self.rich(&predict.question),
            choices: choices.collect(),
            counts: matches!(self.at.stage, PartPhase::Ask { .. }),
            other: seen.is_some_and(|seen| seen.happened.is_none()),
            moments: told,
            cause: if is_all { cause } else { String::new() },
        }
    }
    fn told(&self, seeing: &Seeing) -> (Vec<MomentLink>, String) {
        moments::draw(self.session, seeing)
    }

    /// What can be shown of what happened, one after the other: its moment, and where on the page it stands.
    fn shows(&self) -> Vec<(Time, &'static str)> {
        let now = self.session.run.as_ref().map(|run| run.world().now()).unwrap_or_default();
        let mut all = Vec::new();
        let mut last = now;
        if let PartPhase::Seen(seeing) = self.at.stage {
            all.push((seeing.end, "lesson-title"));
            all.extend(self.told(&seeing).0.iter().map(|moment| (moment.at, "how")));
            last = seeing.end;
        }
        // Last comes what there is to say of it.
        if !self.part.after.is_empty() {
            all.push((last, "after"));
        }
        all
    }
    /// Whether something is still hidden of what one reads in the end.
    pub(super) fn hides(&self) -> bool {
        self.at.presented.as_ref().is_some_and(|presented| self.reveal(presented).is_some())
    }
    /// Shows the next of it; None if nothing is hidden, or if it is not over yet.
    fn reveal(&self, presented: &Presented) -> Option<Button> {
        if !matches!(self.at.stage, PartPhase::Seen(_) | PartPhase::Solved) {
            return None;
        }
        let (shows, shown) = (self.shows(), presented.shown);
        let &(at, place) = shows.get(shown)?;
        let how = shows.iter().filter(|(_, place)| *place == "how").count();
        let label = match place {
            "how" => {
                let args = [("nth", Arg::from(shown)), ("of", how.into())];
                text(self.lang, "present-how", &args)
            }
            "after" => self.say("present-after"),
            _ => self.say("present-happened"),
        };
        Some(Button { label, msg: Msg::Class(ClassMsg::Reveal(shown + 1, at, place)), works: true })
    }

    /// What the next press shows; None if that is the next part.
    pub(super) fn next_on_wall(&self, presented: &Presented) -> Option<Button> {
        let button =
            |label: String, step: ClassMsg| Button { label, msg: Msg::Class(step), works: true };
        match self.at.stage {
            PartPhase::Ask { .. } => Some(button(self.say("present-run"), ClassMsg::Lock)),
            PartPhase::Watch(_) => Some(button(self.say("lesson-to-end"), ClassMsg::End)),
            PartPhase::Work => self.next_help(),
            PartPhase::Read | PartPhase::Seen(_) | PartPhase::Solved => {
                self.reveal(presented).or_else(|| {
                    let why = self.session.class.pending_follow_up()?;
                    Some(if presented.asked {
                        button(self.say("present-answer"), ClassMsg::Why(why.right))
                    } else {
                        button(self.say("present-ask"), ClassMsg::ToWhy)
                    })
                })
            }
        }
    }
    /// What an exercise's next hint is; once all are open, its answer is done line by line.
    fn next_help(&self) -> Option<Button> {
        let Task::Exercise(exercise) = &self.part.task else { return None };
        let hint = self.hints(exercise).into_iter().find(|hint| hint.is_next);
        let (label, step) = match hint {
            Some(hint) => {
                let args = [("hint", Arg::from(hint.title))];
                (text(self.lang, "present-hint", &args), ClassMsg::Hint)
            }
            None => (self.next_of_solution()?, ClassMsg::Answer),
        };
        Some(Button { label, msg: Msg::Class(step), works: true })
    }
    /// The label for the solution's next line, or after those for the next graded question.
    fn next_of_solution(&self) -> Option<String> {
        if let Some(next) = self.session.next_of_answer() {
            return Some(line(self.lang, next).0);
        }
        let questions = self.session.lesson_state().questions();
        questions.iter().any(|it| it.is_open()).then(|| self.say("typed-fill-in"))
    }

    /// One press back: what was shown last is hidden again, and before that comes the part's beginning, and the part
    /// before.
    pub(super) fn back_on_wall(&self, presented: &Presented) -> Option<Button> {
        let begun = 0 < presented.lines + self.at.hints;
        let step = match (self.at.stage, presented.shown) {
            _ if self.at.why.is_some() => ClassMsg::ToWhy,
            (PartPhase::Seen(_) | PartPhase::Solved, shown @ 1..) => {
                let (at, place) = *self.shows().get(shown.saturating_sub(2))?;
                ClassMsg::Reveal(shown - 1, at, place)
            }
            (PartPhase::Seen(_) | PartPhase::Watch(_) | PartPhase::Solved, _) => {
                ClassMsg::Part(self.at.part)
            }
            (PartPhase::Work, _) if begun => ClassMsg::Part(self.at.part),
            _ => ClassMsg::Part(self.at.part.checked_sub(1)?),
        };
        Some(Button { label: self.say("present-back"), msg: Msg::Class(step), works: true })
    }
}
