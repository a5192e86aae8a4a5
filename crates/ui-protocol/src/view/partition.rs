//! What a line between nodes means, and what can be changed about it.

use crate::msg::Msg;
use serde::{Deserialize, Serialize};

/// The note.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PartitionNote {
    /// Whether a line is being drawn: then nothing else is said.
    pub drawing: bool,
    /// Since when, or that a line is being drawn.
    pub since: String,
    /// What is the matter.
    pub title: String,
    /// Why; or, while it is drawn, how.
    pub text: String,
    /// How with a keyboard, while it is drawn.
    pub keys: String,
    /// That it will be drawn in the past; empty if it will not.
    pub past: String,
    /// Who is behind it so far, while it is drawn.
    pub who: String,
    /// Above what the line does.
    pub does: String,
    /// What it does, which ways, and, around two nodes, from whom it parts them: one of each.
    pub choices: Vec<Vec<Choice>>,
    /// What the chosen way is about.
    pub way_says: String,
    /// What can be done, the first one first of all.
    pub acts: Vec<Choice>,
    /// The replies that a client behind the line and the learner's own client get.
    pub clients: Vec<ClientReply>,
}

/// One of several.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Choice {
    /// Its words.
    pub label: String,
    /// What it does; None if it cannot be done now.
    pub msg: Option<Msg>,
    /// Whether it is chosen.
    pub on: bool,
}

/// What a client is answered.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ClientReply {
    /// A heading that names the client.
    pub title: String,
    /// As `redis-cli` prints it.
    pub answer: String,
    /// It is an error.
    pub bad: bool,
    /// Why.
    pub text: String,
}

#[doc(hidden)]
pub use self::ClientReply as ClientGets;
