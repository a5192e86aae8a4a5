//! Interprets a natural-language comment in an article's code block, such as `# wait 30 seconds`, as a wait before a
//! command.

use super::token::{self, Token};
use slotlab_common::primitives::Millis;

/// A longer line is data rather than a comment.
const MAX_COMMENT_BYTES: usize = 1000;
/// The words of commands that stop a server, and of those that start one.
pub(super) const STOP_WORDS: &str = "stop,kill,pkill,killall,pause,shutdown,crash";
const START_WORDS: &str = "start,restart,unpause,up,redis-server,valkey-server";

/// A comment that mentions the passing of time.
#[derive(Clone, Debug)]
pub(crate) struct WaitComment {
    pub(crate) text: String,
    /// The duration that it names, or zero.
    pub(super) length: Millis,
    pub(super) meaning: Meaning,
    /// Whether it has a duration, or a word such as "wait" or "immediately", unlike "after the failover".
    pub(super) resembles_wait: bool,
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

/// What the duration in a comment means.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Meaning {
    /// The reader waits for that long.
    Exact,
    /// The reader waits for that long or longer.
    LowerBound,
    /// It is a point on the article's timeline, as in `t+30s`.
    Offset,
    /// Time may pass, as in "wait a moment" or "it expires after 5 seconds".
    Mentioned,
    /// Nothing says that time passes, as in "lock for 5 seconds".
    Unrelated,
}

impl WaitComment {
    /// Reads a comment on a line of its own, where a duration alone is a wait.
    pub(crate) fn read_line(text: &str) -> Option<WaitComment> {
        let mut comment = WaitComment::read(text)?;
        let mut tokens = token::read(text);
        tokens.retain(|it| !matches!(it, Token::Break | Token::More));
        if let [Token::Duration(..)] = tokens[..] {
            (comment.meaning, comment.is_explicit) = (Meaning::Exact, false);
        }
        Some(comment)
    }

    /// Whether it says how long the reader waits.
    pub(super) fn is_stated(&self) -> bool {
        matches!(self.meaning, Meaning::Exact | Meaning::LowerBound | Meaning::Offset)
    }

    #[inline(never)]
    pub(crate) fn read(text: &str) -> Option<WaitComment> {
        if MAX_COMMENT_BYTES < text.len() {
            return None;
        }
        let mut tokens = token::read(text);
        let is_additional = tokens.windows(2).any(|pair| {
            matches!(pair, [Token::More, Token::Duration(..)] | [Token::Duration(..), Token::More])
        });
        tokens.retain(|it| !matches!(it, Token::More | Token::Estimate));
        let lower_bounds = lower_bounds(&tokens);
        tokens.retain(|it| *it != Token::AtLeast);
        if let [Token::Wait | Token::Pause, Token::Number(seconds)] = tokens[..] {
            tokens[1] = Token::Duration(seconds, 1000.0);
        }
        let basic = basic_tokens(&tokens);
        let (is_stated, length) = duration(&basic).unwrap_or((is_now(&tokens), Millis(0)));
        let is_instruction =
            !has(&basic, &[Token::After, Token::Later, Token::AfterSuffix, Token::Now]);
        let mut words = tokens.iter().filter(|it| **it != Token::Break);
        let (meaning, length) = match (words.next(), words.next().and_then(length_of)) {
            (Some(Token::Clock), Some(offset)) => (Meaning::Offset, offset),
            _ if is_stated && lower_bounds.contains(&length) => (Meaning::LowerBound, length),
            _ if is_stated => (Meaning::Exact, length),
            _ if !is_instruction || has(&basic, &[Token::Wait, Token::Pause]) => {
                (Meaning::Mentioned, length)
            }
            _ => (Meaning::Unrelated, length),
        };
        let resembles_wait = 0 < length.0
            || has(&tokens, &[Token::Wait, Token::Now])
            || tokens
                .windows(2)
                .any(|it| matches!(it, [Token::Unit(_), Token::Later | Token::AfterSuffix]));
        (resembles_wait || meaning != Meaning::Unrelated).then(|| WaitComment {
            text: text.trim().to_owned(),
            length,
            meaning,
            resembles_wait,
            is_additional,
            is_instruction: is_instruction && meaning != Meaning::Offset,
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

fn length_of(token: &Token) -> Option<Millis> {
    let Token::Duration(amount, unit) = token else { return None };
    Some(Millis((amount * unit).round() as u64))
}

/// The durations that are only lower bounds. Waiting for a timeout also means waiting for its consequences.
fn lower_bounds(tokens: &[Token]) -> Vec<Millis> {
    use Token::{AtLeast, Before, Break, Check, Timeout, Until};
    let is_retried = tokens.windows(2).any(|it| matches!(it, [Check, Until] | [Until, Check]));
    let is_bound = |at: &usize| match (&tokens[..*at], &tokens[at + 1..]) {
        ([.., AtLeast], _) | (_, [AtLeast, ..]) => true,
        ([.., Timeout] | [.., Timeout, Break], _) | (_, [Timeout, ..]) => !tokens.contains(&Before),
        _ => is_retried,
    };
    (0..tokens.len()).filter(is_bound).filter_map(|at| length_of(&tokens[at])).collect()
}

/// The tokens without the distinctions that do not affect the length of a wait.
fn basic_tokens(tokens: &[Token]) -> Vec<Token> {
    let basic = |at: usize| match tokens[at..] {
        // "Allow 5 requests a minute", "allow 100 ms of latency", "the timeout of 5 seconds has passed".
        [Token::Give, Token::Number(_) | Token::Duration(_, 1.0), Token::Other, ..]
        | [Token::Timeout, Token::Duration(..), Token::AfterSuffix | Token::Later, ..] => {
            Token::Other
        }
        // "After the timeout of 5 seconds".
        [Token::Timeout, Token::Duration(..), ..]
            if matches!(tokens[..at], [.., Token::After | Token::Wait]) =>
        {
            tokens[at - 1]
        }
        [Token::Timeout, ..] => Token::Description,
        [Token::Stop | Token::Start, ..] if at == 0 => Token::Check,
        [Token::Give, ..] => Token::Wait,
        [Token::RightAfter, ..] => Token::Now,
        [Token::Recovery | Token::Stop | Token::Start | Token::Until | Token::Clock, ..] => {
            Token::Other
        }
        _ => tokens[at],
    };
    (0..tokens.len()).map(basic).collect()
}

/// Returns the longest duration, preferring one that the reader waits for, and whether the reader waits for it.
fn duration(tokens: &[Token]) -> Option<(bool, Millis)> {
    let durations = tokens.iter().enumerate().filter_map(|(at, token)| {
        let length = length_of(token)?;
        let (before, after) = (&tokens[..at], &tokens[at + 1..]);
        let is_stated =
            has_verb(before, after) || has_passed(before, after) || explains_wait(before, after);
        Some((is_stated, length))
    });
    durations.max()
}

/// Whether no time passes. "Right after the failover" does not say how long that took.
fn is_now(tokens: &[Token]) -> bool {
    if has(tokens, &[Token::Wait, Token::Give]) {
        return false;
    }
    match tokens.split(|it| *it == Token::Break).find(|it| it.contains(&Token::RightAfter)) {
        Some(clause) => !has(clause, &[Token::Recovery, Token::Description, Token::Timeout]),
        None => {
            let is_order = |words: &[Token]| matches!(words, [Token::Now | Token::Check, ..]);
            let mut clauses = tokens.split(|it| *it == Token::Break);
            is_order(tokens) && clauses.any(|it| is_order(it) && it.contains(&Token::Now))
        }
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
    let words = if tokens[verb] == Token::Stop { STOP_WORDS } else { START_WORDS };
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
    // A subject and a verb make a description, as in "the master fails after 5 seconds".
    let is_sentence = 1 < before.iter().filter(|it| **it == Token::Other).count()
        && !has(before, &[Token::Check, Token::Pause]);
    let is_marked = match (before, after) {
        ([Token::After], _) => true,
        ([.., Token::Before], _) | (_, [Token::Description, ..]) => false,
        ([.., Token::After | Token::Pause], _) | (_, [Token::Later, ..]) => !is_sentence,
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
