//! Judges typed answers, for the student's page and for grading.
//!
//! An answer is first parsed into a canonical form, and then compared. Parsing depends on the form of the right answer
//! (its kind, or whether it is one word). Input that cannot be parsed is rejected without using a try.
//!
//! For example, the canonical form of `slots 0 to 5,460` is `0-5460`.

mod legacy;

use super::names::{NameIndex, ServerNames};
use super::words::{Meaning, UnclearAnswer, has, single, split};
use super::{ExpectedAnswer, NONE, TypedQuestion, free_text, normalized_answer, quantities};
use slotlab_common::primitives::order::Arrange;
use slotlab_what_if::checks::check_value::CheckValue;
use slotlab_what_if::checks::expression::Expression;
use slotlab_what_if::checks::topology::NameKind;
use std::cell::OnceCell;

/// Separates names of which any one is right.
pub(crate) const OR: &str = " or ";

/// The kind of value that a question expects.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum AnswerKind {
    YesOrNo,
    Number,
    Duration,
    Name(NameKind),
    Names(NameKind),
    /// A range, or a list of numbers and ranges.
    Ranges,
    /// One of [`TypedQuestion::options`].
    Option,
    Text,
}

/// A recorded answer with its verdict.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Verdict {
    /// The answer in canonical form. `None` if it cannot be parsed, which a saved file from an older release may
    /// contain.
    pub(crate) canonical: Option<String>,
    pub(crate) is_right: bool,
    /// False if the answer cannot be parsed or repeats an earlier one.
    pub(crate) uses_try: bool,
}

/// A question, its right answer, and the names of the servers that an answer may refer to.
pub(crate) struct AnswerKey<'a> {
    pub(crate) question: &'a TypedQuestion,
    pub(crate) expected: &'a ExpectedAnswer,
    pub(crate) kind: AnswerKind,
    servers: &'a [ServerNames],
    index: OnceCell<NameIndex<'a>>,
}

impl TypedQuestion {
    /// Its choices, or else the few values that its expression can have.
    pub(crate) fn options(&self) -> Vec<&str> {
        match &self.value {
            Expression::Call(function, _) if self.choices.is_empty() => function.values.to_vec(),
            _ => self.choices.iter().map(String::as_str).collect(),
        }
    }
}

impl<'a> AnswerKey<'a> {
    pub(crate) fn new(
        question: &'a TypedQuestion,
        expected: &'a ExpectedAnswer,
        servers: &'a [ServerNames],
    ) -> AnswerKey<'a> {
        let kind = match expected {
            ExpectedAnswer::YesOrNo(_) => AnswerKind::YesOrNo,
            ExpectedAnswer::Number(_) => AnswerKind::Number,
            ExpectedAnswer::Duration(_) => AnswerKind::Duration,
            ExpectedAnswer::Exact(_) => AnswerKind::Text,
            ExpectedAnswer::Text(text) => kind_of_text(question, text, servers),
        };
        AnswerKey { question, expected, kind, servers, index: OnceCell::new() }
    }

    /// Judges a question's recorded answers in order, and stops when `tries` tries are used.
    #[inline(never)]
    pub(crate) fn judge<'t>(
        &self,
        answers: impl Iterator<Item = &'t str>,
        mut tries: usize,
    ) -> Vec<Verdict> {
        let mut verdicts = Vec::<Verdict>::new();
        for text in answers {
            if tries == 0 {
                break;
            }
            let parsed = self.read(text).ok().or_else(|| self.read_legacy(text));
            // Older releases judge with `accepts` alone, so anything that it takes must stay right.
            let is_right =
                self.accepts(text) || parsed.as_ref().is_some_and(|it| self.is_right(it));
            let uses_try = parsed.is_some() && verdicts.iter().all(|it| it.canonical != parsed);
            tries -= usize::from(uses_try);
            verdicts.push(Verdict { canonical: parsed, is_right, uses_try });
        }
        verdicts
    }

    /// Parses a typed answer into its canonical form, so that equivalent answers compare equal.
    pub(crate) fn read(&self, text: &str) -> Result<String, UnclearAnswer> {
        if self.question.choices.iter().any(|it| it == text) {
            return Ok(text.to_owned());
        }
        match self.kind {
            AnswerKind::YesOrNo => yes_or_no(text),
            AnswerKind::Number => Ok(quantities::number(text)?.to_string()),
            AnswerKind::Duration => Ok(format!("{}us", quantities::duration(text)?)),
            AnswerKind::Name(_) if self.question.literal_answer() == Some(text) => Ok(text.into()),
            AnswerKind::Name(_) | AnswerKind::Option => Ok(self.index().one(text)?.to_owned()),
            AnswerKind::Names(_) => {
                Ok(self.joined(self.index().list(text)?.into_iter().map(str::to_owned).collect()))
            }
            AnswerKind::Ranges => Ok(self.joined(quantities::ranges(text)?)),
            AnswerKind::Text => self.read_text(text),
        }
    }

    /// Parses a free text: the right answer if any reading matches it, or else the shortest reading.
    fn read_text(&self, text: &str) -> Result<String, UnclearAnswer> {
        let (expected, is_exact) =
            (self.expected.to_string(), matches!(self.expected, ExpectedAnswer::Exact(_)));
        if text == expected {
            return Ok(expected);
        }
        let mut readings = free_text::readings(text, !expected.contains(char::is_whitespace))?;
        let is_none = |text: &str| matches!(&split(text)[..], [word] if word.text == NONE);
        // The bus port of an address is optional.
        let address =
            expected.split('@').next().filter(|it| it.parse::<std::net::SocketAddr>().is_ok());
        let is_synonym = |it: &str| expected == NONE && is_none(it) || address == Some(it);
        if readings.iter().any(|it| self.accepts(it) || !is_exact && is_synonym(it)) {
            return Ok(expected);
        }
        let shortest = readings.pop().ok_or(UnclearAnswer::Nothing)?;
        Ok(if is_exact { shortest } else { normalized_answer(&shortest) })
    }

    /// Whether the text, taken as a bare answer without any words around it, is right.
    fn accepts(&self, text: &str) -> bool {
        self.expected.accepts(text) == Some(true)
    }

    /// Whether an answer in canonical form, as `read` returns it, is right.
    fn is_right(&self, canonical: &str) -> bool {
        let names =
            self.question.literal_answer().filter(|_| matches!(self.kind, AnswerKind::Name(_)));
        self.accepts(canonical)
            || names.is_some_and(|it| it.split(OR).any(|name| name == canonical))
            || self.read(&self.expected.to_string()).is_ok_and(|it| it == canonical)
    }

    /// Joins list items into canonical form. Their order matters unless the right answer is written with `and`.
    fn joined(&self, mut items: Vec<String>) -> String {
        if has(&split(&self.expected.to_string()), Meaning::And) {
            items.arrange(Ord::cmp);
            items.dedup();
        }
        items.join(", ")
    }

    fn index(&self) -> &NameIndex<'a> {
        self.index.get_or_init(|| match self.kind {
            AnswerKind::Name(kind) | AnswerKind::Names(kind) => {
                NameIndex::of_cluster(self.servers, kind)
            }
            _ => NameIndex::of_choices(self.question.options()),
        })
    }
}

/// Infers the kind of a textual answer: from the declared result of a check function, or else from the form of the
/// text.
fn kind_of_text(question: &TypedQuestion, text: &str, servers: &[ServerNames]) -> AnswerKind {
    let is_name = |kind, name: &str| servers.iter().any(|it| it.name_of(kind) == name);
    let is_one = |kind| text.split(OR).all(|it| is_name(kind, it)) || is_name(kind, text);
    let items: Vec<&str> = text.split([',', ' ']).filter(|it| !["", "and"].contains(it)).collect();
    let name_kind = match &question.value {
        Expression::Call(function, _) => {
            function.result_name.filter(|it| text == NONE || is_name(*it, text))
        }
        Expression::Literal(CheckValue::Text(_)) if !items.is_empty() => {
            [NameKind::Node, NameKind::Host, NameKind::Zone]
                .into_iter()
                .find(|kind| is_one(*kind) || items.iter().all(|it| is_name(*kind, it)))
        }
        _ => None,
    };
    let is_range = |it: &&str| it.split('-').all(|it| it.parse::<u32>().is_ok());
    let is_option = |it: &&str| ExpectedAnswer::Text(text.into()).accepts(it) == Some(true);
    match name_kind {
        Some(kind) if text == NONE || is_one(kind) => AnswerKind::Name(kind),
        Some(kind) => AnswerKind::Names(kind),
        None if question.options().iter().any(is_option) => AnswerKind::Option,
        None if ["yes", "no"].contains(&text) => AnswerKind::YesOrNo,
        None if text.parse::<i64>().is_ok() => AnswerKind::Number,
        None if !items.is_empty() && items.iter().all(is_range) => AnswerKind::Ranges,
        None => AnswerKind::Text,
    }
}

/// Parses a yes-or-no answer. A negation is allowed only after a leading no, as in `No, it does not`.
fn yes_or_no(text: &str) -> Result<String, UnclearAnswer> {
    let words = split(text);
    if has(&words, Meaning::Unknown) {
        return Err(UnclearAnswer::Nothing);
    }
    if has(&words, Meaning::Not) && words[0].meaning != Meaning::No {
        return Err(UnclearAnswer::Indirect);
    }
    single(words.into_iter().map(|it| it.text).filter(|it| it == "yes" || it == "no"))
}
