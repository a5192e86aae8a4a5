//! `cargo xtask`, the project's task runner: builds, serves and tests the page.
//!
//! Each command is one module, which installs what it needs (`setup`) and prints its steps (`progress`). Nothing is
//! installed system-wide and no browser is downloaded: packages come from rustup, crates.io, npm, PyPI and conda-forge.
//! wasm-bindgen is used as a library, so its version is always that of Cargo.lock.

mod build;
mod fidelity;
mod measure;
mod notices;
mod pictures;
mod policy;
mod progress;
mod project;
mod run;
mod serve;
mod setup;
mod test;
mod test_runner;
mod usage;

use std::ffi::OsString;
use std::process::ExitCode;

use anyhow::{Result, bail};

fn main() -> ExitCode {
    let mut arguments = std::env::args_os().skip(1);
    let command = arguments.next().unwrap_or_default();
    match dispatch(&command.to_string_lossy(), arguments.collect()) {
        Ok(code) => code,
        Err(error) => {
            progress::failed(format_args!("{error:#}"));
            ExitCode::FAILURE
        }
    }
}

fn dispatch(command: &str, arguments: Vec<OsString>) -> Result<ExitCode> {
    if let Some(help) = usage::command_help(command, &arguments) {
        println!("{help}");
        return Ok(ExitCode::SUCCESS);
    }
    match command {
        "serve" => serve::run(arguments).map(|()| ExitCode::SUCCESS),
        "build" => build::run(arguments).map(|()| ExitCode::SUCCESS),
        "trace" => build::trace(arguments).map(|()| ExitCode::SUCCESS),
        "test" => test::run(arguments),
        "fidelity" => fidelity::run(arguments).map(|()| ExitCode::SUCCESS),
        "measure" => measure::run(arguments).map(|()| ExitCode::SUCCESS),
        "pictures" => pictures::run(arguments).map(|()| ExitCode::SUCCESS),
        "notices" => notices::run(arguments).map(|()| ExitCode::SUCCESS),
        "test-runner" => test_runner::run(arguments).map(|()| ExitCode::SUCCESS),
        "" | "help" | "-h" | "--help" => {
            println!("{}", usage::all());
            Ok(ExitCode::SUCCESS)
        }
        other => bail!("there is no command {other:?}\n\n{}", usage::all()),
    }
}
