//! A simulation of `redis-cli` 7.0.15, as a terminal program that performs no I/O itself.
//!
//! [`io`] defines the interface to its driver: the program makes requests, and the simulated world answers them. The
//! `--cluster` commands are in [`crate::manager`].

pub mod args;
mod bulk;
pub mod connection;
pub mod format;
pub mod help;
pub mod io;
mod key_stats;
mod known_error;
mod note;
pub mod pins;
pub mod replay_log;
mod requests;
pub mod send;
pub mod session;
pub mod state;

pub use io::{
    CliAnswer, CliEnv, CliStep, LinkId, Output, OutputPart, OutputStream, Request, StepOutcome,
};
pub use known_error::{CONNECTION_REFUSED, KnownError};
pub use note::Note;
pub use session::CliSession;
