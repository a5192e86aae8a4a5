//! A word of the program's own, such as a class or an id, on its way to another program.
//!
//! `#[serde(with = "token")]` reads it back: each different word is allocated once and lives for ever. That is
//! bounded because only literals are tokens; never use it for a text that comes from outside.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::sync::{Mutex, PoisonError};

/// A literal. Under this name serde does not try to borrow it from what it reads.
pub type Token = &'static str;

/// A value that may hold tokens.
pub trait Tokens {
    /// The same with a `String` for each.
    type Read: DeserializeOwned;
    /// The value that was written.
    fn of(read: Self::Read) -> Self;
}

/// Writes a value as it is.
pub fn serialize<T: Serialize, S: Serializer>(value: &T, to: S) -> Result<S::Ok, S::Error> {
    value.serialize(to)
}

/// Reads a value with tokens in it.
pub fn deserialize<'de, T: Tokens, D: Deserializer<'de>>(from: D) -> Result<T, D::Error> {
    T::Read::deserialize(from).map(T::of)
}

impl Tokens for Token {
    type Read = String;
    fn of(read: String) -> Token {
        static SORTED: Mutex<Vec<Token>> = Mutex::new(Vec::new());
        let mut known = SORTED.lock().unwrap_or_else(PoisonError::into_inner);
        let place = known.partition_point(|token| **token < *read);
        if known.get(place).is_none_or(|token| *token != read) {
            known.insert(place, read.leak());
        }
        known[place]
    }
}

impl Tokens for String {
    type Read = String;
    fn of(read: String) -> String {
        read
    }
}

impl Tokens for usize {
    type Read = usize;
    fn of(read: usize) -> usize {
        read
    }
}

impl<T: Tokens> Tokens for Option<T> {
    type Read = Option<T::Read>;
    fn of(read: Self::Read) -> Self {
        read.map(T::of)
    }
}

impl<T: Tokens> Tokens for Vec<T> {
    type Read = Vec<T::Read>;
    fn of(read: Self::Read) -> Self {
        read.into_iter().map(T::of).collect()
    }
}

impl<A: Tokens, B: Tokens> Tokens for (A, B) {
    type Read = (A::Read, B::Read);
    fn of((a, b): Self::Read) -> Self {
        (A::of(a), B::of(b))
    }
}

#[cfg(test)]
mod tests {
    use super::{Token, Tokens};

    #[test]
    fn a_word_that_comes_again_takes_no_more_memory() {
        let [first, other, again] = ["sh-b", "sh-a", "sh-b"].map(|word| Token::of(word.into()));
        assert_eq!((first, other), ("sh-b", "sh-a"));
        assert!(std::ptr::eq(first, again));
    }
}
