//! Where somebody is in a lesson's run. It is kept with that run, so that a reload loses nothing of a part.
//!
//! Invariant: a bookmark counts only in the run and for the checks that it was made with, as a step of undo does.
//! Otherwise the part begins anew (`session::lessons`). So does one on the wall, where nobody's work is at stake.

use super::Attended;
use crate::shapes::spec::ContainerIx;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Bookmark {
    /// Of the lesson: the page may have a newer one by now.
    pub(crate) digest: String,
    pub(crate) at: Attended,
    /// Whom the prompt asks, where no terminal was opened yet.
    pub(crate) asked: Option<ContainerIx>,
}
