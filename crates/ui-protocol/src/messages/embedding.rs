//! The messages of the embed dialog, in which an author configures a lab for an article.

use crate::article::Control;
use crate::page::Theme;
use crate::view::bar::ControlTab;
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::Lang;

/// When an embedded lab loads its programs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LoadWhen {
    /// When its button is pressed.
    Click,
    /// When it scrolls into view.
    Visible,
    /// At once.
    Now,
}

/// A change to one option of the embed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum EmbedMessage {
    /// Start at the current moment.
    StartAtMoment,
    /// Replay this run from before its first failure.
    StartAtBeginning,
    /// Show the lesson with this name.
    Lesson(String),
    /// Set when the embed loads.
    SetLoadWhen(LoadWhen),
    /// Toggle whether this control is shown.
    Control(Control),
    /// Toggle the narration beside the ring.
    Story,
    /// Toggle the introductory steps.
    Steps,
    /// Set the instructions for the reader.
    Task(String),
    /// Set the height, in pixels.
    Height(u32),
    /// Set the language; `None` uses the reader's.
    Lang(Option<Lang>),
    /// Set the theme; `None` uses the reader's.
    Theme(Option<Theme>),
    /// Leave a tab out, or put it back.
    ToggleTab(ControlTab),
    /// Choose the figure or the hashing widget (true), or else the playground.
    Compact(bool),
    /// Set the figure's option `buttons`.
    Buttons(String),
}
