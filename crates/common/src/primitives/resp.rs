//! Server replies and their encoding in RESP, the Redis protocol.
//!
//! One [`Reply`] serves both RESP2 and RESP3; [`Reply::encode`] applies the differences. In Redis:
//! `addReplyMapLen` and related functions.

use bytes::Bytes;

/// A server's reply to a command, or a push message.
#[derive(Clone, PartialEq, Debug)]
pub enum Reply {
    /// A simple string, such as `OK`, without the leading `+`.
    Simple(Bytes),
    /// An error, such as `ERR syntax error`, without the leading `-`.
    Error(Bytes),
    /// An integer.
    Int(i64),
    /// A bulk string.
    Bulk(Bytes),
    /// A verbatim string of format `txt`, as `INFO` returns: a bulk string in RESP2.
    Verbatim(Bytes),
    /// A null bulk string: `$-1` in RESP2, `_` in RESP3.
    Nil,
    /// A null array, as `EXEC` returns after a watched key changed: `*-1` in RESP2, `_` in RESP3.
    NilArray,
    /// An array.
    Array(Vec<Reply>),
    /// A map: a flat array of keys and values in RESP2.
    Map(Vec<(Reply, Reply)>),
    /// A reply whose structure depends on the protocol: the RESP2 form, then the RESP3 form.
    ByProtocol(Box<[Reply; 2]>),
    /// A reply that is always encoded in the given protocol, because `HELLO` can switch protocols
    /// within a transaction.
    WithProtocol(Protocol, Box<Reply>),
    /// A set: an array in RESP2.
    Set(Vec<Reply>),
    /// A floating-point number as text: a bulk string in RESP2.
    Double(Bytes),
    /// An out-of-band message (pub/sub): an array in RESP2.
    Push(Vec<Reply>),
}

/// One piece of an encoded reply that Redis appends to a client's buffer at once, with its size in bytes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RespChunk {
    /// A one-line reply, a length header or a final line ending.
    Small(usize),
    /// The contents of a bulk string.
    BulkBody(usize),
}

/// The protocol version of a connection (HELLO 2, HELLO 3).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Protocol {
    /// The default.
    #[default]
    Resp2,
    /// After `HELLO 3`.
    Resp3,
}

impl Reply {
    /// `+OK`
    pub const OK: Reply = Reply::Simple(Bytes::from_static(b"OK"));

    /// An error with this text (no leading minus sign).
    pub fn error(text: impl Into<String>) -> Reply {
        Reply::Error(Bytes::from(text.into()))
    }
    /// A bulk string.
    pub fn bulk(text: impl Into<Bytes>) -> Reply {
        Reply::Bulk(text.into())
    }
    /// The error's text; `None` for any other reply, or if the text is not UTF-8.
    pub fn as_error(&self) -> Option<&str> {
        match self {
            Reply::Error(text) => std::str::from_utf8(text).ok(),
            _ => None,
        }
    }
    /// A list of pairs: a flat array in RESP2, an array of two-element arrays in RESP3.
    pub fn pairs(pairs: impl IntoIterator<Item = (Reply, Reply)>) -> Reply {
        let pairs: Vec<(Reply, Reply)> = pairs.into_iter().collect();
        let flat = pairs.iter().cloned().flat_map(|(one, other)| [one, other]).collect();
        let nested = pairs.into_iter().map(|(one, other)| Reply::Array(vec![one, other]));
        Reply::ByProtocol(Box::new([Reply::Array(flat), Reply::Array(nested.collect())]))
    }
    /// Encodes the reply as it is sent to a client.
    pub fn encode(&self, protocol: Protocol) -> Vec<u8> {
        let mut out = Vec::new();
        self.encode_into(protocol, &mut out);
        out
    }
    /// The length in bytes of the encoded reply.
    pub fn encoded_len(&self, protocol: Protocol) -> u64 {
        let mut len = 0;
        self.pieces(protocol, &mut |piece| match piece {
            RespChunk::Small(bytes) | RespChunk::BulkBody(bytes) => len += bytes as u64,
        });
        len
    }
    /// The pieces in which Redis writes it to a client's buffer.
    pub fn pieces(&self, protocol: Protocol, each: &mut impl FnMut(RespChunk)) {
        let resp3 = protocol == Protocol::Resp3;
        let mut line = |text: usize| each(RespChunk::Small(1 + text + 2));
        match self {
            Reply::Simple(text) | Reply::Error(text) => line(text.len()),
            Reply::Int(n) => line(int_len(*n)),
            Reply::Nil | Reply::NilArray => line(if resp3 { 0 } else { 2 }),
            Reply::Double(text) if resp3 => line(text.len()),
            Reply::Bulk(bytes) | Reply::Double(bytes) => bulk_pieces(bytes.len(), each),
            Reply::Verbatim(bytes) => {
                bulk_pieces(bytes.len() + if resp3 { "txt:".len() } else { 0 }, each);
            }
            Reply::ByProtocol(forms) => forms[usize::from(resp3)].pieces(protocol, each),
            Reply::WithProtocol(protocol, reply) => reply.pieces(*protocol, each),
            Reply::Array(items) | Reply::Set(items) | Reply::Push(items) => {
                line(int_len(items.len() as i64));
                items.iter().for_each(|item| item.pieces(protocol, each));
            }
            Reply::Map(pairs) => {
                line(int_len(if resp3 { pairs.len() } else { pairs.len() * 2 } as i64));
                for (key, value) in pairs {
                    key.pieces(protocol, each);
                    value.pieces(protocol, each);
                }
            }
        }
    }
    /// Appends the encoded reply to `out`.
    pub fn encode_into(&self, protocol: Protocol, out: &mut Vec<u8>) {
        let resp3 = protocol == Protocol::Resp3;
        match self {
            Reply::Simple(text) => line(out, b'+', text),
            Reply::Error(text) => line(out, b'-', text),
            Reply::Int(n) => line(out, b':', n.to_string().as_bytes()),
            Reply::Bulk(bytes) => bulk(out, b'$', &[bytes]),
            Reply::Verbatim(bytes) if resp3 => bulk(out, b'=', &[b"txt:", bytes]),
            Reply::Verbatim(bytes) => bulk(out, b'$', &[bytes]),
            Reply::Nil | Reply::NilArray if resp3 => line(out, b'_', b""),
            Reply::Nil => line(out, b'$', b"-1"),
            Reply::NilArray => line(out, b'*', b"-1"),
            Reply::Array(items) => aggregate(out, b'*', items, protocol),
            Reply::Set(items) => aggregate(out, if resp3 { b'~' } else { b'*' }, items, protocol),
            Reply::Push(items) => aggregate(out, if resp3 { b'>' } else { b'*' }, items, protocol),
            Reply::Double(text) if resp3 => line(out, b',', text),
            Reply::Double(text) => bulk(out, b'$', &[text]),
            Reply::ByProtocol(forms) => forms[usize::from(resp3)].encode_into(protocol, out),
            Reply::WithProtocol(protocol, reply) => reply.encode_into(*protocol, out),
            Reply::Map(pairs) => {
                let (type_byte, len) =
                    if resp3 { (b'%', pairs.len()) } else { (b'*', pairs.len() * 2) };
                line(out, type_byte, len.to_string().as_bytes());
                for (key, value) in pairs {
                    key.encode_into(protocol, out);
                    value.encode_into(protocol, out);
                }
            }
        }
    }
}

fn int_len(n: i64) -> usize {
    let digits = n.unsigned_abs().checked_ilog10().map_or(1, |log| log as usize + 1);
    digits + usize::from(n < 0)
}

fn bulk_pieces(len: usize, each: &mut impl FnMut(RespChunk)) {
    each(RespChunk::Small(1 + int_len(len as i64) + 2));
    each(RespChunk::BulkBody(len));
    each(RespChunk::Small(2));
}

fn line(out: &mut Vec<u8>, type_byte: u8, text: &[u8]) {
    out.push(type_byte);
    out.extend_from_slice(text);
    out.extend_from_slice(b"\r\n");
}

fn bulk(out: &mut Vec<u8>, type_byte: u8, parts: &[&[u8]]) {
    let len: usize = parts.iter().map(|p| p.len()).sum();
    line(out, type_byte, len.to_string().as_bytes());
    for part in parts {
        out.extend_from_slice(part);
    }
    out.extend_from_slice(b"\r\n");
}

fn aggregate(out: &mut Vec<u8>, type_byte: u8, items: &[Reply], protocol: Protocol) {
    line(out, type_byte, items.len().to_string().as_bytes());
    for item in items {
        item.encode_into(protocol, out);
    }
}

#[cfg(test)]
mod tests {
    use super::{Protocol, Reply};

    #[test]
    fn a_length_is_that_of_the_bytes() {
        let all = || vec![Reply::OK, Reply::Int(-10), Reply::Int(0), Reply::bulk("ab"), Reply::Nil];
        let pair = (Reply::Verbatim("x".into()), Reply::Double("1.5".into()));
        let more = [Reply::NilArray, Reply::Map(vec![pair.clone()]), Reply::pairs([pair])];
        let reply = Reply::Push(vec![Reply::Array(all()), Reply::Set(more.into())]);
        for protocol in [Protocol::Resp2, Protocol::Resp3] {
            assert_eq!(reply.encoded_len(protocol), reply.encode(protocol).len() as u64);
        }
    }
}
