//! Finds a key, a value or another free text in a typed answer.

use super::words::{
    Meaning, UnclearAnswer, Word, check_affirmative, has, normalize_characters, single, split,
};

/// The maximum number of filler words that are dropped on each side of the answer.
const MAX_MARGIN: usize = 8;
/// The most characters of quotes, particles and punctuation after a text.
const MAX_ENDING: usize = 10;
const QUOTES: [char; 3] = ['"', '\'', '`'];

/// The candidate answers in `typed`, one for each way to remove the filler words and punctuation around it. The
/// shortest is last.
pub(super) fn readings(typed: &str, is_one_word: bool) -> Result<Vec<String>, UnclearAnswer> {
    let typed = normalize_characters(typed);
    let words: Vec<&str> = typed.split_whitespace().collect();
    if words.iter().all(|it| it.trim_matches(QUOTES).trim_matches(['?', '.']).is_empty()) {
        return Err(UnclearAnswer::Nothing);
    }
    if is_one_word {
        let word = only_word(&words)?;
        return Ok([word].into_iter().chain(without_label(word)).flat_map(stems).collect());
    }
    let before = words.iter().take(MAX_MARGIN).take_while(|it| is_filler(it)).count();
    let after = words.iter().rev().take(MAX_MARGIN).take_while(|it| is_filler(it)).count();
    let margins = (0..=before).flat_map(|start| (0..=after).map(move |end| (start, end)));
    let inner = margins.filter_map(|(start, end)| words.get(start..words.len() - end));
    Ok(inner.flat_map(|it| stems(&it.join(" "))).collect())
}

/// The one word that is quoted, or else the one that is not a filler.
fn only_word<'a>(words: &[&'a str]) -> Result<&'a str, UnclearAnswer> {
    let (data, prose): (Vec<&str>, Vec<&str>) = words.iter().partition(|it| is_data(it));
    let prose_words = split(&prose.join(" "));
    if let ([word], false) = (words, has(&prose_words, Meaning::Unknown)) {
        return if prose_words.iter().any(is_whole) {
            Err(UnclearAnswer::Indirect)
        } else {
            Ok(word)
        };
    }
    check_affirmative(&prose_words)?;
    if has(&prose_words, Meaning::Or) || has(&prose_words, Meaning::And) {
        return Err(UnclearAnswer::Several);
    }
    if has(&prose_words, Meaning::Preposition) || has(&prose_words, Meaning::Postposition) {
        return Err(UnclearAnswer::Indirect);
    }
    let is_quoted = data.iter().any(|it| it.starts_with(QUOTES));
    if is_quoted { single(data) } else { single(words.iter().copied().filter(|it| !is_filler(it))) }
}

/// The text after a label, as in `label(text)` or `label:text`. The colon form needs a Korean label, because an English
/// one may be the start of a key, as in `key:1`.
fn without_label(word: &str) -> Option<&str> {
    let enclosed = word.strip_suffix(')').and_then(|it| it.split_once('('));
    let (label, text) = enclosed.or(word.split_once(':').filter(|it| !it.0.is_ascii()))?;
    is_filler(label).then_some(text)
}

/// Whether this is the word "whole", as in the answer "the whole key".
fn is_whole(word: &Word) -> bool {
    word.text == "whole"
}

/// Whether a word is quoted, or has a digit, a brace, an inner colon or an underscore.
fn is_data(word: &str) -> bool {
    word.starts_with(QUOTES)
        || word.trim_end_matches(':').contains(|c: char| c.is_ascii_digit() || "{}:_".contains(c))
}

fn is_filler(word: &str) -> bool {
    let says_nothing =
        |meaning| matches!(meaning, Meaning::Filler | Meaning::Noun | Meaning::Operator);
    !is_data(word) && split(word.trim_end_matches("'s")).iter().all(|it| says_nothing(it.meaning))
}

/// The text, followed by ever shorter versions without trailing quotes, punctuation and Korean particles.
fn stems(text: &str) -> Vec<String> {
    let text = text.trim_start_matches(QUOTES);
    let may_end =
        |c: char| !c.is_ascii() && c.is_alphabetic() || QUOTES.contains(&c) || ".,!?".contains(c);
    let cuts = text.char_indices().rev().take(MAX_ENDING).take_while(|it| may_end(it.1));
    let cuts = cuts.map(|it| it.0).filter(|at| split(&text[*at..]).iter().all(is_whole));
    [text.len()].into_iter().chain(cuts).filter(|at| 0 < *at).map(|at| text[..at].into()).collect()
}
