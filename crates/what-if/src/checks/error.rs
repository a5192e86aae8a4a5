//! The error type for lesson files and checks. It holds a message id and arguments, which the locale files turn into a
//! sentence.

use slotlab_client_tools::client::ClientError;
use slotlab_common::i18n::{Arg, Lang, text};
use std::fmt;

/// An error in a lesson file: its line, its reason, and what was probably meant.
#[derive(Clone, PartialEq, Debug)]
pub struct LessonError {
    /// The line, from 1.
    pub line: usize,
    /// The id of the error message.
    id: &'static str,
    args: Vec<(&'static str, Arg)>,
    /// The most similar valid word, if one is similar enough.
    suggestion: Option<String>,
    /// An error in a client library or its options, which has its own sentence.
    client: Option<Box<ClientError>>,
}

impl LessonError {
    /// An error at this line of the file, whose text is the message with the ID `id`.
    pub fn new(line: usize, id: &'static str) -> LessonError {
        LessonError { line, id, args: Vec::new(), suggestion: None, client: None }
    }
    /// An error at this line of the file for a client setting that is not valid.
    pub fn of_client(line: usize, error: ClientError) -> LessonError {
        LessonError { client: Some(Box::new(error)), ..LessonError::new(line, "wrong-directive") }
    }
    /// The error for a file in the `format` of a newer Slotlab.
    pub fn newer_version(line: usize, format: String) -> LessonError {
        LessonError::new(line, "wrong-newer").with("form", format)
    }
    /// The error for a repeated block or field that may occur only once.
    pub fn repeated(line: usize, name: &str) -> LessonError {
        LessonError::new(line, "wrong-only-once").with("name", name)
    }
    /// Adds an argument for the message.
    pub fn with(mut self, name: &'static str, value: impl Into<Arg>) -> LessonError {
        self.args.push((name, value.into()));
        self
    }
    pub(super) fn with_suggestion(self, nearest: Option<&str>) -> LessonError {
        LessonError { suggestion: nearest.map(str::to_owned), ..self }
    }
    /// The error for a word that is not among `known`, with the most similar one as a suggestion.
    pub fn unknown<'a>(
        line: usize,
        id: &'static str,
        found: &str,
        known: impl IntoIterator<Item = &'a str>,
    ) -> LessonError {
        LessonError::new(line, id)
            .with("found", found)
            .with_suggestion(super::suggestion::nearest(found, known))
    }

    /// The reason and the suggestion, without the line number.
    pub fn reason(&self, lang: Lang) -> String {
        if let Some(error) = &self.client {
            return error.message(lang);
        }
        let why = text(lang, self.id, &self.args);
        match self.suggestion.as_deref() {
            Some(near) => text(lang, "wrong-near", &[("why", why.into()), ("near", near.into())]),
            None if self.id == "wrong-check" => {
                text(lang, "wrong-unquoted", &[("why", why.into())])
            }
            None => why,
        }
    }
    /// The full message, with the line number.
    pub fn description(&self, lang: Lang) -> String {
        text(lang, "wrong-at", &[("line", self.line.into()), ("why", self.reason(lang).into())])
    }
}

impl fmt::Display for LessonError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.description(Lang::En))
    }
}
