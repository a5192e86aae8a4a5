//! View data for lessons, exercises, tours and the glossary.

pub(crate) mod assignment;
pub mod attempt_warnings;
pub(crate) mod course;
pub mod drill;
pub mod first_steps;
pub mod glossary;
pub mod hand_in;
pub(crate) mod incident;
pub mod lesson_panel;
pub(crate) mod slides;
pub(crate) mod steps;
