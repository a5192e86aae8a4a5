//! Formats commands, keys, replies and values in the style of redis-cli, on one line.

use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};
use slotlab_engine::node::keyspace::{StreamId, Value};
use slotlab_engine::sim::history::{Attempt, Response};

/// Longer byte strings are truncated, because they fit no label or row.
const MAX_BYTES: usize = 160;
/// The maximum number of command arguments or reply elements that are shown.
const MAX_WORDS: usize = 12;

/// All of the bytes, with escapes for those that cannot be printed.
pub(crate) fn escaped(bytes: &[u8]) -> String {
    let mut text = String::new();
    for chunk in bytes.utf8_chunks() {
        for letter in chunk.valid().chars() {
            if letter.is_control() || letter == '\\' {
                text += &letter.to_string().as_bytes().escape_ascii().to_string();
            } else {
                text.push(letter);
            }
        }
        text += &chunk.invalid().escape_ascii().to_string();
    }
    text
}

/// Like `escaped`, but truncated to `MAX_BYTES` at a character boundary, with an ellipsis.
pub(crate) fn short(bytes: &[u8]) -> String {
    if bytes.len() <= MAX_BYTES {
        return escaped(bytes);
    }
    let starts_letter = |at: &usize| bytes[*at] & 0xC0 != 0x80;
    let end = (MAX_BYTES - 3..=MAX_BYTES).rfind(starts_letter).unwrap_or(MAX_BYTES);
    escaped(&bytes[..end]) + "…"
}

pub(crate) fn quoted(bytes: &[u8]) -> String {
    format!("\"{}\"", short(bytes).replace('"', "\\\""))
}

/// A key or an argument, in quotes if it needs them.
pub(crate) fn argument(bytes: &[u8]) -> String {
    let needs_quotes = bytes.is_empty() || bytes.iter().take(MAX_BYTES).any(|it| *it == b' ');
    if needs_quotes { quoted(bytes) } else { short(bytes) }
}

pub(crate) fn command_name(argv: &Argv) -> String {
    argv.first().map(|name| short(&name.to_ascii_uppercase())).unwrap_or_default()
}

/// Formats a command. Arguments that can carry a password are left out, because users share pictures of the page.
pub(crate) fn command(argv: &Argv) -> String {
    let name = command_name(argv);
    let max_words = match name.as_str() {
        "AUTH" => 1,
        "HELLO" => 2,
        "ACL" | "CONFIG" => 3,
        "MIGRATE" => 6,
        _ => MAX_WORDS,
    };
    let words = argv.iter().take(max_words).skip(1).map(|word| argument(word));
    let rest = (max_words < argv.len()).then(|| "…".to_owned());
    std::iter::once(name).chain(words).chain(rest).collect::<Vec<_>>().join(" ")
}

pub(crate) fn reply(server_reply: &Reply) -> String {
    let list = |items: &mut dyn Iterator<Item = &Reply>| {
        let mut shown: Vec<String> = items.take(MAX_WORDS).map(reply).collect();
        shown.extend(items.next().map(|_| "…".to_owned()));
        if shown.is_empty() { "(empty array)".into() } else { format!("[{}]", shown.join(", ")) }
    };
    match server_reply {
        Reply::Simple(text) | Reply::Error(text) | Reply::Verbatim(text) => short(text),
        Reply::Bulk(text) | Reply::Double(text) => quoted(text),
        Reply::Int(number) => format!("(integer) {number}"),
        Reply::Nil | Reply::NilArray => "(nil)".into(),
        Reply::Array(items) | Reply::Set(items) | Reply::Push(items) => list(&mut items.iter()),
        Reply::Map(pairs) => list(&mut pairs.iter().flat_map(|(key, value)| [key, value])),
        Reply::ByProtocol(forms) => reply(&forms[0]),
        Reply::WithProtocol(_, inner) => reply(inner),
    }
}

/// Every item of a value in full, each after its index, field, score or ID.
pub(super) fn items(value: &Value) -> Vec<(String, String)> {
    /// Characters per row when a long string is split.
    const ROW: usize = 4096;
    let words = |words: &[Bytes]| words.iter().map(|it| escaped(it)).collect::<Vec<_>>().join(" ");
    match value {
        Value::Text(text) if text.bytes.is_empty() => vec![(String::new(), quoted(&[]))],
        Value::Text(text) => {
            let letters: Vec<char> = escaped(&text.bytes).chars().collect();
            letters.chunks(ROW).map(|row| (String::new(), row.iter().collect())).collect()
        }
        Value::List(list) => {
            list.iter().enumerate().map(|(at, it)| (at.to_string(), escaped(it))).collect()
        }
        Value::Set(set) => set.iter().map(|it| (String::new(), escaped(it))).collect(),
        Value::Hash(hash) => {
            hash.fields.iter().map(|(field, it)| (escaped(field), escaped(it))).collect()
        }
        Value::Zset(zset) => {
            zset.iter().map(|(score, it)| (score.get().to_string(), escaped(it))).collect()
        }
        Value::Stream(stream) => {
            let entries = stream.range(StreamId::MIN, StreamId::MAX);
            entries.map(|entry| (entry.id.to_string(), words(&entry.words))).collect()
        }
    }
}

/// The node's reply or the system's error, if the attempt has one.
pub(crate) fn response(attempt: &Attempt) -> Option<String> {
    match &attempt.response.as_ref()?.1 {
        Response::Reply(it) => Some(reply(it)),
        Response::ConnectionFailed(error) => Some(error.clone()),
        _ => None,
    }
}
