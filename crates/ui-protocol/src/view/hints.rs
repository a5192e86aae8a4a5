//! The view data of the notes above the narration, which are shown regardless of the chapter.

use crate::view::button::Button;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

/// Notes on the cluster at this moment, and the client's side of a partition.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Hints {
    /// The acknowledged writes that are lost or will be, by name.
    pub lost_writes: Option<Rich>,
    /// Other notes.
    pub notes: Vec<Rich>,
    /// The two sides that the client can be on; empty without a partition.
    pub sides: Vec<Button>,
    /// Writes a key on the master that is cut off.
    pub write: Option<Button>,
    /// While a run of the topic "What if" is watched: its title, and the button that leads back.
    pub watching: Option<(String, Button)>,
}
