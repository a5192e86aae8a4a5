//! One key: its name in a text field, and the commands that change it.

use super::actions;
use crate::app::run::Run;
use crate::words::quote;

/// The key that a field's text names: the text without outer spaces, or a string in redis-cli's quotes.
pub(super) fn parse_name(text: &str) -> Option<Vec<u8>> {
    let text = text.trim();
    let words = text.starts_with('"').then(|| quote::split(text.as_bytes())).flatten();
    match words.as_deref() {
        Some([key]) => Some(key.clone()),
        _ => (!text.is_empty()).then(|| text.into()),
    }
}

/// The inverse of [`parse_name`].
pub(super) fn field_text(key: &[u8]) -> String {
    let plain = single_line(key).filter(|text| parse_name(text).as_deref() == Some(key));
    plain.map_or_else(|| quoted(key), str::to_owned)
}

/// The bytes as text, if a field can hold them unchanged.
pub(super) fn single_line(bytes: &[u8]) -> Option<&str> {
    str::from_utf8(bytes).ok().filter(|text| !text.contains(char::is_control))
}

fn quoted(bytes: &[u8]) -> String {
    let mut text = Vec::new();
    quote::quoted(bytes, &mut text);
    String::from_utf8_lossy(&text).into_owned()
}

/// The shell line that changes an existing key's value, and leaves its expiry.
pub(crate) fn set_command(run: &Run, key: &[u8], value: &str) -> Option<String> {
    command(run, key, &[b"set", key, value.as_bytes(), b"keepttl"])
}

/// The shell line that deletes an existing key.
pub(crate) fn delete_command(run: &Run, key: &[u8]) -> Option<String> {
    command(run, key, &[b"del", key])
}

fn command(run: &Run, key: &[u8], arguments: &[&[u8]]) -> Option<String> {
    let node = run.find_key(key)?.status.holder?;
    let mut words: Vec<String> = Vec::new();
    match arguments.iter().map(|it| single_line(it)).collect::<Option<Vec<_>>>() {
        Some(plain) => words.extend(plain.into_iter().map(str::to_owned)),
        None => {
            words.push("--quoted-input".into());
            words.extend(arguments.iter().map(|it| quoted(it)));
        }
    }
    let words: Vec<_> = words.iter().map(|word| quote::for_shell(word)).collect();
    Some(format!("{} {}", actions::cli(run, Some(node))?, words.join(" ")))
}
