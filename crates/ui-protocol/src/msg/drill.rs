//! What somebody practises, and does meanwhile.

use serde::{Deserialize, Serialize};

/// What somebody does with drills.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum DrillMsg {
    /// Practises this topic; None: all of them in turn.
    Begin(Option<Topic>),
    /// Chooses an answer.
    Answer(usize),
    /// On to the next question.
    Next,
}

/// What is practised.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Topic {
    /// Whom to ask for a key.
    Route,
    /// Which keys lie together.
    Tags,
    /// What happens to commands with several keys.
    Together,
    /// Who answers while a slot is moved.
    Moving,
    /// What CLUSTER NODES says.
    Nodes,
}

impl Topic {
    /// All of them, the easiest first.
    pub const ALL: [Topic; 5] =
        [Topic::Route, Topic::Tags, Topic::Together, Topic::Moving, Topic::Nodes];

    /// The id of its name, in the locale files.
    pub const fn id(self) -> &'static str {
        match self {
            Topic::Route => "drill-route",
            Topic::Tags => "drill-tags",
            Topic::Together => "drill-together",
            Topic::Moving => "drill-moving",
            Topic::Nodes => "drill-nodes",
        }
    }
}
