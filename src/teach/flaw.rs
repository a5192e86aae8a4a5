//! What is wrong with a lesson's file.

use std::fmt;

/// Where, why, and what was probably meant.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LessonFlaw {
    /// The line, from 1.
    pub line: usize,
    /// What is wrong, in a sentence for the author.
    pub why: String,
    /// The nearest right word, if one is near.
    pub near: Option<String>,
}

impl LessonFlaw {
    pub(super) fn new(line: usize, why: impl Into<String>) -> LessonFlaw {
        LessonFlaw { line, why: why.into(), near: None }
    }
    /// `found` is none of `known`.
    pub(super) fn unknown<'a>(
        line: usize,
        what: &str,
        found: &str,
        known: impl IntoIterator<Item = &'a str>,
    ) -> LessonFlaw {
        let near = super::near::nearest(found, known).map(str::to_owned);
        LessonFlaw { line, why: format!("there is no {what} {found:?}"), near }
    }
}

impl fmt::Display for LessonFlaw {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.why)?;
        match &self.near {
            Some(near) => write!(f, "; did you mean {near}?"),
            None => Ok(()),
        }
    }
}
