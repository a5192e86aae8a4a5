//! Parses raw RESP replies, so that recorded and simulated ones can be compared by structure.

use std::fmt::Write;

/// A parsed RESP value.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Value {
    /// A single-line value: its type byte and text.
    Line(u8, Vec<u8>),
    /// A length-prefixed string: its type byte and contents.
    Text(u8, Vec<u8>),
    /// An aggregate: its type byte and elements.
    Many(u8, Vec<Value>),
    /// There was no reply.
    Nothing,
}

/// The type byte and element count of a reply, which is all that is compared for a volatile one.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Shape(u8, usize);

impl Shape {
    pub(crate) fn of(value: &Value) -> Shape {
        match value {
            Value::Line(mark, _) | Value::Text(mark, _) => Shape(*mark, 0),
            Value::Many(mark, parts) => Shape(*mark, parts.len()),
            Value::Nothing => Shape(0, 0),
        }
    }
}

/// Reads one value.
pub(crate) fn parse(bytes: &[u8]) -> Value {
    let mut rest = bytes;
    value(&mut rest)
}

fn value(rest: &mut &[u8]) -> Value {
    let Some(end) = rest.windows(2).position(|pair| pair == b"\r\n") else { return Value::Nothing };
    let (mark, text) = (rest[0], rest[1..end].to_vec());
    *rest = &rest[end + 2..];
    let number: Option<usize> = std::str::from_utf8(&text).ok().and_then(|text| text.parse().ok());
    match (mark, number) {
        (b'$' | b'=', Some(_)) => {
            // The recorded length predates replacing the IDs, so the string ends where the next value begins.
            let text = take_text(rest);
            Value::Text(mark, text)
        }
        (b'*' | b'~' | b'>', Some(len)) => {
            Value::Many(mark, (0..len).map(|_| value(rest)).collect())
        }
        (b'%', Some(len)) => Value::Many(mark, (0..len * 2).map(|_| value(rest)).collect()),
        _ => Value::Line(mark, text),
    }
}

/// Takes the text up to the first CRLF that is followed by another value or by the end of the input.
fn take_text(rest: &mut &[u8]) -> Vec<u8> {
    let begins = |bytes: &[u8]| bytes.first().is_none_or(|mark| b"$=*~>%:+-_,".contains(mark));
    let mut from = 0;
    while let Some(at) = rest[from..].windows(2).position(|pair| pair == b"\r\n") {
        let end = from + at;
        if begins(&rest[end + 2..]) {
            let text = rest[..end].to_vec();
            *rest = &rest[end + 2..];
            return text;
        }
        from = end + 2;
    }
    std::mem::take(rest).to_vec()
}

impl Value {
    /// The sorted elements or lines, without timestamps.
    pub(crate) fn unordered(&self) -> Vec<String> {
        let mut parts: Vec<String> = match self {
            Value::Many(_, parts) => match parts.as_slice() {
                // SCAN: a cursor, and the elements.
                [cursor @ Value::Text(..), Value::Many(_, found)] => {
                    found.iter().chain([cursor]).map(Value::shown).collect()
                }
                parts => parts.iter().map(Value::shown).collect(),
            },
            Value::Text(_, text) => {
                String::from_utf8_lossy(text).lines().map(without_ping_times).collect()
            }
            Value::Line(..) | Value::Nothing => vec![self.shown()],
        };
        parts.sort();
        parts
    }

    fn shown(&self) -> String {
        match self {
            Value::Line(mark, text) => format!("{}{}", *mark as char, text.escape_ascii()),
            Value::Text(mark, text) => {
                let text = without_ping_times(&String::from_utf8_lossy(text));
                format!("{}{text}", *mark as char)
            }
            Value::Nothing => "nothing".into(),
            Value::Many(mark, parts) => {
                let mut text = format!("{}(", *mark as char);
                let mut offset = false;
                for (nth, part) in parts.iter().enumerate() {
                    // A shard's id, after its slots and nodes, is random.
                    let is_shard_id = nth == 5 && parts[0].shown() == "$slots";
                    let part = if is_shard_id { "<shard>".into() } else { part.shown() };
                    // An offset depends on time, since pings advance it. Zero is kept: it means never synchronized.
                    let hidden = offset && part != ":0";
                    offset = part == "$replication-offset";
                    let _ = write!(text, " {}", if hidden { ":N" } else { &part });
                }
                text + ")"
            }
        }
    }
}

/// A line of CLUSTER NODES without the times of its last ping and pong.
fn without_ping_times(line: &str) -> String {
    let mut words: Vec<&str> = line.split(' ').collect();
    if 8 <= words.len() && words[1].contains('@') {
        words[4] = "T";
        words[5] = "T";
    }
    words.join(" ")
}
