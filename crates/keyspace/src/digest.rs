//! Computes `DEBUG DIGEST`, which is equal on two nodes that have the same keys and values, with an expiry on the same
//! keys.
//!
//! The parts of ordered data (a list, the fields of a stream entry) are hashed in sequence, so that their order counts.
//! The parts of unordered data are combined by XOR. The result matches Redis bit for bit: `computeDatasetDigest`,
//! `xorObjectDigest` (debug.c).

use super::number::format_float;
use super::{KeyEntry, Keyspace, StreamId, Value};
use bytes::Bytes;
use sha1::{Digest as _, Sha1};
use std::fmt;

/// A SHA-1-based digest of a dataset or value. Displays as hexadecimal.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Digest([u8; 20]);

impl Digest {
    /// XORs in the hash of `part`, so the order of parts does not matter.
    fn add(&mut self, part: &[u8]) {
        let sum = Sha1::digest(part);
        self.0.iter_mut().zip(sum).for_each(|(byte, other)| *byte ^= other);
    }
    /// XORs in the hash of `part` and rehashes, so the order of parts matters.
    fn mix(&mut self, part: &[u8]) {
        self.add(part);
        self.0 = Sha1::digest(self.0).into();
    }
    /// Adds a pair, such as a field and its value. The order of pairs does not matter.
    fn add_pair(&mut self, first: &[u8], second: &[u8]) {
        let mut pair = Digest::default();
        pair.mix(first);
        pair.mix(second);
        self.add(&pair.0);
    }
    /// Mixes a value in.
    fn mix_value(mut self, entry: &KeyEntry) -> Digest {
        let digest = &mut self;
        digest.mix(&type_number(&entry.value).to_be_bytes());
        match &entry.value {
            Value::Text(text) => digest.mix(&text.bytes),
            Value::List(list) => list.iter().for_each(|item| digest.mix(item)),
            Value::Set(set) => set.iter().for_each(|member| digest.add(member)),
            Value::Hash(hash) => {
                hash.fields.iter().for_each(|(field, value)| digest.add_pair(field, value));
            }
            Value::Zset(zset) => zset.iter().for_each(|(score, member)| {
                digest.add_pair(member, format_float(score.get()).as_bytes());
            }),
            Value::Stream(stream) => {
                for entry in stream.range(StreamId::MIN, StreamId::MAX) {
                    digest.mix(format!("{}.{}", entry.id.ms, entry.id.seq).as_bytes());
                    entry.words.iter().for_each(|word| digest.mix(word));
                }
            }
        }
        if entry.expires.is_some() {
            digest.add(b"!!expire!!");
        }
        self
    }
}

impl fmt::Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|byte| write!(f, "{byte:02x}"))
    }
}

/// The number that Redis has for a type: `OBJ_STRING` and its siblings.
fn type_number(value: &Value) -> u32 {
    match value {
        Value::Text(_) => 0,
        Value::List(_) => 1,
        Value::Set(_) => 2,
        Value::Zset(_) => 3,
        Value::Hash(_) => 4,
        Value::Stream(_) => 6,
    }
}

impl Keyspace {
    /// The digest of the dataset (`DEBUG DIGEST`); all zeros if it is empty.
    pub fn digest(&self) -> Digest {
        const DATABASE: u32 = 0;
        let mut digest = Digest::default();
        if !self.is_empty() {
            digest.mix(&DATABASE.to_be_bytes());
        }
        for (key, entry) in self.by_age() {
            let mut key_digest = Digest::default();
            key_digest.mix(key);
            digest.add(&key_digest.mix_value(entry).0);
        }
        digest
    }
    /// The digest of a key's value (`DEBUG DIGEST-VALUE`); all zeros if the key is missing.
    pub fn digest_of(&self, key: &Bytes) -> Digest {
        self.get(key).map_or(Digest::default(), |entry| Digest::default().mix_value(entry))
    }
}
