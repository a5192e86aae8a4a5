//! challenge_format
