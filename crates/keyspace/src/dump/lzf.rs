//! LZF compression that produces the same bytes as Redis: greedy matching through a hash table of three-byte sequences.
//!
//! A control byte `n` below 32 is followed by `n + 1` literals. Any other starts a back reference: its top three bits
//! are the length (7 means that another length byte follows), and its other bits and the next byte are the distance.
//! In Redis: lzf_c.c, lzf_d.c (with `VERY_FAST`). No maintained crate writes the same bytes.

/// Entries of the hash table.
const TABLE_SIZE: usize = 1 << 16;
/// How far back a reference reaches, in bytes.
const MAX_OFFSET: usize = 1 << 13;
/// The longest reference, in bytes.
const MAX_MATCH_LEN: usize = (1 << 8) + (1 << 3);
/// The longest run of literals, in bytes.
const MAX_LITERALS: usize = 1 << 5;

/// Compresses `input`. `None` if the result would exceed `limit` bytes.
pub(super) fn compress(input: &[u8], limit: usize) -> Option<Vec<u8>> {
    if input.len() < 4 {
        return None;
    }
    let mut table = vec![0usize; TABLE_SIZE];
    let mut out = Output { bytes: vec![0], literals: 0 };
    let mut at = 0;
    while at + 2 < input.len() {
        let slot = hash(input, at);
        let previous = std::mem::replace(&mut table[slot], at + 1);
        let found = previous.checked_sub(1).filter(|&from| at - from - 1 < MAX_OFFSET && from > 0);
        let found = found.filter(|&from| input[from..from + 3] == input[at..at + 3]);
        let Some(from) = found else {
            if limit <= out.bytes.len() {
                return None;
            }
            out.literal(input[at]);
            at += 1;
            continue;
        };
        let empty_run_bytes = usize::from(out.literals == 0);
        if limit + empty_run_bytes <= out.bytes.len() + 4 {
            return None;
        }
        let len = match_len(input, from, at);
        out.reference(len, at - from - 1);
        at += len;
        if input.len() <= at + 2 {
            break;
        }
        // Only the last two positions of a match are added to the hash table.
        for position in [at - 2, at - 1] {
            table[hash(input, position)] = position + 1;
        }
    }
    if limit < out.bytes.len() + 3 {
        return None;
    }
    input[at..].iter().for_each(|&byte| out.literal(byte));
    Some(out.finish())
}

/// Decompresses `input`. `None` if it is malformed or the result is not `len` bytes long.
pub(super) fn decompress(mut input: &[u8], len: usize) -> Option<Vec<u8>> {
    let mut out = Vec::with_capacity(len.min(1 << 20));
    while let Some((&first, rest)) = input.split_first() {
        input = rest;
        let first = usize::from(first);
        if first < MAX_LITERALS {
            let (literals, rest) = input.split_at_checked(first + 1)?;
            out.extend_from_slice(literals);
            input = rest;
            continue;
        }
        let mut count = first >> 5;
        if count == 7 {
            count += usize::from(*input.split_off_first()?);
        }
        let distance = (first & 0x1F) << 8 | usize::from(*input.split_off_first()?);
        let from = out.len().checked_sub(distance + 1)?;
        for n in 0..count + 2 {
            out.push(out[from + n]);
        }
        if len < out.len() {
            return None;
        }
    }
    (out.len() == len).then_some(out)
}

/// The length of the match between positions `from` and `at`, whose first three bytes are known to be equal.
fn match_len(input: &[u8], from: usize, at: usize) -> usize {
    // The last two bytes are never a part of a match.
    let max_len = MAX_MATCH_LEN.min((input.len() - at).saturating_sub(2)).max(3);
    (3..max_len).take_while(|&n| input[from + n] == input[at + n]).last().map_or(3, |n| n + 1)
}

fn hash(input: &[u8], at: usize) -> usize {
    let three_bytes = u32::from_be_bytes([0, input[at], input[at + 1], input[at + 2]]);
    ((three_bytes >> 8).wrapping_sub(three_bytes.wrapping_mul(5)) as usize) & (TABLE_SIZE - 1)
}

/// The compressed output so far, and the number of literals in its open run.
struct Output {
    /// The open run starts with a placeholder for its length, which is filled in when the run ends.
    bytes: Vec<u8>,
    literals: usize,
}

impl Output {
    fn literal(&mut self, byte: u8) {
        self.bytes.push(byte);
        self.literals += 1;
        if self.literals == MAX_LITERALS {
            self.end_run();
        }
    }
    fn end_run(&mut self) {
        let head = self.bytes.len() - self.literals - 1;
        match self.literals {
            0 => self.bytes.truncate(head),
            n => self.bytes[head] = (n - 1) as u8,
        }
        self.literals = 0;
        self.bytes.push(0);
    }
    fn reference(&mut self, len: usize, distance: usize) {
        self.end_run();
        self.bytes.pop();
        let len = len - 2;
        let high = (distance >> 8) as u8;
        match len {
            0..7 => self.bytes.push((len << 5) as u8 | high),
            _ => self.bytes.extend_from_slice(&[7 << 5 | high, (len - 7) as u8]),
        }
        self.bytes.push(distance as u8);
        self.bytes.push(0);
    }
    fn finish(mut self) -> Vec<u8> {
        self.end_run();
        self.bytes.pop();
        self.bytes
    }
}
