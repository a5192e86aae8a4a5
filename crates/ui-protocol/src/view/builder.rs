//! The text column of the topic "Build a cluster".

use crate::messages::builder::LayoutField;
use crate::view::button::Button;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

/// The content of the topic's column.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum BuildView {
    /// The builder's fields.
    Form(LayoutForm),
    /// One step of `--cluster create`.
    Steps(CreateStepView),
    /// The field for the output of a real create, and what is wrong with its text.
    Paste(String),
}

/// The builder.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct LayoutForm {
    /// The number fields.
    pub fields: Vec<NumberField>,
    /// The server versions.
    pub servers: Vec<super::button::Button>,
    /// Why the last input was not taken; empty if it was.
    pub error: String,
    /// Checks of which failures the layout survives: whether each passes, its heading and its reason.
    pub checks: Vec<(bool, String, String)>,
    /// The `--cluster create` command; None after a node was moved, when the project assigns slots itself.
    pub command: Option<String>,
}

/// A number with buttons to lower and raise it.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct NumberField {
    /// The setting that it edits.
    pub field: LayoutField,
    /// Its name.
    pub label: String,
    /// An explanation of the setting.
    pub note: String,
    /// The text in the field.
    pub text: String,
    /// The next lower and the next higher value.
    pub neighbours: [usize; 2],
}

/// One step of `--cluster create`.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CreateStepView {
    /// The names of all steps.
    pub names: Vec<String>,
    /// The index of this one.
    pub step: usize,
    /// The step's heading.
    pub title: String,
    /// The explanation of the step.
    pub paragraphs: Vec<Rich>,
    /// Whether the steps advance automatically.
    pub is_playing: bool,
    /// Buttons for things to try in this step.
    pub buttons: Vec<Button>,
    /// The output of this step, or all output.
    pub lines: Vec<OutputLine>,
    /// Whether all output is shown.
    pub has_all_lines: bool,
}

/// A line that create printed.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct OutputLine {
    /// Its index in the whole output.
    pub index: usize,
    /// Its text.
    pub text: String,
    /// `current`, `marked`, `bad`, `unknown`, or several of them.
    pub class: String,
}
