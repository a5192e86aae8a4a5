//! A moment that is shared, and one that came from somebody else.

use crate::msg::Msg;
use serde::{Deserialize, Serialize};

/// The dialog in which a moment is shared.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Share {
    /// The whole address; None if it is too long, or if nothing runs.
    pub link: Option<String>,
    /// How long it is, or why there is none.
    pub says: String,
    /// Whether there is anything to keep as a file.
    pub works: bool,
    /// That the link leads nowhere for others, if so.
    pub only_here: Option<String>,
}

/// What is shown while a recording is opened, or if it cannot be.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct OpeningView {
    /// Its title.
    pub title: String,
    /// What goes on, or what is wrong.
    pub says: String,
    /// What to do about it.
    pub mend: String,
    /// How far it is, in hundredths; None if it goes no further.
    pub percent: Option<u64>,
    /// The button that ends it.
    pub close: String,
}

/// What the rail says of a run that came from elsewhere.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct GuestCard {
    /// Its title.
    pub title: String,
    /// That this is somebody else's lab, beside the stage; until it was read.
    pub greeting: Option<String>,
    /// Whether it is a student's: one goes back to the class from there.
    pub is_hand_in: bool,
    /// What it is made of.
    pub what: String,
    /// What became of the learner's own files.
    pub files: String,
    /// Where the learner's own lab is, if there is one.
    pub back: Option<Msg>,
    /// Whether it came to the recorded moment, and if not, what that means.
    pub same: Option<(bool, String)>,
}
