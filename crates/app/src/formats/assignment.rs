//! An assignment: several exercises behind one link.
//!
//! `#assignment=1.` and then JSON, packed like a run link. Each exercise is a built-in lesson's name or a whole file.
//! Version 2 has an id or withholds solutions. Version 3 gives points.

use super::Handout;
use super::handout::without_solutions;
use serde::{Deserialize, Serialize};
use slotlab_engine::timeline::RecordingError;
use slotlab_engine::timeline::link::{pack_version, unpack_version};
use slotlab_ui_protocol::messages::lessons::ASSIGNMENT;

const VERSION: u32 = 3;
/// The most exercises in an assignment without points.
pub(crate) const MAX_EXERCISES: usize = 20;
/// The most exercises in an assignment with points.
pub(crate) const MAX_POINTS_EXERCISES: usize = 40;

pub(crate) fn max_exercises(has_points: bool) -> usize {
    if has_points { MAX_POINTS_EXERCISES } else { MAX_EXERCISES }
}

/// An assignment: exercises that are handed out and submitted together.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Assignment {
    /// The title that the teacher gave it; may be empty.
    pub title: String,
    /// Its exercises, in order.
    pub exercises: Vec<Handout>,
    /// The id from which, with the student's name, individual exercises draw their values. With 0 they draw as outside
    /// an assignment.
    pub id: u32,
    /// Whether students get no solutions. The link then leaves them out of its files.
    pub withholds_solutions: bool,
    /// Whether each goal and question earns a point, and work done outside the assignment needs the teacher's approval.
    /// It requires an `id`.
    pub has_points: bool,
}

/// Why an assignment link cannot be opened.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum AssignmentError {
    /// Characters are missing or were changed.
    Damaged,
    /// It was made by a newer version of Slotlab.
    NewerVersion,
    /// It has more than `MAX_EXERCISES` exercises, or twice as many with points.
    TooLarge,
}

/// The stored form. Its names are part of the format.
#[derive(Serialize, Deserialize)]
struct PackedAssignment {
    title: String,
    exercises: Vec<PackedExercise>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    id: Option<u32>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    withholds_solutions: bool,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum PackedExercise {
    Lesson(String),
    File(String),
}

impl Assignment {
    /// An assignment with this title and these exercises.
    pub fn new(title: impl Into<String>, exercises: Vec<Handout>) -> Assignment {
        Assignment { title: title.into(), exercises, ..Assignment::default() }
    }
    /// The link's URL fragment, including the `#`.
    pub fn to_link(&self) -> String {
        let pack = |handout: &Handout| match handout {
            Handout::BuiltIn(id) => PackedExercise::Lesson(id.clone()),
            Handout::File(text) if self.withholds_solutions => {
                PackedExercise::File(without_solutions(text))
            }
            Handout::File(text) => PackedExercise::File(text.clone()),
        };
        let packed = PackedAssignment {
            title: self.title.clone(),
            exercises: self.exercises.iter().map(pack).collect(),
            id: Some(self.id).filter(|id| *id != 0),
            withholds_solutions: self.withholds_solutions,
        };
        let version = match packed.id.is_some() || packed.withholds_solutions {
            _ if self.has_points => VERSION,
            true => 2,
            false => 1,
        };
        let json = serde_json::to_string(&packed).unwrap_or_default();
        format!("{ASSIGNMENT}{}", pack_version(version, &json))
    }
    /// Reads the assignment link in a text; None if there is none.
    pub fn read(text: &str) -> Option<Result<Assignment, AssignmentError>> {
        text.split_once(ASSIGNMENT).map(|(_, packed)| Assignment::unpack(packed))
    }

    fn unpack(text: &str) -> Result<Assignment, AssignmentError> {
        let (version, json) = unpack_version(text, VERSION).map_err(|error| match error {
            RecordingError::NewerVersion { .. } => AssignmentError::NewerVersion,
            RecordingError::TooLarge { .. } => AssignmentError::TooLarge,
            _ => AssignmentError::Damaged,
        })?;
        let packed: PackedAssignment =
            serde_json::from_slice(&json).map_err(|_| AssignmentError::Damaged)?;
        let unpack = |exercise| match exercise {
            PackedExercise::Lesson(id) => Handout::BuiltIn(id),
            PackedExercise::File(text) => Handout::File(text),
        };
        let (has_points, id) = (version == VERSION, packed.id.unwrap_or(0));
        match packed.exercises.len() {
            0 => Err(AssignmentError::Damaged),
            _ if has_points && id == 0 => Err(AssignmentError::Damaged),
            count if count <= max_exercises(has_points) => Ok(Assignment {
                title: packed.title,
                exercises: packed.exercises.into_iter().map(unpack).collect(),
                id,
                has_points,
                withholds_solutions: packed.withholds_solutions,
            }),
            _ => Err(AssignmentError::TooLarge),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Assignment, AssignmentError, Handout};

    #[test]
    fn a_link_carries_lessons_and_files_and_damage_is_reported() {
        let exercises = vec![Handout::BuiltIn("moved".into()), Handout::File("---\n".into())];
        let assignment = Assignment::new("Week 1", exercises);
        let link = assignment.to_link();
        let read = |text: &str| Assignment::read(text).expect("a link");
        assert_eq!(read(&format!("See https://x.org/{link}. Thanks")), Ok(assignment));
        assert_eq!(read(&link[..link.len() - 4]), Err(AssignmentError::Damaged));
        assert_eq!(read("#assignment=9.abc"), Err(AssignmentError::NewerVersion));
        let many = Assignment::new("", vec![Handout::BuiltIn("moved".into()); 21]);
        assert_eq!(read(&many.to_link()), Err(AssignmentError::TooLarge));
        let many = Assignment { id: 1, has_points: true, ..many };
        assert_eq!(read(&many.to_link()), Ok(many));
    }
}
