//! Extracts `SLOTLAB` commands from the bytes that a client sends. Everything else is passed to the node unchanged.
//!
//! Only the framing of a request is parsed here: where it ends, and whether its first word is `SLOTLAB`. A `SLOTLAB`
//! request is held back until it is complete. Bytes that violate the protocol are passed on unchanged, with all that
//! follows, so that the node can reply with its own error. So is an HTTP request, whose body must not inject a fault.

use bytes::{Bytes, BytesMut};
use slotlab_common::primitives::Argv;
use slotlab_common::primitives::request::{HTTP_WORDS, Limits, RequestParser};

/// The command's name, which is matched case-insensitively.
const NAME: &str = "slotlab";

/// The maximum number of words in a `SLOTLAB` request.
const MAX_WORDS: u64 = 64;
/// The maximum size of each word, in bytes. No node sees these words, so the nodes' limits do not apply.
const MAX_WORD_BYTES: u64 = 64 * 1024;

/// A part of a client's byte stream.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum RequestPiece {
    /// Bytes to pass on to the node.
    Passthrough(Bytes),
    /// A complete `SLOTLAB` command.
    Command(Argv),
}

/// The parser's position within the current request.
#[derive(Debug)]
enum ParserState {
    /// At the start of a request, with too few bytes to tell whether it is a `SLOTLAB` command.
    Start(BytesMut),
    /// In an inline command for the node.
    Line,
    /// In a `*` or `$` header line. `words` is the number of words left, and `line` the header so far (such as `$5`).
    Header { words: u64, line: Vec<u8> },
    /// In a word with `bytes` bytes left, after which `words` more words follow.
    Word { words: u64, bytes: u64 },
    /// In a `SLOTLAB` request.
    SlotlabRequest(RequestParser),
    /// After a protocol error or an HTTP request. Everything else is passed on.
    Malformed,
}

/// Splits one connection's stream.
#[derive(Debug)]
pub(crate) struct Splitter(ParserState);

impl Default for Splitter {
    fn default() -> Splitter {
        Splitter(ParserState::Start(BytesMut::new()))
    }
}

impl Splitter {
    /// Consumes the bytes, and returns the pieces whose destination is known.
    pub(crate) fn split(&mut self, input: Bytes) -> Vec<RequestPiece> {
        let mut pieces = Vec::new();
        let mut rest = input;
        while !rest.is_empty() {
            rest = self.step(rest, &mut pieces);
        }
        merge_adjacent(pieces)
    }

    /// Consumes a prefix of `input`, and returns the rest.
    fn step(&mut self, input: Bytes, pieces: &mut Vec<RequestPiece>) -> Bytes {
        match &mut self.0 {
            ParserState::Start(held) => {
                let mut buffered = std::mem::take(held);
                buffered.extend_from_slice(&input);
                self.begin(buffered)
            }
            ParserState::SlotlabRequest(requests) => {
                requests.feed(&input);
                match requests.next(Limits { max_bulk_len: MAX_WORD_BYTES, ..Limits::default() }) {
                    Ok(None) => return Bytes::new(),
                    Ok(Some(argv)) => pieces.push(RequestPiece::Command(argv)),
                    Err(_) => {
                        pieces.push(RequestPiece::Passthrough(Bytes::from_static(b"*1\r\n?\r\n")))
                    }
                }
                let rest = requests.rest().to_vec();
                *self = Splitter::default();
                rest.into()
            }
            ParserState::Line
            | ParserState::Header { .. }
            | ParserState::Word { .. }
            | ParserState::Malformed => {
                let end = self.skip(&input);
                pieces.push(RequestPiece::Passthrough(input.slice(..end)));
                input.slice(end..)
            }
        }
    }

    /// Chooses the next state from the first bytes of a request, and returns the bytes that remain to be parsed.
    fn begin(&mut self, buffered: BytesMut) -> Bytes {
        let (is_slotlab, http) =
            (begins_with(&buffered, NAME), HTTP_WORDS.map(|it| begins_with(&buffered, it)));
        self.0 = if is_slotlab == Some(true) {
            ParserState::SlotlabRequest(RequestParser::default())
        } else if http.contains(&Some(true)) {
            ParserState::Malformed
        } else if is_slotlab.is_none() || http.contains(&None) {
            self.0 = ParserState::Start(buffered);
            return Bytes::new();
        } else if buffered[0] == b'*' {
            ParserState::Header { words: 0, line: Vec::new() }
        } else {
            ParserState::Line
        };
        buffered.freeze()
    }

    /// Advances through a request for the node, and returns how many bytes of `input` belong to it.
    fn skip(&mut self, input: &[u8]) -> usize {
        let mut read = 0;
        while read < input.len() {
            let left = &input[read..];
            match &mut self.0 {
                ParserState::Start(_) | ParserState::SlotlabRequest(_) => return read,
                ParserState::Malformed => return input.len(),
                ParserState::Line => match left.iter().position(|&byte| byte == b'\n') {
                    None => return input.len(),
                    Some(end) => {
                        read += end + 1;
                        *self = Splitter::default();
                    }
                },
                ParserState::Header { words, line } => {
                    let Some(end) = left.iter().position(|&byte| byte == b'\n') else {
                        line.extend_from_slice(left);
                        self.check_header_length();
                        return input.len();
                    };
                    line.extend_from_slice(&left[..end]);
                    read += end + 1;
                    self.0 = after_header(*words, line);
                }
                ParserState::Word { words, bytes } => {
                    let taken = (*bytes).min(left.len() as u64);
                    read += taken as usize;
                    *bytes -= taken;
                    match (*bytes, *words) {
                        (1.., _) => {}
                        (0, 0) => *self = Splitter::default(),
                        (0, words) => self.0 = ParserState::Header { words, line: Vec::new() },
                    }
                }
            }
        }
        read
    }

    fn check_header_length(&mut self) {
        const LONGEST: usize = 64;
        if matches!(&self.0, ParserState::Header { line, .. } if LONGEST < line.len()) {
            self.0 = ParserState::Malformed;
        }
    }
}

/// Merges adjacent pieces for the node, so that it receives pipelined requests together.
fn merge_adjacent(pieces: Vec<RequestPiece>) -> Vec<RequestPiece> {
    let mut out = Vec::with_capacity(1);
    let mut passthrough = BytesMut::new();
    let is_single = pieces.len() == 1;
    for piece in pieces {
        match piece {
            RequestPiece::Passthrough(bytes) if is_single => {
                return vec![RequestPiece::Passthrough(bytes)];
            }
            RequestPiece::Passthrough(bytes) => passthrough.extend_from_slice(&bytes),
            command @ RequestPiece::Command(_) => {
                out.extend(take_passthrough(&mut passthrough));
                out.push(command);
            }
        }
    }
    out.extend(take_passthrough(&mut passthrough));
    out
}

fn take_passthrough(passthrough: &mut BytesMut) -> Option<RequestPiece> {
    (!passthrough.is_empty()).then(|| RequestPiece::Passthrough(passthrough.split().freeze()))
}

/// The state that follows a header line such as `*3` or `$5`.
fn after_header(words: u64, line: &[u8]) -> ParserState {
    let text = line.strip_suffix(b"\r").and_then(|line| std::str::from_utf8(line).ok());
    let number = |mark: char| text?.strip_prefix(mark)?.parse::<u64>().ok();
    match (number('*'), number('$')) {
        (Some(0), None) if words == 0 => ParserState::Start(BytesMut::new()),
        (Some(count), None) if words == 0 => ParserState::Header { words: count, line: Vec::new() },
        (None, Some(len)) if words != 0 && len < 1 << 40 => {
            ParserState::Word { words: words - 1, bytes: len + 2 }
        }
        _ => ParserState::Malformed,
    }
}

/// Judges an incomplete header line: undecided while it is short and matches `expected` so far, and otherwise no match.
fn match_partial_line(line: &[u8], expected: &[u8]) -> Option<bool> {
    let common = line.len().min(expected.len());
    (line[..common] != expected[..common] || 8 <= line.len()).then_some(false)
}

/// Whether the first word of a request is `name`, which has under ten letters. `None` if more bytes are needed to tell.
fn begins_with(bytes: &[u8], name: &str) -> Option<bool> {
    let word = match bytes {
        [] => return None,
        [b'*', ..] => {
            let mut lines = bytes.splitn(3, |&byte| byte == b'\n');
            let count = lines.next().unwrap_or_default();
            let Some(len) = lines.next() else { return match_partial_line(count, b"*") };
            let words =
                std::str::from_utf8(&count[1..]).ok().and_then(|n| n.trim_end().parse().ok());
            if words.is_none_or(|words: u64| words == 0 || MAX_WORDS < words) {
                return Some(false);
            }
            let expected = [b'$', b'0' + name.len() as u8, b'\r'];
            let Some(word) = lines.next() else { return match_partial_line(len, &expected) };
            if len != expected {
                return Some(false);
            }
            word
        }
        line => line,
    };
    let start = &word[..word.len().min(name.len())];
    if !name.as_bytes()[..start.len()].eq_ignore_ascii_case(start) {
        return Some(false);
    }
    word.get(name.len()).map(u8::is_ascii_whitespace)
}

#[cfg(test)]
mod tests {
    use super::{RequestPiece, Splitter};
    use bytes::Bytes;

    /// Checks the split at several chunk sizes. `expected` has the bytes that are passed on, with `<words>` in place of
    /// each `SLOTLAB` command.
    fn check(input: &str, expected: &str) {
        for size in [1, 3, 7, input.len()] {
            let mut splitter = Splitter::default();
            let mut seen = String::new();
            for chunk in input.as_bytes().chunks(size) {
                for piece in splitter.split(Bytes::copy_from_slice(chunk)) {
                    match piece {
                        RequestPiece::Passthrough(bytes) => {
                            seen += &String::from_utf8_lossy(&bytes)
                        }
                        RequestPiece::Command(argv) => {
                            let words = argv.iter().map(|word| String::from_utf8_lossy(word));
                            seen += &format!("<{}>", words.collect::<Vec<_>>().join(" "));
                        }
                    }
                }
            }
            assert_eq!(seen, expected, "in pieces of {size}");
        }
    }

    #[test]
    fn an_order_is_taken_out_of_a_pipeline() {
        check(
            "*2\r\n$3\r\nGET\r\n$1\r\nx\r\n*3\r\n$7\r\nSlotLab\r\n$4\r\nkill\r\n$4\r\n7001\r\nPING\r\n",
            "*2\r\n$3\r\nGET\r\n$1\r\nx\r\n<SlotLab kill 7001>PING\r\n",
        );
        check("SET a slotlab\r\nslotlab heal\nPING\n", "SET a slotlab\r\n<slotlab heal>PING\n");
    }

    #[test]
    fn a_value_that_looks_like_an_order_is_none() {
        let input =
            "*2\r\n$4\r\nECHO\r\n$26\r\n*1\r\n$7\r\nslotlab\r\nslotlab x\n\r\nslotlabs\r\nPING\r\n";
        check(input, input);
    }

    #[test]
    fn garbage_goes_through_with_all_that_follows() {
        for input in [
            "*x\r\nslotlab heal\r\n",
            "GET /\r\nHost: a\r\nslotlab heal\r\n",
            "*65\r\n",
            "*1\r\nx",
            "*1\r\n$8",
            "*1\r\n$7\r\nslotx",
        ] {
            check(input, input);
        }
    }
}
