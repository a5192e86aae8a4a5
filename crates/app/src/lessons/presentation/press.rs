//! Decides what Next and Back do within a presented step. `learning::flow::presentation` carries it out.

use super::saved::{Cursor, Round};
use crate::formats::part_view::Pace;
use crate::formats::{ClientLine, ContentBlock, EXPORT_LINE, Exercise, Part, Task};
use crate::lessons::query::LessonState;
use crate::lessons::{PartPhase, moments};
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use std::ops::Range;

/// What one press of Next does.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Press {
    Round(Round),
    Run,
    SkipToEnd,
    Hint,
    Line(LessonLine),
    FillAnswer,
    /// Lets time pass until the solution has taken effect.
    AwaitResult,
    Reveal(Reveal),
    AskFollowUp,
    AnswerFollowUp(usize),
}

/// One item that is revealed to the class after a task.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Reveal {
    Outcome,
    Moment(Time),
    /// A paragraph with its commands and output. The indexes count through `above_task` and then `after_task`.
    Text(Range<usize>),
    /// Runs a command of that paragraph.
    Line(LessonLine),
}

pub(crate) fn is_wait(line: &LessonLine) -> bool {
    matches!(line, LessonLine::Wait(_))
}

impl<'a> LessonState<'a> {
    fn exercise(self) -> Option<&'a Exercise> {
        let Task::Exercise(exercise) = &self.part()?.task else { return None };
        Some(exercise)
    }

    /// The lines of the solution that were not run yet.
    pub(crate) fn remaining_lines(self) -> &'a [LessonLine] {
        let both = self.exercise().zip(self.lessons.presented());
        both.and_then(|(exercise, presented)| exercise.solution.get(presented.lines_run..))
            .unwrap_or_default()
    }

    pub(crate) fn next_solution_line(self) -> Option<&'a LessonLine> {
        self.remaining_lines().first()
    }

    pub(crate) fn cursor(self) -> Option<Cursor> {
        let (at, presented) = (self.lessons.active.as_ref()?, self.lessons.presented()?);
        let answers = self.questions().iter().filter(|it| it.is_right).count();
        let work = Cursor::Work { hints: at.hints, lines: presented.lines_run, answers };
        Some(match at.phase {
            _ if at.follow_up_answer.is_some() => Cursor::Answered,
            _ if presented.is_follow_up_asked => Cursor::FollowUp(presented.round),
            PartPhase::Predicting { .. } => Cursor::Vote(presented.round),
            PartPhase::Watching(_) => Cursor::Watching,
            _ if 0 < presented.reveals_shown => Cursor::Result(presented.reveals_shown),
            PartPhase::Working => work,
            // The rest of the solution may improve the score.
            PartPhase::Solved
                if 0 < presented.lines_run && !self.remaining_lines().iter().all(is_wait) =>
            {
                work
            }
            PartPhase::Reading | PartPhase::Watched(_) | PartPhase::Solved => Cursor::Result(0),
        })
    }

    /// The action of the next press of Next, or `None` at the end of the step.
    pub(crate) fn next_press(self) -> Option<Press> {
        let follow_up = self.part()?.why_question();
        match self.cursor()? {
            Cursor::Vote(round) => Some(round.next().map_or(Press::Run, Press::Round)),
            Cursor::Watching => Some(Press::SkipToEnd),
            Cursor::Work { hints, lines, answers } => self.next_of_task(hints, lines, answers),
            Cursor::Result(shown) => self
                .reveals()
                .into_iter()
                .nth(shown)
                .map(Press::Reveal)
                .or(follow_up.map(|_| Press::AskFollowUp)),
            Cursor::FollowUp(round) => Some(
                round.next().map_or(Press::AnswerFollowUp(follow_up?.correct_index), Press::Round),
            ),
            Cursor::Answered => None,
        }
    }

    fn next_of_task(self, hints: usize, lines: usize, answers: usize) -> Option<Press> {
        let (exercise, questions) = (self.exercise()?, self.questions().len());
        let has_solution = !exercise.solution.is_empty() || 0 < questions;
        if hints < exercise.hints_before_solution() + usize::from(has_solution) {
            Some(Press::Hint)
        } else if let Some(line) = self.next_solution_line() {
            Some(Press::Line(line.clone()))
        } else if answers < questions {
            Some(Press::FillAnswer)
        } else {
            (0 < lines && lines == exercise.solution.len()).then_some(Press::AwaitResult)
        }
    }

    /// Whether Next goes to the next event of a failure, instead of skipping the wait for it.
    pub(crate) fn steps_through_events(self) -> bool {
        self.lessons.pace() == Some(Pace::Step)
            && match self.next_press() {
                Some(Press::Line(LessonLine::Wait(_))) => {
                    self.lessons.presented().is_some_and(|it| it.next_line_at.is_some())
                }
                press => press == Some(Press::SkipToEnd),
            }
    }

    /// Where Back leads; None at the beginning of the step.
    pub(crate) fn previous_cursor(self) -> Option<Cursor> {
        match (self.cursor()?, &self.part()?.task) {
            (Cursor::Vote(round), _) => round.previous().map(Cursor::Vote),
            (Cursor::Answered, _) => Some(Cursor::FollowUp(Round::Second)),
            (Cursor::FollowUp(round), _) => Some(
                round
                    .previous()
                    .map_or_else(|| Cursor::Result(self.reveals().len()), Cursor::FollowUp),
            ),
            (Cursor::Result(1), Task::Predict(_)) => Some(Cursor::Vote(Round::Second)),
            (Cursor::Result(shown @ 1..), _) => Some(Cursor::Result(shown - 1)),
            (_, Task::Predict(_)) => Some(Cursor::Vote(Round::Second)),
            (_, Task::Exercise(exercise)) => self.previous_of_task(exercise),
            (_, Task::Read) => None,
        }
    }

    fn previous_of_task(self, exercise: &Exercise) -> Option<Cursor> {
        let (at, lines) = (
            self.lessons.active.as_ref()?,
            self.lessons.presented()?.lines_run.min(exercise.solution.len()),
        );
        let (hints, answers) = (at.hints, self.questions().iter().filter(|it| it.is_right).count());
        if 0 < answers {
            return Some(Cursor::Work { hints, lines, answers: answers - 1 });
        }
        Some(match exercise.solution[..lines].iter().rposition(|it| !is_wait(it)) {
            Some(lines) => Cursor::Work { hints, lines, answers },
            None if 0 < lines || at.phase == PartPhase::Solved => {
                Cursor::Work { hints, lines: 0, answers }
            }
            None => Cursor::Work { hints: hints.checked_sub(1)?, lines, answers },
        })
    }

    /// The items to reveal after the task, in order.
    pub(crate) fn reveals(self) -> Vec<Reveal> {
        let (Some(part), Some(at)) = (self.part(), &self.lessons.active) else { return Vec::new() };
        let mut reveals = Vec::new();
        if let PartPhase::Watched(prediction) = at.phase {
            reveals.extend(moments::of(self, &prediction).iter().map(|it| Reveal::Moment(it.0)));
            reveals.dedup();
            reveals.drain(..reveals.len().saturating_sub(moments::MAX_MOMENTS));
            reveals.insert(0, Reveal::Outcome);
        }
        // A part without a task begins with its first paragraph shown.
        reveals.extend(paragraphs(part).into_iter().skip(usize::from(part.task == Task::Read)));
        reveals
    }

    /// The paragraph of the explanation that is on the screen.
    pub(crate) fn shown_text(self) -> Option<Range<usize>> {
        let (part, Cursor::Result(shown)) = (self.part()?, self.cursor()?) else { return None };
        let first = paragraphs(part).into_iter().take(usize::from(part.task == Task::Read));
        first.chain(self.reveals().into_iter().take(shown)).rev().find_map(|it| {
            let Reveal::Text(range) = it else { return None };
            Some(range)
        })
    }
}

fn paragraphs(part: &Part) -> Vec<Reveal> {
    let mut start = if part.task == Task::Read { 0 } else { part.above_task.len() };
    let pieces: Vec<&ContentBlock> =
        part.above_task.iter().chain(&part.after_task).skip(start).collect();
    let mut reveals = Vec::new();
    for paragraph in pieces.chunk_by(|_, next| !matches!(next, ContentBlock::Text(_))) {
        if !matches!(paragraph, [ContentBlock::Why(_)]) {
            reveals.push(Reveal::Text(start..start + paragraph.len()));
        }
        start += paragraph.len();
        for piece in paragraph {
            let ContentBlock::Do(lines) = piece else { continue };
            reveals
                .extend(lines.iter().filter(|it| stays_in_lesson(it)).cloned().map(Reveal::Line));
        }
    }
    reveals
}

fn stays_in_lesson(line: &LessonLine) -> bool {
    !matches!(ClientLine::of(line), Some(ClientLine::Playground(_) | ClientLine::Settings(_)))
        && !matches!(line, LessonLine::Directive(text) if text == EXPORT_LINE)
}
