//! Finds the number, the range or the duration in a typed answer.

use super::words::{Meaning, UnclearAnswer, Word, check_affirmative, has, single, split};
use slotlab_what_if::checks::tokens::parse_duration;

/// The single integer in a text. For a calculation such as `2 + 1 = 3`, this is the result.
pub(super) fn number(text: &str) -> Result<i64, UnclearAnswer> {
    let words = result_words(text)?;
    let is_calculation = |it: &[Word]| {
        it[1].meaning == Meaning::Operator && is_numeric(&it[0].text) && is_numeric(&it[2].text)
    };
    if words.windows(3).any(is_calculation) {
        return Err(UnclearAnswer::Several);
    }
    let numbers = words.iter().filter_map(|word| match digits(&word.text) {
        _ if word.meaning == Meaning::Ordinal => None,
        "none" => Some("0"),
        text => is_numeric(text).then(|| text.strip_suffix(".0").unwrap_or(text)),
    });
    single(numbers)?.parse().map_err(|_| UnclearAnswer::Nothing)
}

/// Each number and range in a text, such as `0-5460` for `slots 0 to 5,460`.
pub(super) fn ranges(text: &str) -> Result<Vec<String>, UnclearAnswer> {
    let (mut items, mut is_range_open) = (Vec::<String>::new(), false);
    for word in result_words(text)? {
        let text = digits(&word.text).replace("..", "-");
        if is_numeric(&text) && word.meaning != Meaning::Ordinal {
            match items.last_mut().filter(|it| !it.contains('-')) {
                Some(last) if is_range_open || text.starts_with('-') => {
                    *last = format!("{last}-{}", text.trim_start_matches('-'));
                }
                _ => items.push(text),
            }
            is_range_open = false;
        }
        is_range_open |= word.meaning == Meaning::To;
    }
    if items.is_empty() { Err(UnclearAnswer::Nothing) } else { Ok(items) }
}

/// The one duration in a text, in microseconds. Every number needs a unit.
pub(super) fn duration(text: &str) -> Result<u64, UnclearAnswer> {
    // "second" would be read as an ordinal, so always use the plural.
    let words = result_words(
        &text.to_lowercase().replace("seconds", "second").replace("second", "seconds"),
    )?;
    let durations = words.iter().enumerate().filter_map(|(at, word)| {
        let number = word.text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
        let unit = match &word.text[number.len()..] {
            "" => words.get(at + 1).map_or(String::new(), |it| it.text.clone()),
            attached => Word::new(attached).text,
        };
        is_numeric(number).then(|| parse_duration(&format!("{number}{unit}")))
    });
    single(durations)?.ok_or(UnclearAnswer::Nothing)
}

/// The words after the last `=` that is followed by a number, or all words if there is none. A spelled-out number
/// becomes one word.
fn result_words(text: &str) -> Result<Vec<Word>, UnclearAnswer> {
    let mut words = with_numerals(split(text));
    check_affirmative(&words)?;
    if has(&words, Meaning::Or) {
        return Err(UnclearAnswer::Several);
    }
    let is_result = |it: &[Word]| it[0].text == "=" && is_numeric(&it[1].text);
    if let Some(at) = words.windows(2).rposition(is_result) {
        // `a = 1, b = 2` has two results.
        let is_chain = words[..at].iter().skip_while(|it| it.text != "=").skip(1).all(|it| {
            is_numeric(&it.text) || matches!(it.meaning, Meaning::Operator | Meaning::To)
        });
        let is_last = words[at..].iter().filter(|it| is_numeric(&it.text)).count() == 1;
        if is_chain && is_last {
            words.drain(..=at);
        }
    }
    Ok(words)
}

/// Joins `twenty-one` and `twenty one`, and drops the pronoun of `the last one`.
fn with_numerals(words: Vec<Word>) -> Vec<Word> {
    let value = |it: &Word| it.text.parse::<u32>().ok().filter(|_| it.meaning == Meaning::Numeral);
    let pieces = words.into_iter().flat_map(|word| {
        let pieces: Vec<_> = word.text.split('-').map(Word::new).collect();
        if pieces.iter().all(|it| value(it).is_some()) { pieces } else { vec![word] }
    });
    let mut joined = Vec::<Word>::new();
    for word in pieces {
        let is_pronoun = joined.iter().rev().take(2).any(|it| it.text == "the");
        let tens = joined.last().and_then(value);
        match (tens, value(&word), joined.last_mut()) {
            (Some(tens @ 10..), Some(ones @ 1..=9), Some(last)) if tens.is_multiple_of(10) => {
                last.text = (tens + ones).to_string();
            }
            (_, Some(1), _) if is_pronoun => {}
            _ => joined.push(word),
        }
    }
    joined
}

/// The number in `slot:14170` or `4votes`; any other word as it is.
fn digits(word: &str) -> &str {
    let is_label = |c: char| c.is_ascii_alphabetic() || c == ':';
    let number = word.trim_matches(is_label);
    let label = Word::new(word.replacen(number, "", 1).trim_matches(':'));
    let is_known =
        label.text == "slot" || label.text == "answer" || label.meaning == Meaning::Counter;
    if is_known { number } else { word }
}

fn is_numeric(word: &str) -> bool {
    word.ends_with(|c: char| c.is_ascii_digit())
        && word.chars().all(|c| c.is_ascii_digit() || ".-".contains(c))
}
