//! Splits a typed answer into words, and looks up their meaning in `words.txt`.

use std::sync::LazyLock;

/// The reason why a typed text cannot be read as an answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum UnclearAnswer {
    /// It contains no recognizable answer.
    Nothing,
    /// It contains more than one answer.
    Several,
    /// A negation or a description, such as `not 7004` or `the replica of 7004`.
    Indirect,
}

/// The grammatical role of a word, as listed in `words.txt`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Meaning {
    Plain,
    /// Says what the name or number beside it refers to, such as `node` or `slot`.
    Noun,
    /// Makes the number before it a count.
    Counter,
    Filler,
    /// Left out, such as a Korean particle.
    Skip,
    Not,
    /// An answer to a yes-or-no question, and otherwise a negation.
    No,
    /// Makes the whole text unreadable.
    Unknown,
    Or,
    And,
    To,
    Because,
    Preposition,
    Postposition,
    Possessive,
    Numeral,
    Ordinal,
    Operator,
}

const MEANINGS: [(&str, Meaning); 17] = [
    ("plain", Meaning::Plain),
    ("noun", Meaning::Noun),
    ("counter", Meaning::Counter),
    ("filler", Meaning::Filler),
    ("skip", Meaning::Skip),
    ("not", Meaning::Not),
    ("no", Meaning::No),
    ("unknown", Meaning::Unknown),
    ("or", Meaning::Or),
    ("and", Meaning::And),
    ("to", Meaning::To),
    ("because", Meaning::Because),
    ("preposition", Meaning::Preposition),
    ("postposition", Meaning::Postposition),
    ("possessive", Meaning::Possessive),
    ("numeral", Meaning::Numeral),
    ("ordinal", Meaning::Ordinal),
];

/// Punctuation that does not end a word, so that an address, a key or a decimal number stays whole.
const JOINERS: [char; 5] = ['.', ':', '@', '_', '-'];

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Word {
    /// The word in lowercase, or the canonical term for which it is a synonym.
    pub(super) text: String,
    pub(super) meaning: Meaning,
}

struct Entry {
    /// The spelling without spaces.
    spelling: String,
    /// The spelling with its spaces, if it has any.
    phrase: Option<&'static str>,
    is_stem: bool,
    word: Word,
}

static VOCABULARY: LazyLock<Vec<Entry>> = LazyLock::new(|| {
    let mut entries = Vec::new();
    for line in include_str!("words.txt").lines().filter(|it| !it.starts_with('#')) {
        let (head, list) = line.split_once(": ").expect("a line has a colon");
        let (name, term) = head.split_once(' ').map_or((head, None), |it| (it.0, Some(it.1)));
        let meaning = MEANINGS.iter().find(|it| it.0 == name).expect("a known meaning").1;
        entries.extend(list.split(", ").map(|it| Entry {
            spelling: it.replace([' ', '*'], ""),
            phrase: it.contains(' ').then_some(it),
            is_stem: it.starts_with('*'),
            word: Word { text: term.unwrap_or(it).into(), meaning },
        }));
    }
    entries
});

impl Word {
    pub(super) fn new(text: &str) -> Word {
        let known = VOCABULARY.iter().find(|it| it.spelling == text).map(|it| it.word.clone());
        known.unwrap_or_else(|| Word { text: text.into(), meaning: Meaning::Plain })
    }
}

pub(super) fn has(words: &[Word], meaning: Meaning) -> bool {
    words.iter().any(|it| it.meaning == meaning)
}

/// Fails if the words deny something or state no answer.
pub(super) fn check_affirmative(words: &[Word]) -> Result<(), UnclearAnswer> {
    if has(words, Meaning::Unknown) {
        Err(UnclearAnswer::Nothing)
    } else if has(words, Meaning::Not) || has(words, Meaning::No) {
        Err(UnclearAnswer::Indirect)
    } else {
        Ok(())
    }
}

/// The value that all items share. Fails if there are no items or if they differ.
pub(super) fn single<T: PartialEq>(all: impl IntoIterator<Item = T>) -> Result<T, UnclearAnswer> {
    let mut all = all.into_iter();
    let first = all.next().ok_or(UnclearAnswer::Nothing)?;
    if all.all(|it| it == first) { Ok(first) } else { Err(UnclearAnswer::Several) }
}

/// Replaces full-width characters, dashes and quotes with their ASCII forms, and removes invisible characters.
pub(super) fn normalize_characters(text: &str) -> String {
    let narrow = |c: char| match c {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(c) - 0xfee0),
        '\u{2010}'..='\u{2013}' | '\u{2212}' => Some('-'),
        '\u{2018}' | '\u{2019}' => Some('\''),
        '\u{201c}' | '\u{201d}' | '\u{300c}'..='\u{300f}' => Some('"'),
        '\u{200b}'..='\u{200f}' | '\u{feff}' => None,
        _ => Some(c),
    };
    text.chars().filter_map(narrow).collect()
}

/// Splits an answer into words, and drops a trailing explanation ("because ...").
pub(super) fn split(text: &str) -> Vec<Word> {
    let mut text = normalize_characters(text).to_lowercase().replace("n't", " not");
    for unequal in ["!=", "<>", "\u{2260}"] {
        text = text.replace(unequal, " not ");
    }
    for entry in VOCABULARY.iter() {
        if let Some(phrase) = entry.phrase {
            text = join_phrase(&text, phrase, &entry.spelling);
        }
    }
    let (mut words, mut at) = (Vec::new(), 0);
    while at < text.len() {
        at += read_word(&text[..at], &text[at..], &mut words);
    }
    words.retain(|it| it.meaning != Meaning::Skip && !it.text.is_empty());
    let reason = words.iter().position(|it| it.meaning == Meaning::Because);
    words.truncate(reason.filter(|at| 0 < *at).unwrap_or(words.len()));
    words
}

/// Replaces each occurrence of `phrase` with `joined`, unless it ends inside a word, as in `master node-2`.
fn join_phrase(text: &str, phrase: &str, joined: &str) -> String {
    let mut pieces = text.split(phrase);
    let first = pieces.next().unwrap_or_default().to_owned();
    pieces.fold(first, |all, rest| {
        let ends_inside_word =
            rest.starts_with(|c: char| c.is_ascii_alphanumeric() || "-_".contains(c));
        all + if ends_inside_word { phrase } else { joined } + rest
    })
}

/// Appends the word at the start of `rest` to `words`, and returns the number of bytes consumed.
fn read_word(before: &str, rest: &str, words: &mut Vec<Word>) -> usize {
    let is_digit = |c: char| c.is_ascii_digit();
    let is_korean = |c: char| !c.is_ascii() && c.is_alphabetic();
    let first = rest.chars().next().unwrap_or_default();
    let follows_word = before.ends_with(|c: char| c.is_alphanumeric() || c == '.');
    let is_sign = "-.".contains(first) && !follows_word && rest[1..].starts_with(is_digit);
    if rest.strip_prefix("no.").is_some_and(|it| it.trim_start().starts_with(is_digit)) {
        return "no.".len();
    }
    if first.is_ascii_alphanumeric() || is_sign {
        let word = &rest[..ascii_word_len(rest)];
        words.push(Word::new(&word.trim_end_matches(JOINERS).replace(',', "")));
        return word.len();
    }
    if is_korean(first) {
        let word = &rest[..rest.find(|c| !is_korean(c)).unwrap_or(rest.len())];
        words.extend(segments(word).unwrap_or_else(|| vec![unknown_word(word)]));
        return word.len();
    }
    let (meaning, len) = match first {
        '\'' if follows_word && rest[1..].starts_with("s ") => (Meaning::Possessive, 2),
        '!' | '<' | '>' if !follows_word && is_comparison(before, rest) => (Meaning::Not, 1),
        '\u{2264}' | '\u{2265}' => (Meaning::Not, first.len_utf8()),
        '+' | '*' | '/' | '%' | '^' | '=' => (Meaning::Operator, 1),
        '~' | '-' => (Meaning::To, 1),
        _ => return first.len_utf8(),
    };
    // A hyphen after a Korean noun joins it to its number, and an arrow is no range.
    if first != '-' || !follows_word && !rest.starts_with("->") {
        words.push(Word { text: first.into(), meaning });
    }
    len
}

/// Whether the sign at the start of `rest` is a comparison or negation, unlike those in `-> 7004`, `<7004>` and
/// `7004 !`.
fn is_comparison(before: &str, rest: &str) -> bool {
    !before.ends_with(['-', '='])
        && !rest[1..].contains('>')
        && rest.contains(char::is_alphanumeric)
}

/// The length in bytes of the word at the start of `text`. A comma belongs to it only as a thousands separator.
fn ascii_word_len(text: &str) -> usize {
    let is_separator = |at: usize| {
        let before = text[..at].bytes().rev().take_while(u8::is_ascii_digit).count();
        let after = text[at + 1..].bytes().take_while(u8::is_ascii_digit).count();
        (1..=3).contains(&before) && after == 3 && !text[..at].contains('.')
    };
    let ends_sentence = |at: usize| {
        text[..at].parse::<u32>().is_ok() && text[at + 1..].starts_with(char::is_alphabetic)
    };
    let is_part = |&(at, c): &(usize, char)| match c {
        ',' => is_separator(at),
        '.' => !ends_sentence(at),
        _ => c.is_ascii_alphanumeric() || JOINERS.contains(&c),
    };
    text.char_indices().find(|it| !is_part(it)).map_or(text.len(), |it| it.0)
}

/// Splits a Korean word into known words, taking the longest match each time. `None` if a part is unknown.
fn segments(mut rest: &str) -> Option<Vec<Word>> {
    let mut words = Vec::new();
    while !rest.is_empty() {
        let prefixes = VOCABULARY.iter().filter(|it| rest.starts_with(&it.spelling));
        let entry = prefixes.max_by_key(|it| it.spelling.len())?;
        words.push(entry.word.clone());
        rest = &rest[entry.spelling.len()..];
    }
    Some(words)
}

/// A word that is not in the vocabulary. It has the meaning of a stem that it contains, if any.
fn unknown_word(text: &str) -> Word {
    let stem = VOCABULARY.iter().find(|it| it.is_stem && text.contains(&it.spelling));
    Word { text: text.into(), meaning: stem.map_or(Meaning::Plain, |it| it.word.meaning) }
}
