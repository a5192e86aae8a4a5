//! A set of keys, given as names and patterns such as `user:1..300`. A pattern is stored as a pattern.

mod lines;
mod pattern;

pub use lines::{is_redis_cli_text, key_in, list_lines};

pub use slotlab_common::model::bulk_limits::{MAX_BULK_BYTES, MAX_BULK_KEYS, MAX_KEY_BYTES};

use pattern::Pattern;
use slotlab_common::primitives::{Slot, quote};
use std::collections::BTreeSet;
use std::fmt;

/// The limit on the keys that one line of a lesson writes. The line blocks until they are written, so more would freeze
/// the page.
pub const MAX_LESSON_KEYS: u32 = 10_000;

/// At least one key, and at most [`MAX_BULK_KEYS`]. It is displayed as one line that has the same keys.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct KeySet {
    /// Each term with the index of its first key.
    terms: Vec<(u32, Term)>,
    count: u32,
    duplicates: u32,
    skipped_lines: usize,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Term {
    Name(Vec<u8>),
    Pattern(Pattern),
}

/// A parse error in a key set, with the position of the offending name or pattern.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct KeySetError {
    /// The line, from 1.
    pub line: usize,
    /// The column in characters, from 1.
    pub column: usize,
    /// The cause.
    pub kind: KeySetErrorKind,
}

/// The cause of a [`KeySetError`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum KeySetErrorKind {
    /// The text has no key.
    Empty,
    /// A quote is not closed, or text follows it directly.
    UnbalancedQuote,
    /// `..` lacks a number on one side.
    IncompleteRange,
    /// The first number is greater than the last.
    ReversedRange,
    /// A pattern has more than one range.
    SeveralRanges,
    /// A number does not fit into 64 bits.
    NumberTooLarge,
    /// A name exceeds [`MAX_KEY_BYTES`].
    NameTooLong,
    /// The set exceeds [`MAX_BULK_KEYS`].
    TooManyKeys,
    /// The names exceed [`MAX_BULK_BYTES`].
    TooManyBytes,
}

impl KeySet {
    /// Reads names and patterns, separated by spaces or lines. Quotes make a name literal.
    ///
    /// In a text of several lines, a line without a range is one name, as `redis-cli --scan` prints it.
    pub fn parse(text: &str) -> Result<KeySet, KeySetError> {
        KeySet::parse_skipping(text, is_redis_cli_text)
    }

    /// As [`KeySet::parse`], but None if a line may have a prompt. Recognizing one would more than double the size of
    /// the hashing program.
    pub fn parse_without_prompts(text: &str) -> Option<Result<KeySet, KeySetError>> {
        let has_none = !list_lines(text).any(|(.., line)| lines::may_have_prompt(line));
        has_none.then(|| KeySet::parse_skipping(text, lines::is_status))
    }

    fn parse_skipping(
        text: &str,
        is_skipped: fn(&str, Option<&str>) -> bool,
    ) -> Result<KeySet, KeySetError> {
        let is_list = list_lines(text).nth(1).is_some();
        let mut builder = Builder::default();
        let mut lines = list_lines(text).peekable();
        while let Some((line, column, content)) = lines.next() {
            (builder.line, builder.column) = (line, column);
            if is_skipped(content, lines.peek().map(|(.., next)| *next)) {
                builder.skipped_lines += 1;
            } else if is_list && !pattern::has_range(content) {
                builder.add(Term::Name(key_in(content)))?;
            } else {
                builder.add_words(content)?;
            }
        }
        builder.finish()
    }

    /// Parses the `Display` form of a set.
    pub(crate) fn from_line(line: &str) -> Result<KeySet, KeySetError> {
        let mut builder = Builder { line: 1, column: 1, ..Builder::default() };
        builder.add_words(line)?;
        builder.finish()
    }

    /// The set of these literal names. An error's line is the number of the name.
    pub fn of_names<'a>(names: impl IntoIterator<Item = &'a [u8]>) -> Result<KeySet, KeySetError> {
        let mut builder = Builder { column: 1, ..Builder::default() };
        for name in names {
            builder.line += 1;
            builder.add(Term::Name(name.into()))?;
        }
        builder.finish()
    }

    /// The number of keys. Each counts once.
    pub fn count(&self) -> u32 {
        self.count
    }

    /// The number of repeated keys, which were left out.
    pub fn duplicates(&self) -> u32 {
        self.duplicates
    }

    /// The number of prompts and status lines of redis-cli, which were left out.
    pub fn skipped_lines(&self) -> usize {
        self.skipped_lines
    }

    /// The range that the user probably meant: `1..100` if the set is a single name that contains `1-100` or `1~100`.
    pub fn intended_range(&self) -> Option<String> {
        const SEPARATORS: [char; 2] = ['-', '~'];
        let name = String::from_utf8(self.iter().next().filter(|_| self.count == 1)?).ok()?;
        name.split(|it: char| !it.is_ascii_digit() && !SEPARATORS.contains(&it)).find_map(|part| {
            let (first, last) = part.trim_matches(SEPARATORS).split_once(SEPARATORS)?;
            (first.parse::<u32>().ok()? < last.parse().ok()?).then(|| format!("{first}..{last}"))
        })
    }

    /// The keys, in the order of the text.
    pub fn iter(&self) -> impl Iterator<Item = Vec<u8>> {
        (0..self.count).map(|index| self.key(index))
    }

    /// The key at an index below [`KeySet::count`].
    pub(crate) fn key(&self, index: u32) -> Vec<u8> {
        match &self.terms[self.terms.partition_point(|(first, _)| *first <= index) - 1] {
            (_, Term::Name(name)) => name.clone(),
            (first, Term::Pattern(pattern)) => pattern.key((index - first).into()).into(),
        }
    }

    /// A shell command that prints the keys, one a line and quoted for redis-cli.
    pub fn shell_command(&self) -> String {
        let word = |(_, term): &(u32, Term)| match term {
            Term::Name(name) => quote::for_shell(&display_name(name)),
            Term::Pattern(pattern) => pattern.brace_expansion(),
        };
        format!("printf '%s\\n' {}", self.terms.iter().map(word).collect::<Vec<_>>().join(" "))
    }
}

impl fmt::Display for KeySet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (first, term) in &self.terms {
            f.write_str(if *first == 0 { "" } else { " " })?;
            match term {
                Term::Name(name) => f.write_str(&display_name(name))?,
                Term::Pattern(pattern) => pattern.fmt(f)?,
            }
        }
        Ok(())
    }
}

/// The slots that get keys, in order, and how many.
pub fn keys_per_slot<'a>(sets: impl IntoIterator<Item = &'a KeySet>) -> Vec<(Slot, u32)> {
    let mut counts = vec![0; Slot::COUNT.into()];
    sets.into_iter().flat_map(|it| it.iter()).for_each(|key| counts[Slot::of(&key).index()] += 1);
    Slot::all().zip(counts).filter(|(_, count)| 0 < *count).collect()
}

/// A name as one literal word, for a key set and for redis-cli.
pub fn display_name(name: &[u8]) -> String {
    match str::from_utf8(name) {
        Ok(text) if !text.is_empty() && is_plain(text) => text.to_owned(),
        _ => quoted(name),
    }
}

fn is_plain(text: &str) -> bool {
    !text.contains("..") && text.chars().all(|it| it.is_alphanumeric() || ":_-{}./@".contains(it))
}

fn quoted(name: &[u8]) -> String {
    let mut text = Vec::new();
    quote::quoted(name, &mut text);
    String::from_utf8_lossy(&text).into_owned()
}

#[derive(Default)]
struct Builder {
    terms: Vec<(u32, Term)>,
    seen: BTreeSet<Term>,
    count: u64,
    bytes: u64,
    duplicates: u32,
    skipped_lines: usize,
    line: usize,
    column: usize,
}

impl Builder {
    fn add_words(&mut self, mut rest: &str) -> Result<(), KeySetError> {
        while !rest.is_empty() {
            let (word, after) = lines::first_word(rest);
            // A single-line input field turns the line breaks of redis-cli's numbered output into spaces.
            let is_number = word.strip_suffix(')').is_some_and(|it| it.parse::<u32>().is_ok());
            if !(word.is_empty() || is_number && lines::without_numbers(after).starts_with('"')) {
                self.add(term(word).map_err(|kind| self.error(kind))?)?;
            }
            self.column += rest[..rest.len() - after.len()].chars().count();
            rest = after;
        }
        Ok(())
    }

    fn add(&mut self, term: Term) -> Result<(), KeySetError> {
        let (count, longest) = match &term {
            Term::Name(name) => (1, name.len()),
            Term::Pattern(pattern) => (pattern.count(), pattern.key(pattern.count() - 1).len()),
        };
        if !self.seen.insert(term.clone()) {
            self.duplicates = self.duplicates.saturating_add(count as u32);
            return Ok(());
        }
        self.terms.push((self.count as u32, term));
        self.count = self.count.saturating_add(count);
        self.bytes = self.bytes.saturating_add(count.saturating_mul(longest as u64));
        if MAX_KEY_BYTES < longest {
            Err(self.error(KeySetErrorKind::NameTooLong))
        } else if MAX_BULK_KEYS < self.count {
            Err(self.error(KeySetErrorKind::TooManyKeys))
        } else if MAX_BULK_BYTES < self.bytes {
            Err(self.error(KeySetErrorKind::TooManyBytes))
        } else {
            Ok(())
        }
    }

    fn error(&self, kind: KeySetErrorKind) -> KeySetError {
        KeySetError { line: self.line, column: self.column, kind }
    }

    /// Splits patterns around the keys that earlier terms have.
    fn remove_overlaps(&mut self) {
        let (mut seen, mut count) = (BTreeSet::new(), 0);
        for (_, term) in std::mem::take(&mut self.terms) {
            let parts = match term {
                Term::Name(name) => {
                    Vec::from_iter(seen.insert(name.clone()).then_some((1, Term::Name(name))))
                }
                Term::Pattern(pattern) => {
                    let parts = pattern.filter(|key| seen.insert(key.into_bytes()));
                    parts.into_iter().map(|it| (it.count(), Term::Pattern(it))).collect()
                }
            };
            for (key_count, part) in parts {
                self.terms.push((count as u32, part));
                count += key_count;
            }
        }
        self.duplicates = self.duplicates.saturating_add((self.count - count) as u32);
        self.count = count;
    }

    fn finish(mut self) -> Result<KeySet, KeySetError> {
        if 1 < self.terms.len() && self.terms.iter().any(|(_, it)| matches!(it, Term::Pattern(_))) {
            self.remove_overlaps();
        }
        let Builder { terms, count, duplicates, skipped_lines, .. } = self;
        if terms.is_empty() {
            return Err(KeySetError { line: 1, column: 1, kind: KeySetErrorKind::Empty });
        }
        Ok(KeySet { terms, count: count as u32, duplicates, skipped_lines })
    }
}

fn term(word: &str) -> Result<Term, KeySetErrorKind> {
    if word.starts_with(['"', '\'']) {
        return lines::unquote(word).map(Term::Name).ok_or(KeySetErrorKind::UnbalancedQuote);
    }
    match word.split_once("..") {
        Some((before, after)) => Pattern::parse(before, after).map(Term::Pattern),
        None => Ok(Term::Name(word.into())),
    }
}
