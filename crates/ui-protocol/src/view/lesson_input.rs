//! The view and the messages of a lesson's input form.

use crate::view::hashing::MasterTag;
use serde::{Deserialize, Serialize};

/// A user action in the form.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum LessonInputMessage {
    /// The name of a field, and its new text.
    Type(String, String),
    /// Presses the button with this name.
    Submit(String),
}

/// The form, and the result of its last submission.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct LessonInputView {
    /// The form's fields and buttons, from top to bottom.
    pub rows: Vec<FormRow>,
    /// How many keys were added.
    pub note: Option<String>,
    /// What went wrong in the last submission, shown apart from the fields.
    pub errors: Vec<String>,
    /// The commands that the last submission sent, with their replies.
    pub exchanges: Vec<Exchange>,
}

/// Fields and the buttons that follow them.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct FormRow {
    /// The inputs that precede the row's buttons.
    pub fields: Vec<FieldView>,
    /// The name and the label of each.
    pub buttons: Vec<(String, String)>,
}

/// A text field, or a menu if it has options.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FieldView {
    /// Identifies the field in the lesson's file and in messages. It is not shown.
    pub name: String,
    /// The visible name of the field.
    pub label: String,
    /// What is typed, or the value of the chosen option.
    pub text: String,
    /// Whether the field expects a number.
    pub is_number: bool,
    /// The label and the value of each.
    pub options: Vec<(String, String)>,
    /// A key's checksum, slot and master.
    pub route: Option<(String, String, MasterTag)>,
    /// Where a pattern's keys would go.
    pub preview: Option<String>,
    /// Why the text is not valid, if that is to be shown.
    pub error: Option<String>,
}

/// A command, and the reply of each node that it was sent to.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Exchange {
    /// The command line as it is shown to the learner.
    pub command: String,
    /// Each with whether it is an error.
    pub replies: Vec<(String, bool)>,
}
