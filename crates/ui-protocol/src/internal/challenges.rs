//! The view and the messages of the list of challenges.

use serde::{Deserialize, Serialize};

/// What the user does.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum ChallengesMessage {}

/// What is shown.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ChallengesView {}
