//! An incremental parser of client requests, with Redis's limits and protocol errors.
//!
//! Pass received bytes to [`RequestParser::feed`] and take commands from [`RequestParser::next`]. A request
//! is a RESP array of bulk strings or an inline command.
//!
//! In Redis: `processMultibulkBuffer`, `processInlineBuffer` (networking.c 7.0.15). As there, the
//! search for a line ending stops at a NUL byte, and the two bytes after a bulk string are not
//! checked.

use crate::primitives::{Argv, quote};
use bytes::Bytes;
use std::fmt;

/// The first words that mark a request as HTTP, probably sent by a web page. Redis closes such a connection, and discards
/// its pending replies.
pub const HTTP_WORDS: [&str; 2] = ["post", "host:"];

/// The maximum length of an inline request or a length line whose line ending has not arrived.
const MAX_LINE_BYTES: usize = 64 * 1024;
/// The maximum number of arguments in a request.
const MAX_WORDS: i64 = i32::MAX as i64;
/// The limits on a request from a client that has not authenticated.
const MAX_WORDS_BEFORE_LOGIN: i64 = 10;
const MAX_BULK_BEFORE_LOGIN: usize = 16_384;

/// The size limits that apply to a client's next request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Limits {
    /// Whether the client has yet to authenticate. If so, an array is limited to 10 elements of 16
    /// KiB each.
    pub must_log_in: bool,
    /// `proto-max-bulk-len` in bytes.
    pub max_bulk_len: u64,
}

impl Default for Limits {
    fn default() -> Limits {
        Limits { must_log_in: false, max_bulk_len: 512 << 20 }
    }
}

/// A protocol error, after which the server closes the connection.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ProtocolError {
    /// An inline command exceeds 64 KiB without a line ending.
    InlineTooBig,
    /// An inline command has unbalanced quotes.
    UnbalancedQuotes,
    /// An array's length line exceeds 64 KiB without a line ending.
    CountTooBig,
    /// An array's length is not an integer, or is too large.
    InvalidCount,
    /// An unauthenticated client sent an array of more than 10 elements.
    UnauthenticatedCount,
    /// A bulk string's length line exceeds 64 KiB without a line ending.
    BulkCountTooBig,
    /// An array element begins with this byte instead of `$`.
    NoDollar(u8),
    /// A bulk string's length is invalid or exceeds `proto-max-bulk-len`.
    InvalidBulk,
    /// An unauthenticated client sent a bulk string of more than 16 KiB.
    UnauthenticatedBulk,
}

impl ProtocolError {
    /// The text of the error reply. It can contain a byte of the input, so it need not be UTF-8.
    pub fn text(self) -> Bytes {
        let reason = match self {
            ProtocolError::InlineTooBig => "too big inline request",
            ProtocolError::UnbalancedQuotes => "unbalanced quotes in request",
            ProtocolError::CountTooBig => "too big mbulk count string",
            ProtocolError::InvalidCount => "invalid multibulk length",
            ProtocolError::UnauthenticatedCount => "unauthenticated multibulk length",
            ProtocolError::BulkCountTooBig => "too big bulk count string",
            ProtocolError::InvalidBulk => "invalid bulk length",
            ProtocolError::UnauthenticatedBulk => "unauthenticated bulk length",
            ProtocolError::NoDollar(byte) => {
                let byte = if matches!(byte, b'\r' | b'\n') { b' ' } else { byte };
                let text = [b"ERR Protocol error: expected '$', got '", &[byte][..], b"'"].concat();
                return text.into();
            }
        };
        format!("ERR Protocol error: {reason}").into()
    }
}

impl fmt::Display for ProtocolError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&String::from_utf8_lossy(&self.text()))
    }
}

/// The query buffer and parser state of one connection.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct RequestParser {
    buffer: Vec<u8>,
    /// The number of bytes in `buffer` that have been parsed.
    parsed_len: usize,
    /// An array request whose length has been parsed, but not all of its elements.
    partial: Option<PartialRequest>,
    /// Whether a protocol error occurred. All further input is then ignored.
    has_failed: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
struct PartialRequest {
    words: Vec<Bytes>,
    /// How many words it will have.
    count: usize,
    /// The length of the next word, if it was read.
    bulk: Option<usize>,
}

/// The result of a parsing step. `Ok(None)` means that more bytes are needed.
type ParseResult<T> = Result<Option<T>, ProtocolError>;

impl RequestParser {
    /// Appends received bytes. They are ignored after a protocol error.
    pub fn feed(&mut self, bytes: &[u8]) {
        if !self.has_failed {
            self.buffer.drain(..self.parsed_len);
            self.parsed_len = 0;
            self.buffer.extend_from_slice(bytes);
        }
    }

    /// Takes the next complete request, or returns `Ok(None)` if more bytes are needed.
    ///
    /// # Errors
    /// [`ProtocolError`] for a protocol error. The rest of the input is discarded.
    pub fn next(&mut self, limits: Limits) -> ParseResult<Argv> {
        let next = self.take(limits);
        if next.is_err() {
            *self = RequestParser { has_failed: true, ..RequestParser::default() };
        } else if self.parsed_len == self.buffer.len() {
            self.buffer.clear();
            self.parsed_len = 0;
        }
        next
    }

    fn take(&mut self, limits: Limits) -> ParseResult<Argv> {
        loop {
            let words = match (&self.partial, self.rest().first()) {
                (Some(_), _) => self.take_words(limits)?,
                (None, None) => None,
                (None, Some(b'*')) => self.take_count(limits)?,
                (None, Some(_)) => self.take_line()?,
            };
            match words {
                None => return Ok(None),
                // An empty line, an empty array, and an array's length alone are not requests, so keep parsing.
                Some(words) if words.is_empty() => {}
                Some(words) => return Ok(Some(Argv::new(words))),
            }
        }
    }

    /// An inline request: one line.
    fn take_line(&mut self) -> ParseResult<Vec<Bytes>> {
        let Some(end) = self.find(b'\n') else { return self.wait(ProtocolError::InlineTooBig) };
        let line = &self.rest()[..end];
        let words = quote::split(line.strip_suffix(b"\r").unwrap_or(line));
        self.parsed_len += end + 1;
        let words = words.ok_or(ProtocolError::UnbalancedQuotes)?;
        Ok(Some(words.into_iter().map(Bytes::from).collect()))
    }

    /// Parses an array's length line, such as `*3`. Returns no words yet.
    fn take_count(&mut self, limits: Limits) -> ParseResult<Vec<Bytes>> {
        let Some(end) = self.find_end_of_count() else {
            return self.wait(ProtocolError::CountTooBig);
        };
        let count = int(&self.rest()[1..end]).filter(|count| *count <= MAX_WORDS);
        let count = count.ok_or(ProtocolError::InvalidCount)?;
        if limits.must_log_in && MAX_WORDS_BEFORE_LOGIN < count {
            return Err(ProtocolError::UnauthenticatedCount);
        }
        self.parsed_len += end + 2;
        if let Ok(count @ 1..) = usize::try_from(count) {
            self.partial = Some(PartialRequest {
                words: Vec::with_capacity(count.min(1024)),
                count,
                bulk: None,
            });
        }
        Ok(Some(Vec::new()))
    }

    /// Parses the bulk strings that have arrived. Returns the words once the array is complete.
    fn take_words(&mut self, limits: Limits) -> ParseResult<Vec<Bytes>> {
        while let Some(PartialRequest { words, count, bulk }) = &self.partial
            && words.len() < *count
        {
            let len = match *bulk {
                Some(len) => len,
                None => match self.take_bulk_len(limits)? {
                    Some(len) => len,
                    None => return Ok(None),
                },
            };
            let Some(word) = self.rest().get(..len + 2) else {
                if let Some(partial) = &mut self.partial {
                    partial.bulk = Some(len);
                }
                return Ok(None);
            };
            let word = Bytes::copy_from_slice(&word[..len]);
            self.parsed_len += len + 2;
            if let Some(partial) = &mut self.partial {
                partial.words.push(word);
                partial.bulk = None;
            }
        }
        Ok(self.partial.take().map(|partial| partial.words))
    }

    /// Parses a bulk string's length line, such as `$5`.
    fn take_bulk_len(&mut self, limits: Limits) -> ParseResult<usize> {
        let Some(end) = self.find_end_of_count() else {
            return self.wait(ProtocolError::BulkCountTooBig);
        };
        let first = self.rest()[0];
        if first != b'$' {
            return Err(ProtocolError::NoDollar(first));
        }
        let len = int(&self.rest()[1..end]).and_then(|len| usize::try_from(len).ok());
        let len = len.filter(|len| *len as u64 <= limits.max_bulk_len);
        let len = len.ok_or(ProtocolError::InvalidBulk)?;
        if limits.must_log_in && MAX_BULK_BEFORE_LOGIN < len {
            return Err(ProtocolError::UnauthenticatedBulk);
        }
        self.parsed_len += end + 2;
        Ok(Some(len))
    }

    /// Waits for the rest of a line, or fails with `too_big` if the line is already too long.
    fn wait<T>(&self, too_big: ProtocolError) -> ParseResult<T> {
        if MAX_LINE_BYTES < self.rest().len() { Err(too_big) } else { Ok(None) }
    }

    /// The position of `byte` in the unparsed input, unless a NUL byte comes first.
    fn find(&self, byte: u8) -> Option<usize> {
        let end = self.rest().iter().position(|&b| b == byte || b == 0)?;
        (self.rest()[end] == byte).then_some(end)
    }

    /// The position of the carriage return that ends a length line. The byte after it, whatever it is, must have
    /// arrived too.
    fn find_end_of_count(&self) -> Option<usize> {
        self.find(b'\r').filter(|end| end + 1 < self.rest().len())
    }

    /// The received bytes that have not been parsed yet.
    pub fn rest(&self) -> &[u8] {
        &self.buffer[self.parsed_len..]
    }
}

/// A number as Redis writes it: no sign but a minus, no zeros in front. In Redis: `string2ll`.
fn int(text: &[u8]) -> Option<i64> {
    let text = std::str::from_utf8(text).ok()?;
    text.parse().ok().filter(|number: &i64| number.to_string() == text)
}

#[cfg(test)]
mod tests {
    use super::{Limits, ProtocolError, RequestParser};

    /// All requests in `pieces`, words joined by a bar; an error at the end is shown.
    fn check(pieces: &[&[u8]], expected: &[&str]) {
        let mut requests = RequestParser::default();
        let mut seen = Vec::new();
        for piece in pieces {
            requests.feed(piece);
            loop {
                match requests.next(Limits::default()) {
                    Ok(None) => break,
                    Ok(Some(argv)) => {
                        let words = argv.iter().map(|word| String::from_utf8_lossy(word));
                        seen.push(words.collect::<Vec<_>>().join("|"));
                    }
                    Err(malformed) => {
                        seen.push(malformed.to_string());
                        break;
                    }
                }
            }
        }
        assert_eq!(seen, expected);
    }

    #[test]
    fn arrays_and_lines_mix() {
        check(
            &[b"*2\r\n$3\r\nGET\r\n$1\r\nx\r\nPING\r\n\r\n*0\r\nSET a 'b c'\n"],
            &["GET|x", "PING", "SET|a|b c"],
        );
    }

    #[test]
    fn a_request_may_come_byte_by_byte() {
        let bytes = b"*2\r\n$4\r\nECHO\r\n$5\r\na\r\nb\0\r\nPING\r\n";
        let pieces: Vec<&[u8]> = bytes.chunks(1).collect();
        check(&pieces, &["ECHO|a\r\nb\0", "PING"]);
    }

    #[test]
    fn after_garbage_nothing_is_read() {
        check(
            &[b"PING\r\n*1\r\nx\r\nPING\r\n", b"PING\r\n"],
            &["PING", "ERR Protocol error: expected '$', got 'x'"],
        );
    }

    #[test]
    fn a_count_before_the_login_is_small() {
        let mut requests = RequestParser::default();
        requests.feed(b"*11\r\n");
        assert_eq!(
            requests.next(Limits { must_log_in: true, ..Limits::default() }),
            Err(ProtocolError::UnauthenticatedCount)
        );
    }
}
