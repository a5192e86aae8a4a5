//! Splits `redis.conf` text into directives and words, and finds and masks the passwords in them.

use slotlab_common::model::Profile;
use slotlab_common::primitives::quote;

/// The text that is shown in place of a password.
pub(crate) const MASK: &str = "***";
pub(crate) const USER: &str = "user";
/// The directives whose value is a password.
pub(crate) const PASSWORD_DIRECTIVES: [&str; 5] =
    ["requirepass", "masterauth", "primaryauth", "tls-key-file-pass", "tls-client-key-file-pass"];
/// The first characters of the ACL rules that add or remove a password or its hash.
pub(crate) const PASSWORD_RULES: [char; 4] = ['>', '<', '#', '!'];

/// Splits `redis.conf` text into names and values for [`Cluster::assume_all`](crate::analysis::Cluster::assume_all),
/// without validating them.
///
/// A semicolon also ends a directive, except in quotes or inside a password. Blank lines and comment
/// lines are skipped.
pub fn parse_directives(text: &str) -> Vec<(&str, &str)> {
    let mut directives = Vec::new();
    for mut rest in text.split(['\n', '\r']).map(trim).filter(|line| !line.starts_with('#')) {
        while !rest.is_empty() {
            let end = directive_end(rest);
            let line = trim(&rest[..end]);
            if !line.is_empty() && !line.starts_with('#') {
                directives.push(name_and_value(line));
            }
            rest = trim(rest.get(end + 1..).unwrap_or_default());
        }
    }
    directives
}

fn trim(line: &str) -> &str {
    line.trim_matches(|c: char| c.is_whitespace() || c == '\u{feff}')
}

pub(crate) fn name_and_value(line: &str) -> (&str, &str) {
    line.split_once(char::is_whitespace).unwrap_or((line, ""))
}

/// The index of the semicolon that ends the first directive of a line, or the line's length.
fn directive_end(line: &str) -> usize {
    let name = name_and_value(line).0;
    let has_password = is_password_directive(name) || name.eq_ignore_ascii_case(USER);
    let begins_directive = |rest: &str| {
        let name = name_and_value(rest).0;
        ["", USER, "latency", "server", "wait", "write-rate"].contains(&name)
            || Profile::ALL.iter().any(|it| it.directive(name).is_some())
    };
    let (mut open_quote, mut letters) = (None, line.char_indices());
    while let Some((at, letter)) = letters.next() {
        match (open_quote, letter) {
            (None, ';') if !has_password || begins_directive(&line[at + 1..]) => return at,
            (None, '"' | '\'') if !line.starts_with('#') => open_quote = Some(letter),
            (Some(_), '\\') => _ = letters.next(),
            (Some(open), _) if open == letter => open_quote = None,
            _ => {}
        }
    }
    line.len()
}

/// The words of a value; None if its quotes are unbalanced.
pub(crate) fn words(value: &str) -> Option<Vec<String>> {
    let words = quote::split(value.as_bytes())?;
    Some(words.iter().map(|word| String::from_utf8_lossy(word).into_owned()).collect())
}

pub(crate) fn quoted(word: &str) -> String {
    let mut text = Vec::new();
    quote::quoted(word.as_bytes(), &mut text);
    String::from_utf8_lossy(&text).into_owned()
}

/// The name and the rules of each user in `Config::others`.
pub(crate) fn user_lines(others: &[(String, String)]) -> impl Iterator<Item = Vec<String>> {
    let lines = others.iter().filter(|(name, _)| name == USER);
    lines.filter_map(|(_, line)| words(line)).filter(|words| !words.is_empty())
}

pub(crate) fn is_password_directive(name: &str) -> bool {
    PASSWORD_DIRECTIVES.iter().any(|known| known.eq_ignore_ascii_case(name))
}

/// A directive's value with each password or hash changed by `change`.
pub(crate) fn map_passwords(
    name: &str,
    value: &str,
    change: &mut dyn FnMut(&str) -> String,
) -> String {
    let is_user = name.eq_ignore_ascii_case(USER);
    if !is_user && !is_password_directive(name) {
        return value.into();
    }
    // A value with unbalanced quotes is replaced by one with an open quote, so that the line stays invalid.
    let Some(words) = words(value) else { return format!("\"{MASK}") };
    let needs_quotes = |c: char| !c.is_ascii_graphic() || "\"';".contains(c);
    let word = |word: &String| match word.strip_prefix(PASSWORD_RULES) {
        _ if word.is_empty() => quoted(word),
        _ if !is_user => change(word),
        Some(password) => format!("{}{}", &word[..1], change(password)),
        None if word.contains(needs_quotes) => quoted(word),
        None => word.clone(),
    };
    words.iter().map(word).collect::<Vec<_>>().join(" ")
}

/// A directive's value with its passwords masked.
pub(crate) fn mask_value(name: &str, value: &str) -> String {
    map_passwords(name, value, &mut |_| MASK.into())
}

/// Masks the value that a typo such as `requirepass=secret` has joined to a directive's name.
pub(crate) fn mask_name(name: &str) -> String {
    name.find(['=', ':', '"', '\'']).map_or(name.into(), |at| format!("{}{MASK}", &name[..=at]))
}
