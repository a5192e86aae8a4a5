//! What is wrong with a lesson's file, or with a check: data, of which the locale files make a sentence.

use crate::client::ClientError;
use crate::say::{Arg, Lang, text};
use std::fmt;

/// Where, why, and what was probably meant.
#[derive(Clone, PartialEq, Debug)]
pub struct LessonError {
    /// The line, from 1.
    pub line: usize,
    /// The id of the sentence that says what is wrong.
    id: &'static str,
    args: Vec<(&'static str, Arg)>,
    /// The most similar valid word, if one is similar enough.
    suggestion: Option<String>,
    /// An error in a client library or its options, which has its own sentence.
    client: Option<Box<ClientError>>,
}

impl LessonError {
    pub(super) fn new(line: usize, id: &'static str) -> LessonError {
        LessonError { line, id, args: Vec::new(), suggestion: None, client: None }
    }
    pub(super) fn of_client(line: usize, error: ClientError) -> LessonError {
        LessonError { client: Some(Box::new(error)), ..LessonError::new(line, "wrong-directive") }
    }
    /// A newer Slotlab made it, in this format.
    pub(super) fn newer(line: usize, format: String) -> LessonError {
        LessonError::new(line, "wrong-newer").with("form", format)
    }
    /// A block or a field that may occur only once.
    pub(super) fn repeated(line: usize, name: &str) -> LessonError {
        LessonError::new(line, "wrong-only-once").with("name", name)
    }
    /// With one more argument of its sentence.
    pub(super) fn with(mut self, name: &'static str, value: impl Into<Arg>) -> LessonError {
        self.args.push((name, value.into()));
        self
    }
    pub(super) fn with_suggestion(self, near: Option<&str>) -> LessonError {
        LessonError { suggestion: near.map(str::to_owned), ..self }
    }
    /// `found` is none of `known`.
    pub(super) fn unknown<'a>(
        line: usize,
        id: &'static str,
        found: &str,
        known: impl IntoIterator<Item = &'a str>,
    ) -> LessonError {
        LessonError::new(line, id)
            .with("found", found)
            .with_suggestion(super::suggestion::nearest(found, known))
    }

    /// What is wrong and what was probably meant, for somebody who sees where.
    pub fn why(&self, lang: Lang) -> String {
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
    /// The same with its line.
    pub fn says(&self, lang: Lang) -> String {
        text(lang, "wrong-at", &[("line", self.line.into()), ("why", self.why(lang).into())])
    }
}

impl fmt::Display for LessonError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.says(Lang::En))
    }
}
