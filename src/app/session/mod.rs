//! The methods of [`Session`](super::Session): routing, and the operations that involve several features.

pub(crate) mod lessons;
pub mod start;
