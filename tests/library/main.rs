//! Tests of the documented library.

#[path = "../support/folder.rs"]
#[allow(dead_code, reason = "other tests use the rest")]
mod folder;
#[path = "../support/harness.rs"]
#[allow(dead_code, reason = "other tests use the rest")]
mod harness;
#[path = "../support/recordings.rs"]
#[allow(dead_code, reason = "other tests use the rest")]
mod recordings;

mod cluster;
mod documented_api;
