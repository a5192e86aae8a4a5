//! Tests of the open run: playback, narration, the console and the simulated application.

pub(crate) mod application;
pub(crate) mod branches;
pub(crate) mod console_after_failure;
pub(crate) mod docker;
mod durations;
pub(crate) mod explanations;
pub(crate) mod operations;
pub(crate) mod operator;
pub(crate) mod pacing;
pub(crate) mod password;
pub(crate) mod replay;
pub(crate) mod reproducible;
pub(crate) mod shell;
pub(crate) mod status;
pub(crate) mod story;
pub(crate) mod surprises;
mod terminal;
pub(crate) mod timeline;
pub(crate) mod traffic;
pub(crate) mod transcript;
pub(crate) mod versions;
