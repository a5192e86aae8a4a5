//! The view data of the note that explains a network partition and offers its options, and the generic `Button` button.

use super::button::Button;
use serde::{Deserialize, Serialize};

/// The note about a partition line that exists or is being drawn.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PartitionNote {
    /// Whether a line is being drawn. The note then replaces all other narration.
    pub drawing: bool,
    /// The time since which the partition exists, or that a line is being drawn.
    pub since: String,
    /// The headline.
    pub title: String,
    /// The explanation, or the instructions while a line is being drawn.
    pub text: String,
    /// The keyboard instructions while a line is being drawn.
    pub keyboard_help: String,
    /// A warning that the partition will be made in the past; otherwise empty.
    pub past_warning: String,
    /// The nodes that are behind the line so far, while it is being drawn.
    pub marked_nodes: String,
    /// The heading above the choice of effects.
    pub effect_heading: String,
    /// Groups of exclusive options: the effect, the direction and, for two nodes, the scope.
    pub choices: Vec<Vec<Button>>,
    /// An explanation of the chosen direction.
    pub direction_description: String,
    /// The actions, the main one first.
    pub actions: Vec<Button>,
    /// The replies that a client behind the line and the learner's own client get.
    pub clients: Vec<ClientReply>,
}

/// The reply that one client gets during a partition.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ClientReply {
    /// A heading that names the client.
    pub title: String,
    /// The reply as `redis-cli` prints it.
    pub answer: String,
    /// Whether the reply is an error.
    pub is_error: bool,
    /// The explanation of the reply.
    pub text: String,
}
