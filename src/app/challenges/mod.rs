//! The state of the list of challenges.

pub(crate) mod view;

#[derive(Debug, Default)]
pub(crate) struct Challenges {}
