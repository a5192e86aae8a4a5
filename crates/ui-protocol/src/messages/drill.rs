//! The messages and topics of the practice drills.

use serde::{Deserialize, Serialize};

/// An action in the drills.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum DrillMessage {
    /// Practises this topic; None: all of them in turn.
    Begin(Option<Topic>),
    /// Chooses an answer.
    Answer(usize),
    /// Goes to the next question.
    Next,
}

/// The subject of a drill.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Topic {
    /// Which node serves a key.
    Route,
    /// Which keys share a slot.
    Tags,
    /// What happens to commands with several keys.
    #[serde(rename = "Together")]
    MultiKey,
    /// Which node answers while a slot is being migrated.
    #[serde(rename = "Moving")]
    Migration,
    /// How to read the output of CLUSTER NODES.
    Nodes,
}

impl Topic {
    /// All of them, the easiest first.
    pub const ALL: [Topic; 5] =
        [Topic::Route, Topic::Tags, Topic::MultiKey, Topic::Migration, Topic::Nodes];

    /// The id of its name, in the locale files.
    pub const fn id(self) -> &'static str {
        match self {
            Topic::Route => "drill-route",
            Topic::Tags => "drill-tags",
            Topic::MultiKey => "drill-together",
            Topic::Migration => "drill-moving",
            Topic::Nodes => "drill-nodes",
        }
    }
}
