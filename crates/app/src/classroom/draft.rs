//! Turns a moment of the author's run into an exercise: a title, a task, and checks that are false at that moment.
//!
//! Each check is evaluated continuously at two points. It should be false at the start, or there is nothing to do. The
//! author's later actions should make it true, or the exercise may be impossible. The suggested checks are in
//! `classroom::view::draft`.

use crate::effects::Effects;
use crate::formats::parse_exercise;
use crate::labs::sharing::recording::SharedMoment;
use crate::lessons::{PartStart, with_check_context};
use crate::simulation::run::Run;
use crate::simulation::run::replay::replay_at_once;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::Time;
use slotlab_engine::sim::World;
use slotlab_engine::timeline::Recording;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::author::{AuthorMessage, DraftCheck};
use slotlab_what_if::checks::{CheckContext, Expression, LessonError};
use slotlab_what_if::redact::Secrets;
use std::cell::OnceCell;

/// An exercise that a teacher is authoring.
#[derive(Debug, Serialize, Deserialize)]
pub struct ExerciseDraft {
    /// The exercise's title.
    pub title: String,
    /// The instructions for the student.
    pub task: String,
    /// The goals and rules that decide whether the exercise is solved.
    pub checks: Vec<DraftCheck>,
    /// The starting moment as a run link.
    link: String,
    /// The passwords that have placeholders in `link`, and so get them in the texts.
    #[serde(default)]
    secrets: Secrets,
    /// The world at the starting moment. After a reload it is replayed from `link`.
    #[serde(skip)]
    world: OnceCell<Option<World>>,
    /// The position of the starting moment in the run that `run_instance_id` identifies.
    begin: PartStart,
    #[serde(rename = "life")]
    pub(crate) run_instance_id: u64,
    /// Whether the draft has been added to the teacher's dialog for handing out.
    pub(crate) is_handed_out: bool,
}

/// The status of one check in a draft.
#[derive(Clone, PartialEq, Debug)]
pub enum CheckStatus {
    /// The check's expression cannot be parsed.
    Invalid(LessonError),
    /// Whether the check holds at the start, and whether it holds at the author's cursor. The latter is `None` unless
    /// the cursor is later in the same run.
    Evaluated(bool, Option<bool>),
}

impl ExerciseDraft {
    /// Creates a draft that starts at the cursor, to which `moment` links. It copies the text and checks of
    /// `previous`.
    pub(crate) fn new(
        run: &Run,
        moment: SharedMoment,
        previous: Option<ExerciseDraft>,
    ) -> ExerciseDraft {
        let begin = PartStart { mark: run.mark(), at: run.world().now(), log_len: run.log().len() };
        let (title, task, checks) =
            previous.map(|it| (it.title, it.task, it.checks)).unwrap_or_default();
        let world = Some(run.world().clone()).into();
        ExerciseDraft {
            title,
            task,
            checks,
            link: moment.link,
            secrets: moment.secrets,
            world,
            begin,
            run_instance_id: run.instance_id(),
            is_handed_out: false,
        }
    }

    /// Changes or downloads the draft.
    pub(crate) fn edit(&mut self, msg: AuthorMessage, effects: &mut Effects) {
        match msg {
            AuthorMessage::Title(title) => self.title = title,
            AuthorMessage::Task(task) => self.task = task,
            AuthorMessage::Add(check) => {
                // Move the focus: the pressed suggestion is gone, and an empty check still has to be filled in.
                let is_empty = check.condition.is_empty();
                self.checks.push(check);
                effects.push(if is_empty {
                    Effect::Focus("last-check")
                } else {
                    Effect::ScrollIntoView("author-other")
                });
            }
            AuthorMessage::SetDescription(nth, description) => {
                self.checks
                    .get_mut(nth)
                    .into_iter()
                    .for_each(|edited| edited.description.clone_from(&description));
            }
            AuthorMessage::SetCondition(nth, new_condition) => {
                self.checks
                    .get_mut(nth)
                    .into_iter()
                    .for_each(|edited| edited.condition.clone_from(&new_condition));
            }
            AuthorMessage::RemoveCheck(nth) if nth < self.checks.len() => {
                self.checks.remove(nth);
            }
            AuthorMessage::RemoveCheck(_) => {}
            AuthorMessage::Save => {
                let text = self.text();
                effects.push(Effect::DownloadText { name: "exercise.md".into(), text });
            }
            AuthorMessage::HandOut => self.is_handed_out = true,
            AuthorMessage::Open | AuthorMessage::NewDraft => {}
        }
    }

    /// Whether the author can try the draft in this run: it began here, has checks and is not handed out.
    pub(crate) fn can_try(&self, run: &Run) -> bool {
        self.run_instance_id == run.instance_id() && !self.checks.is_empty() && !self.is_handed_out
    }

    /// Whether the author has not acted since the draft's starting moment, so that only time has passed.
    pub(crate) fn has_only_waited(&self, run: &Run) -> bool {
        let actions = run.played_actions_since(&self.begin.mark, self.begin.at);
        actions.is_some_and(<[_]>::is_empty)
    }

    /// Evaluates the expression `condition` at the draft's start and at the run's cursor.
    pub(crate) fn check_status(&self, run: Option<&Run>, condition: &str) -> CheckStatus {
        let condition = match Expression::read(condition, 1) {
            Ok(condition) => condition,
            Err(error) => return CheckStatus::Invalid(error),
        };
        let run = run.filter(|run| run.instance_id() == self.run_instance_id);
        let Some((run, world)) = run.zip(self.world()) else {
            return CheckStatus::Evaluated(false, None);
        };
        let (begin, now) = (self.begin, run.world().now());
        let holds_at_start = with_check_context(run, begin, |context| {
            condition.holds(&CheckContext { world, log: &[], now: begin.at, ..*context })
        });
        let later_actions =
            run.played_actions_since(&begin.mark, begin.at).filter(|_| begin.at < now);
        CheckStatus::Evaluated(
            holds_at_start,
            later_actions
                .map(|_| with_check_context(run, begin, |context| condition.holds(context))),
        )
    }
}

impl ExerciseDraft {
    fn world(&self) -> Option<&World> {
        let play = || Some(replay_at_once(Recording::read(&self.link).ok()?)?.world().clone());
        self.world.get_or_init(play).as_ref()
    }
    /// The moment of the author's run at which it begins.
    pub(crate) fn begins_at(&self) -> Time {
        self.begin.at
    }
    /// The draft as the text of an exercise file.
    pub fn text(&self) -> String {
        let one_line = |text: &str| {
            self.secrets.replace(text).split_whitespace().collect::<Vec<_>>().join(" ")
        };
        let checks = self.checks.iter().map(|check| {
            let (mark, description) = (
                if check.is_invariant { '!' } else { '-' },
                escape_braces(&one_line(&check.description)),
            );
            format!("{mark} {description} => {}\n", one_line(&check.condition))
        });
        let title = one_line(&self.title);
        let task = self
            .secrets
            .replace(&self.task)
            .lines()
            .map(without_block_marks)
            .collect::<Vec<_>>()
            .join("\n");
        let task = task.split("\n\n").map(escape_braces).collect::<Vec<_>>().join("\n\n");
        let (link, checks) = (&self.link, checks.collect::<String>());
        format!(
            "---\ntitle: {title}\nrun: {link}\n---\n\n## {title}\n\n{task}\n\n```check\n{checks}```\n"
        )
    }
    /// The error from parsing the draft as an exercise, if any.
    pub fn error(&self) -> Option<LessonError> {
        parse_exercise(&self.text()).err()
    }
}

/// Strips leading marks from a line of the instructions, so that it starts neither a part nor a fenced block. It may
/// still start with a code span.
fn without_block_marks(line: &str) -> &str {
    let is_mark = |c: char| c == '#' || c.is_whitespace();
    let line = line.trim_start_matches(is_mark).trim_end();
    if line.starts_with("```") { line.trim_start_matches(|c| c == '`' || is_mark(c)) } else { line }
}

/// Escapes the braces in a paragraph so that they are literal text. Braces in code spans need no escaping.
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
