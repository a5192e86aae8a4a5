//! Feedback as a link: `#feedback=1.` and JSON, packed like a run link. Field and variant names are part of the format.
//!
//! It holds the teacher's scores and comment, and the student's own hand-ins, which the student's page replays.

use super::handout::without_solutions;
use super::points::Points;
use super::{CUSTOM_ID, Lesson};
use serde::{Deserialize, Serialize};
use slotlab_engine::timeline::RecordingError;
use slotlab_engine::timeline::link::{MAX_LINK_LEN, pack_version, unpack_version};
use slotlab_ui_protocol::messages::feedback::{FEEDBACK, MAX_COMMENT_CHARS};

const VERSION: u32 = 1;
const MAX_EXERCISES: usize = 500;
const MAX_JSON_BYTES: usize = 2 << 20;
/// The maximum length of a link, because one spreadsheet cell must hold both the comment and the link.
const MAX_LINK_CHARS: usize = MAX_LINK_LEN - MAX_COMMENT_CHARS;

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct StudentFeedback {
    pub(crate) name: String,
    pub(crate) comment: String,
    pub(crate) exercises: Vec<ExerciseResult>,
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct ExerciseResult {
    pub(crate) title: String,
    /// The key of a built-in exercise without `work`, which gives its title in the student's language.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) lesson: Option<String>,
    /// The percentage from the teacher's replay.
    pub(crate) graded: Option<usize>,
    /// The percentage that the teacher set instead.
    pub(crate) adjusted: Option<usize>,
    pub(crate) work: Option<ReturnedWork>,
    /// The points behind `graded`, if the assignment gives them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) points: Option<Points>,
    /// Whether the work did not count, because it was done outside the assignment.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_outside: bool,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct ReturnedWork {
    pub(crate) exercise: ExerciseSource,
    /// The student's submission, from `handin=` on.
    pub(crate) hand_in: String,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum ExerciseSource {
    Lesson(String),
    File(String),
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum FeedbackError {
    Damaged,
    NewerVersion,
}

impl ReturnedWork {
    pub(crate) fn new(exercise: &Lesson, hand_in: &str) -> ReturnedWork {
        let exercise = match exercise.id.as_str() {
            CUSTOM_ID => ExerciseSource::File(without_solutions(&exercise.text)),
            _ => ExerciseSource::Lesson(exercise.key().to_owned()),
        };
        ReturnedWork { exercise, hand_in: hand_in.to_owned() }
    }

    fn size(&self) -> usize {
        let (ExerciseSource::File(text) | ExerciseSource::Lesson(text)) = &self.exercise;
        text.len() + self.hand_in.len()
    }
}

impl ExerciseResult {
    /// The percentage that counts, unrounded if its points are known.
    pub(crate) fn exact_score(&self) -> Option<f64> {
        let points = self.points.filter(|_| self.adjusted.is_none() && self.graded.is_some());
        points.map(super::points::exact_percent).or(self.score().map(|it| it as f64))
    }

    pub(crate) fn score(&self) -> Option<usize> {
        self.adjusted.or(self.graded)
    }
}

impl StudentFeedback {
    /// The link from the `#` on. The largest hand-ins are left out until it fits.
    pub(crate) fn into_link(mut self) -> String {
        loop {
            let json = serde_json::to_string(&self).unwrap_or_default();
            let link = format!("{FEEDBACK}{}", pack_version(VERSION, &json));
            let fits = link.len() <= MAX_LINK_CHARS && json.len() <= MAX_JSON_BYTES;
            let works = self.exercises.iter_mut().map(|it| &mut it.work);
            let largest = works.max_by_key(|work| work.as_ref().map(ReturnedWork::size));
            if fits || largest.and_then(Option::take).is_none() {
                return link;
            }
        }
    }

    #[inline(never)]
    pub(crate) fn read(text: &str) -> Result<StudentFeedback, FeedbackError> {
        let (_, packed) = text.split_once(FEEDBACK).ok_or(FeedbackError::Damaged)?;
        let json = match unpack_version(packed, VERSION) {
            Ok((_, json)) if json.len() <= MAX_JSON_BYTES => json,
            Err(RecordingError::NewerVersion { .. }) => return Err(FeedbackError::NewerVersion),
            _ => return Err(FeedbackError::Damaged),
        };
        serde_json::from_slice(&json).ok().filter(Self::is_valid).ok_or(FeedbackError::Damaged)
    }

    fn is_valid(&self) -> bool {
        self.exercises.len() <= MAX_EXERCISES
            && self.exercises.iter().all(|it| it.graded.max(it.adjusted) <= Some(100))
    }
}
