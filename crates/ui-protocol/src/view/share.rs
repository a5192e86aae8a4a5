//! The view data for sharing a run, and for opening one that another person shared.

use crate::messages::Message;
use serde::{Deserialize, Serialize};

/// The dialog in which a moment is shared.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Share {
    /// The whole address; None if it is too long, or if nothing runs.
    pub link: Option<String>,
    /// A note on the link's length, or on why there is no link.
    pub note: String,
    /// Whether there is a run to save as a file.
    pub can_save: bool,
    /// A warning if other people cannot open the link.
    pub link_warning: Option<String>,
}

/// The progress of opening a recording, or the error if that failed.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct OpeningView {
    /// Its title.
    pub title: String,
    /// The progress or the error, as text.
    pub status: String,
    /// Advice on how to fix the error.
    pub fix: String,
    /// Progress in percent; `None` if opening has failed.
    pub percent: Option<u64>,
    /// The label of the button that cancels or closes it.
    pub close_label: String,
}

/// The card that describes a run that another person shared.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct SharedRunCard {
    /// Its title.
    pub title: String,
    /// The notice beside the stage that the lab was shared, until it is dismissed.
    pub greeting: Option<String>,
    /// Whether it is a student's hand-in, from which the teacher returns to the class.
    pub is_hand_in: bool,
    /// A summary of its servers, actions and time.
    pub summary: String,
    /// A note on the files that came with it.
    pub files: String,
    /// The message that returns to the user's own lab, if there is one.
    pub return_message: Option<Message>,
    /// Whether the replay matched the recorded state, with an explanation.
    pub replay_check: Option<(bool, String)>,
}
