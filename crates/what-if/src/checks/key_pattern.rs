//! Parses a pattern of keys in a check or a lesson, such as `user:1..100`.

use super::error::LessonError;
use slotlab_client_tools::key_set::{
    KeySet, KeySetErrorKind, MAX_BULK_BYTES, MAX_BULK_KEYS, MAX_KEY_BYTES, MAX_LESSON_KEYS,
};

/// The keys of a pattern on this line of a file.
pub fn key_set(line: usize, text: &str) -> Result<KeySet, LessonError> {
    let (id, limit) = match KeySet::parse(text) {
        Ok(keys) if keys.count() <= MAX_LESSON_KEYS => return Ok(keys),
        Err(error) if error.kind != KeySetErrorKind::TooManyKeys => key_set_message(error.kind),
        _ => ("key-set-too-many", MAX_LESSON_KEYS as usize),
    };
    Err(LessonError::new(line, id).with("limit", limit))
}

/// The id of an error's message, and the limit that it names.
pub fn key_set_message(kind: KeySetErrorKind) -> (&'static str, usize) {
    match kind {
        KeySetErrorKind::Empty => ("key-set-empty", 0),
        KeySetErrorKind::UnbalancedQuote => ("key-set-quote", 0),
        KeySetErrorKind::IncompleteRange => ("key-set-incomplete", 0),
        KeySetErrorKind::ReversedRange => ("key-set-reversed", 0),
        KeySetErrorKind::SeveralRanges => ("key-set-several-ranges", 0),
        KeySetErrorKind::NumberTooLarge => ("key-set-large-number", 0),
        KeySetErrorKind::NameTooLong => ("key-set-long-name", MAX_KEY_BYTES),
        KeySetErrorKind::TooManyKeys => ("key-set-too-many", MAX_BULK_KEYS as usize),
        KeySetErrorKind::TooManyBytes => ("key-set-too-large", MAX_BULK_BYTES as usize / 1_000_000),
    }
}
