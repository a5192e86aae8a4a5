//! The tokeniser for a lesson's checks: names, strings, numbers, durations and operators.

use super::error::LessonError;
use slotlab_common::primitives::duration;

/// A token of a check.
#[derive(Clone, PartialEq, Debug)]
pub enum ExpressionToken {
    /// `serves`, `and`, `CLUSTERDOWN`
    Name(String),
    /// `"user:1"`
    Text(String),
    /// `5461`
    Number(i64),
    /// `10 s`, in microseconds.
    Duration(u64),
    /// `==`, `(`
    Symbol(&'static str),
}

/// Limits the parser's recursion, since each token may add a level.
const MAX_TOKENS: usize = 200;
const SYMBOLS: [&str; 14] =
    ["==", "!=", "<=", ">=", "<", ">", "(", ")", ",", "+", "-", "*", "/", "%"];
/// Operators from other languages, each with the equivalent to suggest.
const FOREIGN_OPERATORS: [(char, &str); 5] =
    [('=', "=="), ('&', "and"), ('|', "or"), ('!', "not"), ('\'', "\"")];

/// Splits a check into tokens. `line` is its line in the file, for errors.
pub fn tokens(text: &str, line: usize) -> Result<Vec<ExpressionToken>, LessonError> {
    let mut found = Vec::new();
    let mut rest = text.trim_start();
    while let Some(first) = rest.chars().next() {
        if MAX_TOKENS <= found.len() {
            return Err(LessonError::new(line, "wrong-long").with("most", MAX_TOKENS));
        }
        let sign = SYMBOLS.into_iter().find(|sign| rest.starts_with(sign));
        if let Some(sign) = sign {
            rest = &rest[sign.len()..];
            found.push(ExpressionToken::Symbol(sign));
        } else if first == '"' {
            let (inner, after) =
                rest[1..].split_once('"').ok_or(LessonError::new(line, "wrong-open-text"))?;
            found.push(ExpressionToken::Text(inner.to_owned()));
            rest = after;
        } else {
            let is_part = |c: char| c.is_alphanumeric() || c == '_' || c == '.';
            let end = rest.find(|c| !is_part(c)).unwrap_or(rest.len());
            if end == 0 {
                let suggestion =
                    FOREIGN_OPERATORS.into_iter().find(|(sign, _)| *sign == first).map(|raw| raw.1);
                let error = LessonError::new(line, "wrong-sign").with("found", first.to_string());
                return Err(error.with_suggestion(suggestion));
            }
            let (raw, after) = rest.split_at(end);
            // `2.5 s` is two words but one duration.
            let next = after.trim_start();
            let unit_len = next.find(|c: char| !c.is_ascii_alphabetic()).unwrap_or(next.len());
            let duration_us = (0 < unit_len)
                .then(|| parse_duration(&format!("{raw}{}", &next[..unit_len])))
                .flatten();
            match duration_us.filter(|_| first.is_ascii_digit()) {
                Some(span) => {
                    found.push(ExpressionToken::Duration(span));
                    rest = &next[unit_len..];
                }
                None => {
                    found.push(word(raw, line)?);
                    rest = after;
                }
            }
        }
        rest = rest.trim_start();
    }
    Ok(found)
}

fn word(text: &str, line: usize) -> Result<ExpressionToken, LessonError> {
    if !text.starts_with(|c: char| c.is_ascii_digit()) {
        return Ok(ExpressionToken::Name(text.to_owned()));
    }
    match (text.parse(), parse_duration(text)) {
        (Ok(number), _) => Ok(ExpressionToken::Number(number)),
        (_, Some(span)) => Ok(ExpressionToken::Duration(span)),
        _ => Err(LessonError::new(line, "wrong-amount").with("found", text)),
    }
}

/// `10s`, `1.5s`, `500ms` in microseconds.
pub fn parse_duration(text: &str) -> Option<u64> {
    duration::parse_micros(text, None)
}

/// Splits `text => check` at the last arrow that is not in one of the check's strings.
pub fn split_at_arrow(line: &str) -> Option<(&str, &str)> {
    let mut splits =
        line.rmatch_indices("=>").map(|(at, arrow)| (&line[..at], &line[at + arrow.len()..]));
    splits.find(|(_, check)| check.matches('"').count() % 2 == 0).or_else(|| line.rsplit_once("=>"))
}

#[cfg(test)]
mod tests {
    use super::{ExpressionToken, parse_duration, tokens};

    #[test]
    fn a_check_is_cut_into_words() {
        let found = tokens(r#"outage("user:1") <= 10 s"#, 1).expect("it is one");
        let name = ExpressionToken::Name("outage".into());
        let key = ExpressionToken::Text("user:1".into());
        let sign = ExpressionToken::Symbol;
        assert_eq!(
            found,
            [name, sign("("), key, sign(")"), sign("<="), ExpressionToken::Duration(10_000_000)]
        );
        assert_eq!(parse_duration("1.5s"), Some(1_500_000));
        assert_eq!(parse_duration("250 ms"), Some(250_000));
        assert!(tokens("serves(\"user", 1).is_err());
    }
}
