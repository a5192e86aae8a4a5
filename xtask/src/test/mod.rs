//! `cargo xtask test`: runs every check, and ends with one line of counts.
//!
//! A part that fails does not stop the others. Formatting and lints count as one check each. Each part starts as
//! soon as the parts that it comes after have ended.

mod parts;
mod tally;

use std::ffi::OsString;
use std::process::ExitCode;
use std::sync::OnceLock;
use std::thread;
use std::time::Instant;

use anyhow::{Context, Result, bail};
use lexopt::prelude::*;

use crate::{project, say};
use parts::{PARTS, Part};
use tally::Tally;

/// Runs the parts that were asked for and prints `N passed, N failed`.
pub(crate) fn run(arguments: Vec<OsString>) -> Result<ExitCode> {
    let chosen = parse(arguments)?;
    let results = run_all(&chosen);
    for (part, tally, seconds) in &results {
        say::note(format_args!("{:8} {tally} in {seconds:.0} s", part.name));
    }
    let mut total: Tally = results.into_iter().map(|(_, tally, _)| tally).sum();
    for (reason, count) in total.skip_reasons() {
        say::note(format_args!("{count} skipped: {reason}"));
    }
    if project::is_ci() {
        total.fail_skipped();
    }
    println!("{total}");
    Ok(if total.failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

type Outcome = (&'static Part, Tally, f64);

fn run_all(chosen: &[&'static Part]) -> Vec<Outcome> {
    let results: Vec<OnceLock<Outcome>> = chosen.iter().map(|_| OnceLock::new()).collect();
    let all = || chosen.iter().zip(&results);
    thread::scope(|scope| {
        for (part, result) in all() {
            scope.spawn(move || {
                for (_, earlier) in all().filter(|(other, _)| part.comes_after(other.name)) {
                    earlier.wait();
                }
                result.get_or_init(|| run_part(part));
            });
        }
    });
    results.into_iter().filter_map(OnceLock::into_inner).collect()
}

fn parse(arguments: Vec<OsString>) -> Result<Vec<&'static Part>> {
    let mut chosen = Vec::new();
    let mut parser = lexopt::Parser::from_args(arguments);
    while let Some(argument) = parser.next()? {
        match argument {
            Long("only") => {
                for name in parser.values()? {
                    chosen.push(named(&name.string()?)?);
                }
            }
            // Accepted for earlier scripts.
            Long("published") => {}
            other => return Err(other.unexpected().into()),
        }
    }
    for name in chosen.iter().filter_map(|part| part.needs).collect::<Vec<_>>() {
        if chosen.iter().all(|part| part.name != name) {
            chosen.push(named(name)?);
        }
    }
    if chosen.is_empty() {
        chosen.extend(PARTS);
    }
    Ok(chosen)
}

/// The names of all parts.
pub(crate) fn names() -> Vec<&'static str> {
    PARTS.iter().map(|part| part.name).collect()
}

fn named(name: &str) -> Result<&'static Part> {
    let Some(part) = PARTS.iter().find(|part| part.name == name) else {
        bail!("there is no part {name:?}; the parts are {}", names().join(" "));
    };
    Ok(part)
}

fn run_part(part: &'static Part) -> Outcome {
    let started = Instant::now();
    say::ready(format_args!("{}: {}", part.name, part.says));
    // Later parts wait for this one, so even a panic has to give a result.
    let tally = std::panic::catch_unwind(part.run).unwrap_or_else(|_| bail!("it panicked"));
    let tally = tally.with_context(|| format!("{} could not run", part.name));
    let tally = tally.unwrap_or_else(|error| {
        say::failed(format_args!("{error:#}"));
        Tally::of_check(false)
    });
    (part, tally, started.elapsed().as_secs_f64())
}
