//! The messages of the Learn page and of challenge links.

use serde::{Deserialize, Serialize};

/// A learner's action on the Learn page or on a challenge link. `CourseMessage` opens the list and the course's end.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum ChallengesMessage {
    /// Shows the whole Learn page.
    Outline,
    /// Goes to the playground.
    Leave,
    /// Shows a link to the open challenge.
    Share,
    /// Whether that link contains the solution.
    IncludeSolution(bool),
    /// Shows the link that was received last.
    ShowReceived,
    /// Starts its challenge.
    Accept,
    /// Plays its solution.
    Watch,
}
