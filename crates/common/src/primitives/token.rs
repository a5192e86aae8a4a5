//! Serde support for `&'static str` fields, such as classes and ids, that one of Slotlab's programs sends to another.
//!
//! `#[serde(with = "token")]` interns such a string when it is deserialized: each distinct one is allocated once and
//! never freed. The memory is bounded only because tokens are string literals, so never use it for text from outside.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::sync::{Mutex, PoisonError};

/// A string literal. With this alias, serde does not try to borrow it from the input.
pub type Token = &'static str;

/// A value that may hold tokens.
pub trait Tokens {
    /// The type to deserialize first, with a `String` in place of each token.
    type Read: DeserializeOwned;
    /// Converts the deserialized value, interning its tokens.
    fn of(read: Self::Read) -> Self;
}

/// Serializes a value unchanged.
pub fn serialize<T: Serialize, S: Serializer>(value: &T, to: S) -> Result<S::Ok, S::Error> {
    value.serialize(to)
}

/// Deserializes a value, interning its tokens.
pub fn deserialize<'de, T: Tokens, D: Deserializer<'de>>(from: D) -> Result<T, D::Error> {
    T::Read::deserialize(from).map(T::of)
}

impl Tokens for Token {
    type Read = String;
    fn of(read: String) -> Token {
        static SORTED: Mutex<Vec<Token>> = Mutex::new(Vec::new());
        let mut interned = SORTED.lock().unwrap_or_else(PoisonError::into_inner);
        let index = interned.partition_point(|token| **token < *read);
        if interned.get(index).is_none_or(|token| *token != read) {
            interned.insert(index, read.leak());
        }
        interned[index]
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
    fn a_repeated_token_takes_no_more_memory() {
        let [first, other, again] = ["sh-b", "sh-a", "sh-b"].map(|word| Token::of(word.into()));
        assert_eq!((first, other), ("sh-b", "sh-a"));
        assert!(std::ptr::eq(first, again));
    }
}
