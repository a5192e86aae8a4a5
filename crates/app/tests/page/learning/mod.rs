//! Tests of the course and the challenges.

pub(crate) mod challenge_format;
pub(crate) mod challenge_list;
pub(crate) mod challenges;
pub(crate) mod course;
mod incidents;
