//! The lines and words of a list of keys: plain text, or the output of `KEYS` and `redis-cli --scan`.

use crate::shell::prompt::{Prompt, split_prompt};
use slotlab_common::primitives::quote;

/// The lines that are not blank, trimmed, each with the line and column at which it begins.
pub fn list_lines(text: &str) -> impl Iterator<Item = (usize, usize, &str)> {
    let lines = text.trim_start_matches('\u{feff}').lines().flat_map(|line| line.split('\r'));
    (1..).zip(lines).filter_map(|(number, line)| {
        let column = 1 + line.chars().take_while(|it| is_padding(*it)).count();
        let content = line.trim_matches(is_padding);
        (!content.is_empty()).then_some((number, column, content))
    })
}

fn is_padding(letter: char) -> bool {
    letter.is_whitespace() || matches!(letter, '\u{feff}' | '\u{200b}')
}

/// Whether a line is not a key but a prompt with its command, a redis-cli status line, or the cursor of a `SCAN` reply.
pub fn is_redis_cli_text(line: &str, next: Option<&str>) -> bool {
    let is_prompt = may_have_prompt(line)
        && split_prompt(line, false).is_some_and(|(prompt, command)| {
            matches!(prompt, Prompt::Redis(_)) || command.contains("-cli ")
        });
    is_prompt || is_status(line, next)
}

pub(super) fn may_have_prompt(line: &str) -> bool {
    // A key can look like a prompt, as `user:12>name` and `$price` do.
    line.ends_with('>') || line.contains('>') && line.contains(' ') || line.contains("-cli ")
}

pub(super) fn is_status(line: &str, next: Option<&str>) -> bool {
    const STARTS: [&str; 4] = ["(empty ", "(error) ", "-> Redirected ", "redis> "];
    let is_cursor = line.starts_with("1) ")
        && next.and_then(|it| it.strip_prefix("2) ")).is_some_and(|it| {
            ["1) ", "(empty "].iter().any(|start| it.trim_start().starts_with(start))
        });
    let seconds = line.strip_prefix('(').and_then(|it| it.strip_suffix("s)")?.split_once('.'));
    let is_duration = seconds.is_some_and(|(whole, part)| is_number(whole) && is_number(part));
    is_cursor || is_duration || STARTS.iter().any(|start| without_numbers(line).starts_with(start))
}

fn is_number(text: &str) -> bool {
    text.parse::<u32>().is_ok()
}

/// A line without redis-cli's numbering, which is nested in a reply to `SCAN`.
pub(super) fn without_numbers(line: &str) -> &str {
    (0..2).fold(line, |line, _| {
        let rest = line.trim_start_matches(|it: char| it.is_ascii_digit());
        rest.strip_prefix(") ").filter(|_| rest.len() < line.len()).map_or(line, str::trim_start)
    })
}

/// The key in `1) "key"`, in `"key"`, or the line itself.
pub fn key_in(line: &str) -> Vec<u8> {
    let word = without_numbers(line);
    word.starts_with('"').then(|| unquote(word)).flatten().unwrap_or_else(|| line.into())
}

/// `None` unless the text is one word by the rules of redis-cli.
pub(super) fn unquote(word: &str) -> Option<Vec<u8>> {
    quote::split(word.as_bytes()).filter(|words| words.len() == 1)?.pop()
}

/// The first word with its quotes and without a trailing comma, and the text from the next word on.
pub(super) fn first_word(text: &str) -> (&str, &str) {
    let mut open = text.chars().next().filter(|it| matches!(it, '"' | '\''));
    let mut letters = text.char_indices().skip(usize::from(open.is_some()));
    let end = loop {
        match (letters.next(), open) {
            (None, _) => break text.len(),
            (Some((at, letter)), None) if is_padding(letter) => break at,
            (Some((_, '\\')), Some(_)) => _ = letters.next(),
            (Some((_, letter)), _) => open = open.filter(|quote| *quote != letter),
        }
    };
    (text[..end].trim_end_matches(','), text[end..].trim_start_matches(is_padding))
}
