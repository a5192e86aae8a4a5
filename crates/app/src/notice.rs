//! The notice that tells the user why something did not work.

use slotlab_engine::sim::Refusal;

/// A message that explains why something did not work. It is shown until the user dismisses it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Notice {
    /// The simulation rejected an action.
    Refused(Refusal),
    /// The project's files describe no cluster that can be started.
    NothingToRun,
    /// The browser cannot save anything, because its storage is full or blocked.
    SaveFailed {
        /// True if the storage is full, false if it is blocked.
        is_full: bool,
    },
    /// The page crashed or hung in the run that was open last. The run is still in the lab store.
    Crashed,
    /// There is no further chapter of the narration to skip to.
    NoNextChapter,
    /// A terminal was interrupted because it printed output endlessly.
    OutputFlood,
    /// The run has reached the maximum length that the page can hold.
    RunFull,
    /// The embedding article asks for a lab with this name, which does not exist.
    NoSuchLab(String),
    /// A translated message, such as the error in an address option or in an embed's script.
    InvalidOption(String),
}

impl Notice {
    /// Whether the notice only concerns the last button press, so that the next press dismisses it.
    pub(crate) fn is_refusal(&self) -> bool {
        matches!(self, Notice::Refused(_) | Notice::NoNextChapter)
    }
}
