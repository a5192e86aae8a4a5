//! The messages of the list of challenges, the course's end and challenge links.

use serde::{Deserialize, Serialize};

/// What the learner does. `CourseMsg` opens the list and the course's end.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum ChallengesMessage {
    /// Shows the course's outline and the library.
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
