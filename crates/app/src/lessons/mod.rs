//! State of the lessons: the loaded library, the open lesson and part, and the learner's predictions and progress.
//!
//! A lesson runs in its own unlisted lab. The learner's lab stays unchanged and is reopened afterwards. A prediction is
//! first simulated to its end, so that the outcome is known, and is then played from its beginning.
//!
//! Invariants: checks are evaluated on the run at its cursor, and only `scoring` decides when a task is solved. The
//! content of lessons is in `formats`, and their display is in `lessons::view::lesson_panel`.
//!
//! An individual exercise is a template whose values differ for each student. `Lessons::named` returns the template,
//! and `Lessons::open_lesson` the instance of the current student.

pub(crate) mod answers;
pub(crate) mod assignment;
pub(crate) mod attempt;
pub(crate) mod bookmark;
pub(crate) mod controls;
pub(crate) mod course_progress;
pub(crate) mod debrief;
pub(crate) mod design;
pub(crate) mod drafts;
pub mod drill;
pub mod first_steps;
pub(crate) mod gradable;
pub(crate) mod handler;
mod incident;
mod individual_exercise;
pub(crate) mod input;
pub mod lab_tours;
pub(crate) mod moments;
pub(crate) mod output;
pub(crate) mod points;
pub(crate) mod presentation;
pub(crate) mod progress;
pub(crate) mod query;
pub(crate) mod resume;
pub(crate) mod saved_attempts;
pub(crate) mod saved_progress;
pub(crate) mod scoring;
pub(crate) mod screen;
mod settling;
pub mod view;

pub use attempt::StudentAttempt;
pub use presentation::Presented;
pub use progress::{LessonProgress, Progress};

use crate::formats::assignment::AssignmentError;
use crate::formats::{AnswerLog, CUSTOM_ID, Course, ExpectedAnswer, Handout, Lesson, PartError};
use crate::simulation::run::Run;
use crate::simulation::run::branch_switch::RunMark;
use presentation::saved::SavedPresentation;
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::timeline::BranchId;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::lab_store::{LabId, RunRef};
use slotlab_what_if::analysis::survival;
use slotlab_what_if::checks::{CheckContext, LessonError};
use std::collections::BTreeMap;

/// The session's lesson state: the library and course, the learner's progress, and the open lesson or assignment.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Lessons {
    /// The language and the lessons of the loaded library, in order.
    pub(crate) loaded_library: Option<(Lang, Vec<Lesson>)>,
    /// The course in that language; without chapters until it is loaded.
    pub(crate) course: Course,
    /// The name and text of the course and of each built-in class.
    pub(crate) course_files: Vec<(String, String)>,
    /// The editions and excerpts that only earlier assignments name.
    retired: Vec<Lesson>,
    pub(crate) course_state: course_progress::CourseState,
    /// The host's name for the student's attempt, from which newly begun exercises draw their values.
    pub(crate) attempt_seed: String,
    /// The language whose lessons have been requested but not loaded yet.
    pub(crate) requested_lang: Option<Lang>,
    /// Whether loading the lessons failed.
    pub has_load_failed: bool,
    /// The text in the lesson search field.
    pub search_text: String,
    /// The learner's progress in each lesson, by part index. It is derived from the saved progress, which uses part
    /// names.
    pub progress: Progress,
    saved_progress: saved_progress::SavedProgress,
    /// The number of entries that an imported progress file changed. Cleared by the next search.
    pub imported_count: Option<usize>,
    /// Whether the last progress file that was chosen is damaged.
    pub(crate) has_damaged_file: bool,
    /// The open lesson and the learner's position in it.
    pub active: Option<ActiveLesson>,
    /// The open lesson instantiated with the learner's own values, if it is an individual exercise.
    pub(crate) instantiated: Option<Lesson>,
    /// The number of the incident that is about to start.
    pub(crate) requested_incident: Option<u64>,
    pub(crate) screen: screen::ScreenState,
    pub(crate) presentation: Option<Box<presentation::Presentation>>,
    /// The class or assignment that was presented last in this browser.
    pub(crate) last_presentation: Option<SavedPresentation>,
    /// The error from a line of the lesson's script that failed, which is a mistake by the lesson's author.
    pub script_error: Option<String>,
    /// An exercise that was supplied as a file instead of being built in.
    pub(crate) custom_exercise: Option<Lesson>,
    /// The parse error of that exercise file, if it is invalid.
    pub exercise_error: Option<LessonError>,
    /// Whether the lesson runs without a viewer, as when a hand-in is replayed.
    pub(crate) is_headless: bool,
    /// An exercise that was handed out to the student and has not been started yet.
    pub offered: Option<Handout>,
    /// The parsed file of `offered`, if it has one. It is separate from `custom_exercise`, which may be an exercise
    /// that is still open.
    pub(crate) offered_file: Option<Lesson>,
    /// The assignment that was opened last.
    pub(crate) assignment: Option<assignment::OpenAssignment>,
    /// Why the assignment link that was just opened cannot be read.
    pub(crate) assignment_error: Option<AssignmentError>,
    /// The name that the student entered last.
    pub student: String,
    /// The record ids of the attempts that Slotlab 0.1.0 saved under the id `last`.
    legacy_attempts: Vec<String>,
}

/// The open lesson and the learner's state in it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ActiveLesson {
    /// The lesson's ID.
    pub id: String,
    /// The lab in which the lesson runs.
    pub(crate) lab: LabId,
    /// The number that identifies the lab's run.
    #[serde(rename = "life")]
    pub(crate) run_instance_id: u64,
    /// The lab and run that were open before the lesson.
    #[serde(rename = "back")]
    pub return_to: Option<RunRef>,
    /// The index of the open part.
    pub part: usize,
    /// The number of parts passed, which does not decrease when the learner goes back.
    #[serde(default)]
    #[serde(rename = "passed")]
    pub parts_passed: usize,
    /// The start of each part that has been reached.
    #[serde(rename = "begins")]
    pub(crate) part_starts: Vec<PartStart>,
    /// The phase of the open part.
    #[serde(rename = "stage")]
    pub phase: PartPhase,
    /// The number of hints opened in this part.
    pub hints: usize,
    /// The chosen answer to the follow-up question about the cause.
    #[serde(rename = "why")]
    pub follow_up_answer: Option<usize>,
    /// The source of the learner's values. Present only in an individual exercise.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) values: Option<individual_exercise::ValueSource>,
    /// The right answers to the part's graded questions, as they were when it began.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) expected: Vec<ExpectedAnswer>,
    /// The servers' names at the start of the part, if an answer may name one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) servers: Vec<crate::formats::question::names::ServerNames>,
    /// The answers in this part, unless they belong to an attempt.
    #[serde(default, skip_serializing_if = "AnswerLog::is_empty")]
    pub(crate) answers: AnswerLog,
    /// The best solution of each scored part, unless they belong to an attempt.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) best: BTreeMap<usize, scoring::Solution>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) solved_try: Option<scoring::SolvedTry>,
    /// The values for the part's explanation, frozen once a part with a rule or a score is done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) result: Option<output::ResultValues>,
    /// Present once an incident is solved or given up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) debrief: Option<Box<debrief::Debrief>>,
    /// Whether the task is to bring the score down to its budget.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) starts_over_budget: bool,
    /// The indexes of the `mistake` lines that have held in this try.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) mistakes: Vec<usize>,
    /// The indexes of the `mistake` lines that held when the design failed its test. Cleared when it is edited.
    #[serde(skip)]
    pub(crate) test_mistakes: Vec<usize>,
    /// The texts typed into forms, by part and field.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) inputs: BTreeMap<String, BTreeMap<String, String>>,
    /// The name of the key field that was edited last, which the picture follows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) key_field: Option<String>,
    /// The draft in the design editor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) design: Option<slotlab_what_if::design::Design>,
    /// The state of the presentation, if the lesson is being presented to a class.
    #[serde(skip)]
    pub presented: Option<Presented>,
    /// Whether this try has exceeded a check's time limit, and the learner has been shown that.
    #[serde(rename = "is_spoilt")]
    pub(crate) has_timed_out: bool,
    /// How many events the world had handled when this part began.
    #[serde(default)]
    pub(crate) events_before: u64,
    /// Whether the lab was booted again, so that its run no longer starts where the lesson does.
    #[serde(default)]
    pub(crate) is_rebooted: bool,
    /// Why the student's work in this part cannot be graded at the cursor.
    #[serde(skip)]
    pub(crate) error: Option<PartError>,
    /// The branch, log length and number of service changes at the last evaluation of the checks.
    #[serde(rename = "looked")]
    pub(crate) checked_at: (BranchId, usize, usize),
}

/// The point in the run at which a part begins.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct PartStart {
    pub(crate) mark: RunMark,
    /// The virtual time.
    pub at: Time,
    /// The number of log entries at that time.
    #[serde(rename = "log")]
    pub(crate) log_len: usize,
}

/// The phase of a lesson part.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum PartPhase {
    /// The part has only text to read.
    #[serde(rename = "Read")]
    Reading,
    /// A prediction is waiting for the learner's guess.
    #[serde(rename = "Ask")]
    Predicting {
        /** The choice. */
        guess: Option<usize>,
    },
    /// The prediction's run is being played.
    #[serde(rename = "Watch")]
    Watching(PredictionRun),
    /// The prediction's run has been played to its end.
    #[serde(rename = "Seen")]
    Watched(PredictionRun),
    /// The exercise is not solved yet.
    #[serde(rename = "Work")]
    Working,
    /// The exercise is solved.
    Solved,
}

/// The learner's prediction and its outcome.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct PredictionRun {
    /// The index of the choice that the learner guessed, if any.
    pub guess: Option<usize>,
    /// The index of the correct choice, or `None` if none of them happened.
    #[serde(rename = "happened")]
    pub outcome: Option<usize>,
    /// The timeline branch in which the prediction was simulated.
    #[serde(rename = "lane")]
    pub(crate) branch: BranchId,
    /// The time at which the prediction's run ends.
    pub end: Time,
}

/// The moment of the run from which a lesson's text takes its values.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ValuesAt {
    /// The start of the part, so that the introductory text does not change.
    PartStart,
    /// At the cursor.
    Now,
    /// The end of the prediction's run.
    End(PredictionRun),
}

/// The lesson data that is saved with a lesson's lab.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct LessonVisit {
    /// The lesson's ID.
    pub(crate) id: String,
    /// The lab and run that were open before the lesson.
    #[serde(rename = "back")]
    pub(crate) return_to: Option<RunRef>,
    /// The index of the part that is being presented to a class, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "presents")]
    pub(crate) presented_part: Option<usize>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) presentation: Option<Box<SavedPresentation>>,
    /// The votes that earlier releases saved, by part and choice.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[serde(rename = "hands")]
    pub(crate) legacy_votes: Vec<((usize, usize), u32)>,
    /// The student's attempt, if the lesson was handed out as an exercise.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "given")]
    pub(crate) attempt: Option<Box<StudentAttempt>>,
    /// Where the learner is in the lab's run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) bookmark: Option<Box<bookmark::Bookmark>>,
}

impl Lessons {
    /// Sets the search, whose result takes the place of what was said about a progress file.
    pub(crate) fn search(&mut self, words: String) {
        (self.search_text, self.imported_count, self.has_damaged_file) = (words, None, false);
    }

    /// Restores the student's name, the assignment and the last presentation from the browser's storage.
    pub(crate) fn restore(&mut self, browser: &BrowserState) {
        self.student = browser.local_storage.get("student").cloned().unwrap_or_default();
        self.assignment = assignment::OpenAssignment::restore(browser);
        self.last_presentation = SavedPresentation::restore(browser);
    }
    /// The lessons, in order. Empty until they are loaded.
    pub fn library(&self) -> &[Lesson] {
        self.loaded_library.as_ref().map_or(&[], |(_, lessons)| lessons)
    }
    /// The lessons, the excerpts of the course, and the earlier editions of both.
    pub(crate) fn built_in(&self) -> impl Iterator<Item = &Lesson> {
        self.library().iter().chain(&self.course.excerpts).chain(&self.retired)
    }
    /// The exercise that an assignment or a link means by this [key](Lesson::key).
    pub(crate) fn assigned(&self, key: &str) -> Option<&Lesson> {
        self.built_in().find(|lesson| lesson.key() == key).or_else(|| self.named(key))
    }
    /// The lesson, or the excerpt of the course, with this name.
    pub fn named(&self, id: &str) -> Option<&Lesson> {
        if id == CUSTOM_ID {
            return self.custom_exercise.as_ref();
        }
        self.built_in()
            .find(|lesson| lesson.id == id)
            .or_else(|| crate::formats::drill::find(self.loaded_library.as_ref()?.0, id))
            .or_else(|| self.presentation.as_ref()?.deck.lessons.iter().find(|it| it.id == id))
    }
    /// The open lesson and the learner's state in it.
    pub fn open_lesson(&self) -> Option<(&Lesson, &ActiveLesson)> {
        let at = self.active.as_ref()?;
        let lesson =
            if at.values.is_some() { self.instantiated.as_ref() } else { self.named(&at.id) };
        Some((lesson?, at))
    }
}

impl PartPhase {
    /// Whether the part's task, if it has one, is finished.
    pub(crate) fn is_finished(self) -> bool {
        matches!(self, PartPhase::Reading | PartPhase::Watched(_) | PartPhase::Solved)
    }
}

impl PredictionRun {
    /// The timeline branch in which the prediction was simulated.
    pub fn branch_id(&self) -> BranchId {
        self.branch
    }
}

impl ActiveLesson {
    /// The start of the open part.
    pub fn part_start(&self) -> Option<PartStart> {
        self.part_starts.get(self.part).copied()
    }
}

impl ActiveLesson {
    /// Creates the state for the first part of a lesson, in the run `run_instance_id` of this lab.
    pub(crate) fn new(
        id: &str,
        lab: LabId,
        run_instance_id: u64,
        return_to: Option<RunRef>,
        is_presented: bool,
    ) -> ActiveLesson {
        ActiveLesson {
            id: id.to_owned(),
            lab,
            run_instance_id,
            return_to,
            part: 0,
            parts_passed: 0,
            part_starts: Vec::new(),
            phase: PartPhase::Reading,
            hints: 0,
            follow_up_answer: None,
            values: None,
            expected: Vec::new(),
            servers: Vec::new(),
            answers: AnswerLog::default(),
            best: BTreeMap::new(),
            solved_try: None,
            result: None,
            debrief: None,
            starts_over_budget: false,
            mistakes: Vec::new(),
            inputs: BTreeMap::new(),
            key_field: None,
            design: None,
            test_mistakes: Vec::new(),
            has_timed_out: false,
            events_before: 0,
            is_rebooted: false,
            error: None,
            presented: is_presented.then(Presented::default),
            checked_at: (BranchId(0), 0, 0),
        }
    }
}

/// Calls `inspect` with the run as a lesson's checks see it: the world at the cursor and the log since `begin`.
pub(crate) fn with_check_context<T>(
    run: &Run,
    begin: PartStart,
    inspect: impl FnOnce(&CheckContext<'_>) -> T,
) -> T {
    let name = |ix: ContainerIx| run.name_of(ix);
    let log = run.log();
    let hosts = run.has_declared_hosts().then(|| run.hosts());
    let mut world = match &hosts {
        Some(hosts) => {
            run.world().with_hosts(hosts.iter().map(|host| host.servers.clone()).collect())
        }
        None => run.world().clone(),
    };
    survival::attach(&mut world, hosts, run.survival.clone());
    inspect(&CheckContext {
        world: &world,
        log: &log[begin.log_len.min(log.len())..],
        service_history: run.timeline().availability(),
        since: begin.at,
        now: run.world().now(),
        name: &name,
    })
}
