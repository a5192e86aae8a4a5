//! Serializable grading jobs and results, so that another thread or web worker can grade a hand-in.

use super::grading::{Grade, GradeDetails, Grading};
use crate::formats::hand_in::HandInError;
use crate::formats::{CUSTOM_ID, ExerciseAttempt, Lesson};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The SHA-1 of the texts of an exercise and a hand-in.
pub(crate) type InputHash = [u8; 20];

/// A grading job: everything that another thread needs to grade one hand-in.
#[derive(Debug, Serialize, Deserialize)]
pub struct GradingJob {
    pub(crate) number: u64,
    pub(crate) input_hash: InputHash,
    /// The exercise's file.
    pub(crate) exercise: String,
    #[serde(serialize_with = "to_json", deserialize_with = "from_json")]
    #[serde(rename = "hand")]
    pub(crate) hand_in: Result<ExerciseAttempt, HandInError>,
}

/// Serializes the hand-in as a JSON string. It omits empty fields, which the binary format between workers cannot do.
fn to_json<S: Serializer>(
    hand_in: &Result<ExerciseAttempt, HandInError>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serde_json::to_string(hand_in).map_err(serde::ser::Error::custom)?.serialize(serializer)
}

fn from_json<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Result<ExerciseAttempt, HandInError>, D::Error> {
    serde_json::from_slice(String::deserialize(deserializer)?.as_bytes())
        .map_err(serde::de::Error::custom)
}

/// The result of a grading job.
#[derive(Debug, Serialize, Deserialize)]
pub struct GradingResult {
    pub(crate) number: u64,
    /// That of its job.
    pub(crate) input_hash: InputHash,
    /// The grade, or why the hand-in could not be graded.
    #[serde(rename = "came")]
    pub(crate) result: Result<Grade, HandInError>,
    pub(crate) details: GradeDetails,
}

/// The number of events that are replayed between two checks of the frame's time budget.
pub(crate) const EVENTS_PER_PIECE: u64 = 1_500;

impl GradingJob {
    /// Grades the hand-in to the end.
    pub fn grade(self) -> GradingResult {
        let (number, input_hash) = (self.number, self.input_hash);
        match self.begin().and_then(|grading| grading.finish(EVENTS_PER_PIECE)) {
            Ok((grade, details)) => {
                GradingResult { number, input_hash, result: Ok(grade), details }
            }
            Err(error) => GradingResult {
                number,
                input_hash,
                result: Err(error),
                details: GradeDetails::default(),
            },
        }
    }
    /// The result to report if grading it panics.
    pub fn refusal(&self) -> GradingResult {
        GradingResult {
            number: self.number,
            input_hash: self.input_hash,
            result: Err(HandInError::Invalid),
            details: GradeDetails::default(),
        }
    }
    pub(crate) fn begin(self) -> Result<Grading, HandInError> {
        let attempt = self.hand_in?;
        let exercise =
            Lesson::parse(CUSTOM_ID, &self.exercise).expect("it was read before it was lent");
        // The hand-in may be for an earlier version, whose digest also gave the student their seed.
        Ok(Grading::of(&exercise.with_digest(&attempt.hand_in.exercise), attempt))
    }
}
