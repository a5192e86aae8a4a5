//! The view and the messages of the design editor.

use serde::{Deserialize, Serialize};

/// What the user does.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum DesignMessage {}

/// What is shown.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct DesignView {}
