//! The integration tests of the command line, which run `slotlab` as a child process: `cargo test --test serve`, or
//! `--test serve limits::` for one file.
//!
//! They form one test binary, because most of them wait on real clocks and cargo runs test binaries one after the
//! other.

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
mod inputs;
mod limits;
mod manual;
mod memory;
mod orders;
mod output;
mod pasted_settings;
mod picture;
#[path = "../../../tests/support/planted.rs"]
mod planted;
mod protocol;
mod redis_cli;
mod rehearsal;
mod report;
mod secrets;
mod setup;
mod sockets;
mod startup;
mod state;
mod stored;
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
