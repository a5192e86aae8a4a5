//! The command line, as a process of its own: `cargo test --test serve`, or `--test serve limits::` for one file.
//!
//! One program, because most of these wait for real clocks, and cargo runs programs one after the other.

mod addresses;
mod articles;
mod cases;
mod clients;
mod conf;
mod control;
mod diagnosis;
mod encodings;
mod example_article;
mod exported;
mod findings;
mod gaps;
mod grade;
mod hostile;
mod limits;
mod manual;
mod memory;
mod orders;
mod pasted_settings;
mod picture;
mod protocol;
mod redis_cli;
mod rehearsal;
mod released;
mod report;
mod setup;
mod sockets;
mod state;
mod support;
mod tracking;
#[path = "../../../tests/support/transcript.rs"]
#[allow(dead_code, reason = "other tests use the rest")]
mod transcript;
mod usage;
mod verdicts;
mod versions;
mod what_if;
mod what_if_clients;
