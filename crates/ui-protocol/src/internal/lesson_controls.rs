//! The view and the messages of the playground's controls in a lesson.

use serde::{Deserialize, Serialize};

/// What the user does.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum LessonControlsMessage {}

/// What is shown.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct LessonControlsView {}
