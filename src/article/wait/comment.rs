//! Reads what a comment says about waiting.

use super::token::{self, Token};
use crate::words::Millis;

/// A longer line is data rather than a comment.
const MAX_COMMENT_BYTES: usize = 1000;

/// A comment that mentions the passing of time.
#[derive(Clone, Debug)]
pub(crate) struct WaitComment {
    pub(crate) text: String,
    /// The duration that it names, or zero.
    pub(super) length: Millis,
    /// Whether the reader waits for exactly that long, unlike in "wait a moment" or "it expires after 5 seconds".
    pub(super) is_stated: bool,
    /// Whether it adds to the wait before it.
    pub(super) is_additional: bool,
    /// Whether it tells the reader to wait, rather than that time has passed.
    pub(super) is_instruction: bool,
    /// Whether it says anything besides the wait.
    pub(super) has_other_words: bool,
}

impl WaitComment {
    #[inline(never)]
    pub(crate) fn read(text: &str) -> Option<WaitComment> {
        if MAX_COMMENT_BYTES < text.len() {
            return None;
        }
        let mut tokens = token::read(text);
        let is_additional = tokens.windows(2).any(|pair| {
            matches!(pair, [Token::More, Token::Duration(..)] | [Token::Duration(..), Token::More])
        });
        tokens.retain(|it| *it != Token::More);
        if let [Token::Wait | Token::Pause, Token::Number(seconds)] = tokens[..] {
            tokens[1] = Token::Duration(seconds, 1000.0);
        }
        let durations = tokens.iter().enumerate().filter_map(|(at, token)| {
            let Token::Duration(amount, unit) = token else { return None };
            let (before, after) = (&tokens[..at], &tokens[at + 1..]);
            let is_stated = has_verb(before, after) || has_passed(before, after);
            Some((is_stated, Millis((amount * unit).round() as u64)))
        });
        let has = |kinds: &[Token]| tokens.iter().any(|it| kinds.contains(it));
        let is_now =
            matches!(tokens.first(), Some(Token::Now | Token::Check)) && has(&[Token::Now]);
        let (is_stated, length) =
            durations.max().unwrap_or((is_now && !has(&[Token::Wait]), Millis(0)));
        let is_instruction = !has(&[Token::After, Token::Later, Token::Now]);
        (!is_instruction || has(&[Token::Wait, Token::Pause])).then(|| WaitComment {
            text: text.trim().to_owned(),
            length,
            is_stated,
            is_additional,
            is_instruction,
            has_other_words: has(&[Token::Other]),
        })
    }
}

/// Whether the duration between these tokens belongs to a verb such as "wait".
fn has_verb(before: &[Token], after: &[Token]) -> bool {
    let is_decisive =
        |it: &Token| matches!(it, Token::Wait | Token::Description | Token::Duration(..));
    if first_clause(after).iter().find(|it| is_decisive(it)) == Some(&Token::Wait) {
        return true;
    }
    let Some(at) = before.iter().rposition(is_decisive) else { return false };
    // In "wait for the failover (30 seconds)", the duration is a clause of its own.
    let is_near = !before[at..].contains(&Token::Break) || last_clause(before).is_empty();
    before[at] == Token::Wait
        && is_near
        && before[..at].last() != Some(&Token::Description)
        && after.first() != Some(&Token::Description)
}

/// Whether the duration between these tokens has passed, as in "after 5 seconds" or "5 seconds later".
fn has_passed(before: &[Token], after: &[Token]) -> bool {
    let (before, after) = (last_clause(before), first_clause(after));
    let is_marked = match (before, after) {
        (_, [Token::Description, ..]) => false,
        ([.., Token::After | Token::Pause], _) => true,
        (_, [Token::Later | Token::After | Token::Pause, rest @ ..]) => {
            !rest.contains(&Token::Description)
        }
        _ => false,
    };
    is_marked && !before.contains(&Token::Description)
}

fn first_clause(tokens: &[Token]) -> &[Token] {
    tokens.split(|it| *it == Token::Break).next().unwrap_or_default()
}

fn last_clause(tokens: &[Token]) -> &[Token] {
    tokens.rsplit(|it| *it == Token::Break).next().unwrap_or_default()
}
