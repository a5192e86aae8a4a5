//! Finds the commands in the bytes that real clients sent to `slotlab serve`, and writes changed ones back.

use slotlab_common::primitives::Reply;
use slotlab_common::primitives::resp::Protocol;
use slotlab_engine::sim::{Action, ClientId};
use std::collections::BTreeMap;
use std::ops::Range;

/// A command in a connection's bytes. One command may span several actions.
struct Request {
    range: Range<usize>,
    sent: Vec<Vec<u8>>,
    /// `sent` as text, which may be changed.
    words: Vec<String>,
}

#[derive(Default)]
struct Connection {
    bytes: Vec<u8>,
    /// The index of each of its actions, and where its bytes end.
    ends: Vec<(usize, usize)>,
    requests: Vec<Request>,
}

pub(super) struct Requests(Vec<Connection>);

impl Requests {
    pub(super) fn read(actions: &[(u64, Action)]) -> Requests {
        let mut connections: BTreeMap<ClientId, Connection> = BTreeMap::new();
        for (index, (_, action)) in actions.iter().enumerate() {
            let Action::Bytes { client, bytes } = action else { continue };
            let connection = connections.entry(*client).or_default();
            connection.bytes.extend_from_slice(bytes);
            connection.ends.push((index, connection.bytes.len()));
        }
        Requests(connections.into_values().map(Connection::parsed).collect())
    }

    pub(super) fn commands(&mut self) -> impl Iterator<Item = &mut [String]> {
        self.0.iter_mut().flat_map(|it| &mut it.requests).map(|it| &mut it.words[..])
    }

    pub(super) fn write(&self, actions: &mut [(u64, Action)]) {
        self.0.iter().for_each(|connection| connection.write(actions));
    }
}

impl Connection {
    #[inline(never)]
    fn parsed(mut self) -> Connection {
        let mut rest = &self.bytes[..];
        while !rest.is_empty() {
            let start = self.bytes.len() - rest.len();
            let sent = take_request(&mut rest);
            let words = sent.iter().map(|it| String::from_utf8_lossy(it).into_owned()).collect();
            self.requests.push(Request {
                range: start..self.bytes.len() - rest.len(),
                sent,
                words,
            });
        }
        self
    }

    /// A changed command is sent whole with the action that completed it, so the server runs it at the same moment.
    #[inline(never)]
    fn write(&self, actions: &mut [(u64, Action)]) {
        let changed = self.requests.iter().filter_map(|it| Some((&it.range, it.changed()?)));
        let (mut changed, mut copied) = (changed.peekable(), 0);
        for &(index, end) in &self.ends {
            let mut out = Vec::new();
            while let Some((range, request)) = changed.next_if(|it| it.0.end <= end) {
                out.extend([&self.bytes[copied..range.start], &request].concat());
                copied = range.end;
            }
            let until = changed.peek().map_or(end, |it| it.0.start.min(end));
            out.extend(&self.bytes[copied..until]);
            copied = until;
            if let Action::Bytes { bytes, .. } = &mut actions[index].1 {
                *bytes = out.into();
            }
        }
    }
}

impl Request {
    /// Its new bytes, if a word was changed.
    fn changed(&self) -> Option<Vec<u8>> {
        let is_same = |(sent, word): (&Vec<u8>, &String)| String::from_utf8_lossy(sent) == **word;
        let pairs = || self.sent.iter().zip(&self.words);
        let word = |it: (&Vec<u8>, &String)| {
            Reply::bulk(if is_same(it) { it.0.clone() } else { it.1.clone().into_bytes() })
        };
        (!pairs().all(is_same))
            .then(|| Reply::Array(pairs().map(word).collect()).encode(Protocol::Resp2))
    }
}

/// Takes an array of bulk strings, or else an inline command.
fn take_request(rest: &mut &[u8]) -> Vec<Vec<u8>> {
    let line = take_line(rest);
    let Some(count) = number(line, "*") else {
        return slotlab_common::primitives::quote::split(line).unwrap_or_default();
    };
    let word = |_| {
        let length = number(take_line(rest), "$")?;
        let word = rest.split_off(..length.min(rest.len()))?;
        take_line(rest);
        Some(word.to_vec())
    };
    (0..count).map_while(word).collect()
}

fn take_line<'a>(rest: &mut &'a [u8]) -> &'a [u8] {
    let end = rest.iter().position(|it| *it == b'\n').map_or(rest.len(), |at| at + 1);
    rest.split_off(..end).unwrap_or_default().trim_ascii_end()
}

fn number(line: &[u8], sign: &str) -> Option<usize> {
    str::from_utf8(line).ok()?.strip_prefix(sign)?.parse().ok()
}
