//! A lesson and its parts, as `Lesson::parse` reads them from a file.

use super::challenge::{Challenge, Mechanism};
use super::input::InputForm;
use super::score::Score;
use super::{CUSTOM_ID, ContentBlock, PartView, Task, TypedQuestion};
use slotlab_engine::timeline::Recording;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_what_if::analysis::failure_test::FailureSpec;
use slotlab_what_if::checks::Expression;
use slotlab_what_if::design::DesignSpec;

/// A command of an incident's shortest diagnosis.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Evidence {
    pub(crate) command: String,
    /// The lines of its output that contain all these words are marked.
    pub(crate) words: Vec<String>,
}

/// The `lab` of a lesson that starts without containers.
pub(super) const EMPTY_LAB: &str = "empty";

/// A lesson or an exercise, with everything that its file says.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Lesson {
    /// The file's name without its extension.
    pub id: String,
    /// The name under which the Learn page lists it.
    pub title: String,
    /// Its index in `CHAPTERS`.
    pub chapter: usize,
    /// Its sort key within the chapter; the lowest comes first.
    pub order: u32,
    /// About how long a learner needs for it.
    pub minutes: u32,
    pub(crate) challenge: Option<Challenge>,
    /// The page of the manual that its details link to.
    pub(crate) manual: Option<Mechanism>,
    /// Error messages and search terms that lead to it.
    pub symptoms: Vec<String>,
    /// Search terms that count less, such as the names of libraries.
    pub(crate) keywords: Vec<String>,
    /// The built-in lab that it starts in, unless it has a `run`.
    pub lab: String,
    pub(crate) server: Option<slotlab_common::model::Profile>,
    /// Whether it begins when the containers start, before the cluster has formed.
    pub from_boot: bool,
    /// The seed of the simulation, if the file fixes one.
    pub seed: Option<u64>,
    /// The script that runs before the first part.
    pub setup: Vec<LessonLine>,
    /// The recorded run that it starts from instead of a built-in lab, if any.
    pub run: Option<Box<Recording>>,
    /// The lines of its `values` block, with their numbers.
    pub(super) values: Vec<(usize, String)>,
    /// Its screens, in the order in which they are shown.
    pub parts: Vec<Part>,
    /// Identifies its setup and checks; the same in every language.
    pub digest: String,
    /// The digests of its earlier versions, the oldest first.
    pub(super) replaces: Vec<String>,
    /// A check that also reaches the goals, for work that began in an earlier version.
    pub(crate) former_goal: Option<Expression>,
    /// The parts that are shown and graded, if it is an excerpt.
    pub(super) excerpt: Option<std::ops::Range<usize>>,
    /// The lesson of which it is an excerpt or an earlier edition.
    pub(super) source: Option<String>,
    /// Its name in assignments, if the lesson has several editions.
    pub(super) edition_key: Option<String>,
    /// Whether it exists only for earlier assignments.
    pub(crate) is_retired: bool,
    /// Its file, for sharing, editing and drawing a student's values.
    pub text: String,
}

impl Lesson {
    /// The name by which assignments, gradebooks and feedback links refer to a built-in exercise.
    pub fn key(&self) -> &str {
        self.edition_key.as_ref().unwrap_or(&self.id)
    }

    /// A copy that a session can open without the library.
    pub(crate) fn to_own(&self) -> Lesson {
        Lesson { id: CUSTOM_ID.into(), ..self.clone() }
    }

    pub(crate) fn part_names(&self) -> Vec<&str> {
        self.parts.iter().map(|part| part.name.as_str()).collect()
    }

    pub(crate) fn part_named(&self, name: &str) -> Option<usize> {
        self.parts.iter().position(|part| part.name == name)
    }

    pub(crate) fn starts_empty(&self) -> bool {
        self.lab == EMPTY_LAB
    }

    /// The files of its built-in lab.
    pub(crate) fn lab_files(
        &self,
        lang: slotlab_common::i18n::Lang,
    ) -> Option<slotlab_client_tools::compose::Files> {
        if self.starts_empty() {
            return Some(slotlab_client_tools::compose::Files::default());
        }
        let listed = || Some(slotlab_client_tools::compose::labs::find(&self.lab)?.files_in(lang));
        let files = super::labs::files(&self.lab).or_else(listed)?;
        Some(self.server.into_iter().fold(files, |files, server| {
            slotlab_client_tools::compose::server_choice::switch(&files, server)
        }))
    }
    /// Whether any part is an exercise.
    pub fn is_exercise(&self) -> bool {
        self.parts.iter().any(|part| matches!(part.task, Task::Exercise(_)))
    }
}

/// A line of a `mistake` block.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Mistake {
    pub text: String,
    pub(crate) check: Expression,
    /// Whether the learner is on the right way and only has to go on, so that there is nothing to undo.
    pub(crate) is_progress: bool,
}

/// One screen of a lesson, with at most one task.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Part {
    /// Identifies it in its lesson: the heading's `{#name}`, or else its number.
    pub(crate) name: String,
    /// The text of its heading.
    pub title: String,
    /// The line of its heading.
    pub(super) line: usize,
    /// The lines of its `begin` block, which run when the part opens.
    pub setup: Vec<LessonLine>,
    /// Shown above the task.
    pub above_task: Vec<ContentBlock>,
    /// What the learner does here: read, predict or solve an exercise.
    pub task: Task,
    /// Shown once the task is done.
    pub after_task: Vec<ContentBlock>,
    /// The one sentence that it teaches. Like `commands` and `details`, it is shown once the task is done.
    pub(crate) rule: Option<String>,
    /// The commands that do the same on a real cluster.
    pub(crate) commands: Vec<String>,
    /// The paragraphs behind Details.
    pub(crate) details: Vec<String>,
    pub(crate) questions: Vec<TypedQuestion>,
    pub(crate) input: Option<InputForm>,
    pub(crate) design: Option<DesignSpec>,
    pub(crate) failures: Option<FailureSpec>,
    pub(crate) score: Option<Score>,
    /// Explanations, each shown while its check holds.
    pub(crate) mistakes: Vec<Mistake>,
    /// The shortest diagnosis of an incident.
    pub(crate) evidence: Vec<Evidence>,
    /// An incident's symptom, command, evidence and repair.
    pub(crate) runbook: Option<Vec<String>>,
    pub(crate) view: PartView,
    /// The view once the prediction runs or the exercise is solved.
    pub(crate) answered_view: PartView,
}
