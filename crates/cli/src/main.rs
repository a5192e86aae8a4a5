//! The `slotlab` command-line program: parses the arguments and runs a subcommand.
//!
//! Like the web page, it is a front end to the library. It adds sockets, threads and the wall clock, which the library
//! does not have. `slotlab serve` uses two threads: [`world`] owns the simulation and handles one message at a time,
//! and the sockets ([`sockets`]) run on tokio and only carry bytes.
//!
//! All input reaches the simulation as an `Action` at a simulated time, and is recorded.

// `eprintln!` panics when the reader has closed the pipe.
#![warn(clippy::print_stderr)]

mod addresses;
mod args;
mod boot;
mod clock;
mod conf;
mod flags;
mod grade;
mod host;
mod notes;
mod output;
mod picture;
mod programs;
mod progress;
mod project;
mod publish;
mod record;
mod serve;
mod setup;
mod signals;
mod sockets;
mod source;
mod split;
mod state;
mod terminal;
mod test;
mod text_file;
mod what_if;
mod world;

use args::{ArgsError, Subcommand};
use slotlab_common::i18n::Lang;
use std::process::ExitCode;

fn main() -> ExitCode {
    let words: Vec<_> = std::env::args_os().skip(1).collect();
    match args::read(&words).and_then(|command| run(command).map_err(ArgsError::Other)) {
        Ok(code) => return code,
        Err(ArgsError::Other(message)) => terminal::log_line(format_args!("slotlab: {message}")),
        Err(ArgsError::Usage(error)) => {
            // The reader may have closed the pipe.
            _ = error.print();
            if !error.use_stderr() {
                return ExitCode::SUCCESS;
            }
        }
    }
    ExitCode::from(args::error_code(&words))
}

fn run(command: Subcommand) -> Result<ExitCode, String> {
    match command {
        Subcommand::Help(name) => args::print_help(name).or(Ok(())),
        Subcommand::Completions(shell) => print(&args::completions(shell)),
        Subcommand::Version => {
            print(concat!("slotlab ", env!("CARGO_PKG_VERSION"), ", Redis 7.0.15\n"))
        }
        Subcommand::Serve(options) => serve::run(&options),
        Subcommand::WhatIf(options) => return Ok(what_if::run(&options)),
        Subcommand::Test(options) => return Ok(test::run(&options)),
        Subcommand::Stills(options) => return Ok(test::stills::run(&options)),
        Subcommand::Link { path, page } => {
            record::link_to(&path, &page).and_then(|link| print(&link))
        }
        Subcommand::Grade(grade_options) => {
            let (output, code) = grade::grade(&grade_options)?;
            return print(&output).map(|()| code);
        }
        Subcommand::Export { path, folder } => record::export(&path, &folder),
        Subcommand::Picture { path, options: style, format } => {
            picture::write(&path, style, format)
        }
        Subcommand::Replay(path) => record::replay(&path, print),
    }
    .map(|()| ExitCode::SUCCESS)
}

fn print(text: &str) -> Result<(), String> {
    terminal::print_verbatim(text);
    Ok(())
}

/// The language that the `LANG` variable selects.
fn language() -> Lang {
    Lang::of_tag(&std::env::var("LANG").unwrap_or_default())
}
