//! Helpers shared by several test targets, such as clusters to run `redis-cli` against and the comparison of
//! transcripts.

#![allow(dead_code, reason = "each test uses a part of it")]

pub(crate) mod drive;
pub(crate) mod engine;
pub(crate) mod export;
pub(crate) mod folder;
pub(crate) mod harness;
pub(crate) mod info;
pub(crate) mod needs;
pub(crate) mod ordered;
pub(crate) mod parallel;
pub(crate) mod ports;
pub(crate) mod programs;
pub(crate) mod recordings;
pub(crate) mod scripted;
pub(crate) mod seeds;
pub(crate) mod transcript;
