//! Reads what a comment says about waiting.

use super::token::{self, Token};
use crate::words::Millis;

/// A longer line is data rather than a comment.
const MAX_COMMENT_BYTES: usize = 1000;
/// The words of commands that stop a server, and of those that start one.
pub(super) const STOPS: &str = "stop,kill,pkill,killall,pause,shutdown,crash";
const STARTS: &str = "start,restart,unpause,up,redis-server,valkey-server";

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
    /// Whether it can only mean the reader's wait, unlike "sessions end after an hour".
    pub(super) is_explicit: bool,
    /// Whether it names the next step, as in "then check after 5 seconds".
    pub(super) is_next_step: bool,
    /// The words of the commands that come before the wait, as in "stop it and wait 5 seconds".
    pub(super) earlier_commands: Option<&'static str>,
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
        let basic = basic_tokens(&tokens);
        let (is_stated, length) = duration(&basic).unwrap_or((is_now(&tokens), Millis(0)));
        let is_instruction =
            !has(&basic, &[Token::After, Token::Later, Token::AfterSuffix, Token::Now]);
        (!is_instruction || has(&basic, &[Token::Wait, Token::Pause])).then(|| WaitComment {
            text: text.trim().to_owned(),
            length,
            is_stated,
            is_additional,
            is_instruction,
            has_other_words: has(&basic, &[Token::Other]),
            is_explicit: is_explicit(&tokens),
            is_next_step: has(&tokens, &[Token::Wait, Token::Check])
                && !has(&tokens, &[Token::Stop])
                && tokens.first() != Some(&Token::After),
            earlier_commands: earlier_commands(&tokens),
        })
    }
}

fn has(tokens: &[Token], kinds: &[Token]) -> bool {
    tokens.iter().any(|it| kinds.contains(it))
}

/// The tokens without the distinctions that do not affect the length of a wait.
fn basic_tokens(tokens: &[Token]) -> Vec<Token> {
    let basic = |at: usize| match tokens[at..] {
        // "Allow 5 requests a minute".
        [Token::Give, Token::Number(_), Token::Other, ..] => Token::Other,
        [Token::Give, ..] => Token::Wait,
        [Token::RightAfter, ..] => Token::Now,
        [Token::Recovery | Token::Stop | Token::Start, ..] => Token::Other,
        _ => tokens[at],
    };
    (0..tokens.len()).map(basic).collect()
}

/// The longest duration, preferably one that the reader waits for, and whether it is such a one.
fn duration(tokens: &[Token]) -> Option<(bool, Millis)> {
    let durations = tokens.iter().enumerate().filter_map(|(at, token)| {
        let Token::Duration(amount, unit) = token else { return None };
        let (before, after) = (&tokens[..at], &tokens[at + 1..]);
        let is_stated =
            has_verb(before, after) || has_passed(before, after) || explains_wait(before, after);
        Some((is_stated, Millis((amount * unit).round() as u64)))
    });
    durations.max()
}

/// Whether no time passes. "Right after the failover" does not say how long that took.
fn is_now(tokens: &[Token]) -> bool {
    if has(tokens, &[Token::Wait, Token::Give]) {
        return false;
    }
    match tokens.split(|it| *it == Token::Break).find(|it| it.contains(&Token::RightAfter)) {
        Some(clause) => !has(clause, &[Token::Recovery, Token::Description]),
        None => matches!(tokens, [Token::Now | Token::Check, ..]) && tokens.contains(&Token::Now),
    }
}

fn is_explicit(tokens: &[Token]) -> bool {
    has(tokens, &[Token::Wait, Token::Later, Token::Check])
        || tokens.first() == Some(&Token::After)
        || !has(tokens, &[Token::Other, Token::Give, Token::Stop])
}

fn earlier_commands(tokens: &[Token]) -> Option<&'static str> {
    let verb = tokens.iter().position(|it| matches!(it, Token::Stop | Token::Start))?;
    let (before, after) = (&tokens[..verb], &tokens[verb + 1..]);
    let is_first = !has(before, &[Token::Wait, Token::After, Token::Before])
        && !before.iter().any(|it| matches!(it, Token::Duration(..)))
        && !has(after, &[Token::After, Token::Before, tokens[verb]]);
    let words = if tokens[verb] == Token::Stop { STOPS } else { STARTS };
    (is_first && has(after, &[Token::Wait, Token::Give])).then_some(words)
}

/// Whether the duration between these tokens is a clause that gives the length of a wait, as in "wait for the timeout (5 s)".
fn explains_wait(before: &[Token], after: &[Token]) -> bool {
    let ([before @ .., Token::Break], [] | [Token::Break, ..]) = (before, after) else {
        return false;
    };
    let next = first_clause(after.get(1..).unwrap_or_default());
    matches!(last_clause(before), [Token::Wait | Token::After, ..])
        || (next.contains(&Token::AfterSuffix) || next.last() == Some(&Token::Wait))
            && !next.iter().any(|it| matches!(it, Token::Description | Token::Duration(..)))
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
        && (at + 1 == before.len() || after.first() != Some(&Token::Description))
}

/// Whether the duration between these tokens has passed, as in "after 5 seconds" or "5 seconds later".
fn has_passed(before: &[Token], after: &[Token]) -> bool {
    let (before, after) = (last_clause(before), first_clause(after));
    let is_marked = match (before, after) {
        ([.., Token::Before], _) | (_, [Token::Description, ..]) => false,
        ([.., Token::After | Token::Pause], _) | (_, [Token::Later, ..]) => true,
        (_, [Token::AfterSuffix | Token::After | Token::Pause, rest @ ..]) => {
            !rest.contains(&Token::Description) || rest.contains(&Token::Check)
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
