//! The modules of `tests/support/` that need only the engine.

#![allow(dead_code, reason = "other tests use the rest")]

#[path = "../../../../tests/support/drive.rs"]
pub(crate) mod drive;
#[path = "../../../../tests/support/engine.rs"]
pub(crate) mod engine;
#[path = "../../../../tests/support/folder.rs"]
pub(crate) mod folder;
#[path = "../../../../tests/support/harness.rs"]
pub(crate) mod harness;
#[path = "../../../../tests/support/info.rs"]
pub(crate) mod info;
#[path = "../../../../tests/support/ordered.rs"]
pub(crate) mod ordered;
#[path = "../../../../tests/support/parallel.rs"]
pub(crate) mod parallel;
#[path = "../../../../tests/support/recordings.rs"]
pub(crate) mod recordings;
#[path = "../../../../tests/support/scripted.rs"]
pub(crate) mod scripted;
#[path = "../../../../tests/support/transcript.rs"]
pub(crate) mod transcript;
