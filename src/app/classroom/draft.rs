//! Making a moment of one's own run an exercise: a title, a task, and checks that are false now.
//!
//! Two things are looked at all the time: whether it is false at its beginning, for else there is nothing to do, and
//! whether what the author did since makes it true, for else it may be impossible. Absent: which checks are offered
//! (`classroom::view::draft`).

#[doc(hidden)]
pub use slotlab_protocol::msg::author::Draw;
pub use slotlab_protocol::msg::author::{AuthorMsg, DraftCheck};

use crate::app::effects::{Effect, Effects};
use crate::app::lessons::{Begin, with_check_context};
use crate::app::simulation::run::Run;
use crate::app::simulation::run::replay::played;
use crate::sim::World;
use crate::teach::{CheckContext, Expression, LessonError, parse_exercise};
use crate::timeline::Recording;
use crate::words::Time;
use serde::{Deserialize, Serialize};
use std::cell::OnceCell;

/// An exercise that is being made.
#[derive(Debug, Serialize, Deserialize)]
pub struct ExerciseDraft {
    /// Its title.
    pub title: String,
    /// What is to be done, in words.
    pub task: String,
    /// Its checks.
    pub checks: Vec<DraftCheck>,
    /// The moment as a link,
    link: String,
    /// its world, which after a reload is played from that link,
    #[serde(skip)]
    world: OnceCell<Option<World>>,
    /// and its place in the run that has this number.
    begin: Begin,
    pub(crate) life: u64,
    /// Whether it is on the desk.
    pub(crate) is_handed_out: bool,
}

/// How a check stands.
#[derive(Clone, PartialEq, Debug)]
pub enum CheckStatus {
    /// The check's expression cannot be parsed.
    Wrong(LessonError),
    /// Whether it is true at the beginning, and where the author is now; None if that is in another run.
    Known(bool, Option<bool>),
}

#[doc(hidden)]
pub use self::CheckStatus as Stand;

impl ExerciseDraft {
    /// A draft that begins at the cursor, with the words and checks of an earlier one. `link` is that moment.
    pub(crate) fn new(run: &Run, link: String, words_of: Option<ExerciseDraft>) -> ExerciseDraft {
        let begin = Begin { mark: run.mark(), at: run.world().now(), log: run.log().len() };
        let (title, task, checks) =
            words_of.map(|it| (it.title, it.task, it.checks)).unwrap_or_default();
        let world = Some(run.world().clone()).into();
        ExerciseDraft {
            title,
            task,
            checks,
            link,
            world,
            begin,
            life: run.instance_id(),
            is_handed_out: false,
        }
    }

    /// Changes or downloads the draft.
    pub(crate) fn edit(&mut self, draw: AuthorMsg, effects: &mut Effects) {
        match draw {
            AuthorMsg::Title(title) => self.title = title,
            AuthorMsg::Task(task) => self.task = task,
            AuthorMsg::Add(check) => {
                // Move the focus: the pressed suggestion is gone, and an empty check still has to be filled in.
                let is_empty = check.ask.is_empty();
                self.checks.push(check);
                effects.push(if is_empty {
                    Effect::Focus("last-check")
                } else {
                    Effect::See("author-other")
                });
            }
            AuthorMsg::Says(nth, says) => {
                self.checks.get_mut(nth).into_iter().for_each(|own| own.says.clone_from(&says));
            }
            AuthorMsg::Asks(nth, ask) => {
                self.checks.get_mut(nth).into_iter().for_each(|own| own.ask.clone_from(&ask));
            }
            AuthorMsg::Drop(nth) if nth < self.checks.len() => {
                self.checks.remove(nth);
            }
            AuthorMsg::Drop(_) => {}
            AuthorMsg::Save => {
                let text = self.text();
                effects.push(Effect::Save { name: "exercise.md".into(), text });
            }
            AuthorMsg::HandOut => self.is_handed_out = true,
            AuthorMsg::Open | AuthorMsg::Anew => {}
        }
    }

    /// Whether somebody has begun an exercise in this run and left its dialog, to try it.
    pub(crate) fn is_tried(&self, run: &Run) -> bool {
        self.life == run.instance_id() && !self.checks.is_empty() && !self.is_handed_out
    }

    /// Whether the author has done nothing since the draft's moment: what is true now came by itself.
    pub(crate) fn only_waited(&self, run: &Run) -> bool {
        let acts = run.acts_since(&self.begin.mark, self.begin.at);
        acts.is_some_and(<[_]>::is_empty)
    }

    /// Evaluates the check expression `ask` at the draft's start and at the run's cursor.
    pub(crate) fn check_status(&self, run: Option<&Run>, ask: &str) -> CheckStatus {
        let ask = match Expression::read(ask, 1) {
            Ok(ask) => ask,
            Err(error) => return CheckStatus::Wrong(error),
        };
        let run = run.filter(|run| run.instance_id() == self.life);
        let Some((run, world)) = run.zip(self.world()) else {
            return CheckStatus::Known(false, None);
        };
        let (begin, now) = (self.begin, run.world().now());
        let then = with_check_context(run, begin, |seen| {
            ask.holds(&CheckContext { world, log: &[], now: begin.at, ..*seen })
        });
        let later = run.acts_since(&begin.mark, begin.at).filter(|_| begin.at < now);
        CheckStatus::Known(
            then,
            later.map(|_| with_check_context(run, begin, |seen| ask.holds(seen))),
        )
    }
}

impl ExerciseDraft {
    fn world(&self) -> Option<&World> {
        let play = || Some(played(Recording::read(&self.link).ok()?)?.world().clone());
        self.world.get_or_init(play).as_ref()
    }
    /// The moment of the author's run at which it begins.
    pub fn begins_at(&self) -> Time {
        self.begin.at
    }
    /// The file.
    pub fn text(&self) -> String {
        let line = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
        let checks = self.checks.iter().map(|own| {
            let (mark, says) = (if own.stays { '!' } else { '-' }, escape_braces(&line(&own.says)));
            format!("{mark} {says} => {}\n", line(&own.ask))
        });
        let title = line(&self.title);
        let task = self.task.lines().map(without_block_marks).collect::<Vec<_>>().join("\n");
        let task = task.split("\n\n").map(escape_braces).collect::<Vec<_>>().join("\n\n");
        let (link, checks) = (&self.link, checks.collect::<String>());
        format!(
            "---\ntitle: {title}\nrun: {link}\n---\n\n## {title}\n\n{task}\n\n```check\n{checks}```\n"
        )
    }
    /// What is still wrong with it.
    pub fn error(&self) -> Option<LessonError> {
        parse_exercise(&self.text()).err()
    }
    #[doc(hidden)]
    pub fn flaw(&self) -> Option<LessonError> {
        self.error()
    }
}

/// A line of the instructions that can start neither a part nor a fenced block. It may start with a code span.
fn without_block_marks(line: &str) -> &str {
    let is_mark = |c: char| c == '#' || c.is_whitespace();
    let line = line.trim_start_matches(is_mark).trim_end();
    if line.starts_with("```") { line.trim_start_matches(|c| c == '`' || is_mark(c)) } else { line }
}

/// A paragraph in which braces are text. In a code span they already are.
fn escape_braces(paragraph: &str) -> String {
    let (mut escaped, mut is_code) = (String::new(), false);
    for letter in paragraph.chars() {
        is_code ^= letter == '`';
        if !is_code && matches!(letter, '{' | '}') {
            escaped.push('\\');
        }
        escaped.push(letter);
    }
    escaped
}
