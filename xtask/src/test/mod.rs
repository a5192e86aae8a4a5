//! `cargo xtask test`: runs a tier of the tests, and ends with one line of counts.
//!
//! A part that fails does not stop the others. Each part starts as soon as the parts that it comes after have ended.

mod options;
mod parts;
mod programs;
mod slow;
mod summary;
mod tally;
mod tier;

use std::ffi::OsString;
use std::process::ExitCode;
use std::sync::OnceLock;
use std::thread;
use std::time::Instant;

use anyhow::{Context, Result, bail};

use crate::{progress, project, setup};
use options::Options;
use parts::Part;
#[cfg(test)]
pub(crate) use parts::names;
use summary::Outcome;
use tally::Tally;
use tier::Tier;

/// Runs the parts that were asked for and prints `N passed, N failed`.
pub(crate) fn run(arguments: Vec<OsString>) -> Result<ExitCode> {
    let Options { tier, parts } = Options::parse(arguments, project::is_ci())?;
    if parts.iter().any(|part| part.uses_node) {
        setup::node()?;
    }
    let outcomes = run_all(&parts, tier);
    let (text, has_passed) = summary::of(&outcomes, tier, project::is_ci());
    println!("\n{text}");
    Ok(if has_passed { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn run_all(chosen: &[&'static Part], tier: Tier) -> Vec<Outcome> {
    let results: Vec<OnceLock<Outcome>> = chosen.iter().map(|_| OnceLock::new()).collect();
    let all = || chosen.iter().zip(&results);
    thread::scope(|scope| {
        for (part, result) in all() {
            scope.spawn(move || {
                for (_, earlier) in all().filter(|(other, _)| part.comes_after(other.name)) {
                    earlier.wait();
                }
                result.get_or_init(|| run_part(part, tier));
            });
        }
    });
    results.into_iter().filter_map(OnceLock::into_inner).collect()
}

fn run_part(part: &Part, tier: Tier) -> Outcome {
    let started = Instant::now();
    progress::ready(format_args!("{}: {}", part.name, part.description));
    // Later parts wait for this one, so even a panic has to give a result.
    let tally = std::panic::catch_unwind(|| (part.run)(tier));
    let tally = tally.unwrap_or_else(|_| bail!("it panicked"));
    let tally = tally.with_context(|| format!("{} could not run", part.name));
    let tally = tally.unwrap_or_else(|error| {
        progress::failed(format_args!("{error:#}"));
        Tally::of_check(false)
    });
    Outcome { part: part.name, tally, elapsed: started.elapsed(), cpu: crate::run::cpu_time() }
}
