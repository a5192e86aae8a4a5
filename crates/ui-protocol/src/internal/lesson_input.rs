//! The view and the messages of a lesson's input form.

use serde::{Deserialize, Serialize};

/// What the user does.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum LessonInputMessage {}

/// What is shown.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct LessonInputView {}
