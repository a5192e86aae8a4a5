//! What an author chooses for the lab in an article.

use crate::article::Control;
use crate::page::Theme;
use crate::say::Lang;
use serde::{Deserialize, Serialize};

/// When a lab in an article fetches its programs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LoadWhen {
    /// When its button is pressed.
    Click,
    /// When it comes into sight.
    Seen,
    /// At once.
    Now,
}

/// One choice.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum EmbedMsg {
    /// Start at the current moment.
    Moment,
    /// This run, played from before its first failure.
    Beginning,
    /// The lesson with this name.
    Lesson(String),
    /// When it starts.
    Launch(LoadWhen),
    /// A control is left out, or no longer.
    Control(Control),
    /// The same for the story beside the ring,
    Story,
    /// and for the first steps.
    Steps,
    /// What the reader shall do.
    Task(String),
    /// In pixels.
    Height(u32),
    /// None: the reader's.
    Lang(Option<Lang>),
    /// None: the reader's.
    Theme(Option<Theme>),
}

#[doc(hidden)]
pub use self::EmbedMsg as Pick;
