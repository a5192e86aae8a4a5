//! Replays each transcript in `tests/testdata`, a script of simulator commands with their expected output. `REWRITE=1`
//! records the current output.
//!
//! `cargo test -p slotlab-conformance --test transcripts -- failover` plays only the files whose path has the word.

mod coverage;
#[path = "../../../../tests/support/parallel.rs"]
mod parallel;

use coverage::FactCoverage;
use slotlab_engine::script::{Runner, rewritten};
use std::path::{Path, PathBuf};
use std::time::Instant;
use std::{env, fs};

fn main() {
    slotlab_conformance::enter_repository_root();
    let wanted = slotlab_conformance::filters();
    let mut failed = Vec::new();
    let mut count = 0;
    let mut all = FactCoverage::default();
    let paths = transcripts(Path::new("tests/testdata"));
    for (path, outcome) in paths.iter().zip(parallel::map(&paths, |path| played(path, &wanted))) {
        let Some((outcome, shown)) = outcome else { continue };
        count += 1;
        all.add(shown);
        if let Err(difference) = outcome {
            let name = path.display().to_string();
            println!("FAILED {name}\n{difference}");
            failed.push(name);
        }
    }
    let passed = count - failed.len();
    println!("transcripts: {passed} passed, {} failed", failed.len());
    for name in &failed {
        println!("  failed: {name}");
    }
    assert!(
        failed.is_empty(),
        "a transcript says something else; REWRITE=1 records it, git diff shows it"
    );
    let missing = if wanted.is_empty() { all.missing() } else { Vec::new() };
    assert!(missing.is_empty(), "no transcript shows {}", missing.join(", "));
}

/// Replays one file and returns the result and the facts that it covers. `None` if it is not a transcript or is
/// filtered out.
fn played(path: &Path, wanted: &[String]) -> Option<(Result<(), String>, FactCoverage)> {
    let name = path.display().to_string();
    let text = fs::read_to_string(path).expect("a transcript is text");
    let is_wanted = wanted.is_empty() || wanted.iter().any(|word| name.contains(word.as_str()));
    // A file without a `----` separator is redis-cli output that another test uses.
    if !is_wanted || !text.lines().any(|line| line == "----") {
        return None;
    }
    let mut shown = FactCoverage::default();
    let started = Instant::now();
    let outcome = play(path, &text, &mut shown);
    if 1 <= started.elapsed().as_secs() {
        println!("TIME {:.1} {name}", started.elapsed().as_secs_f64());
    }
    Some((outcome, shown))
}

fn transcripts(folder: &Path) -> Vec<PathBuf> {
    let entries = walkdir::WalkDir::new(folder).follow_links(true).sort_by_file_name().into_iter();
    let paths = entries.map(|entry| entry.expect("the folder can be listed").into_path());
    paths.filter(|path| path.extension().is_some_and(|it| it == "txt")).collect()
}

fn play(path: &Path, recorded: &str, shown: &mut FactCoverage) -> Result<(), String> {
    let mut runner = Runner::default();
    let replayed = rewritten(recorded, |input| {
        let said = runner.run(input);
        shown.record_output(&runner, &said);
        said
    });
    if env::var_os("REWRITE").is_some() {
        fs::write(path, &replayed).expect("it can be written");
        return Ok(());
    }
    let different = recorded.lines().zip(replayed.lines()).position(|(old, new)| old != new);
    match different {
        None if recorded == replayed => Ok(()),
        _ => {
            let line = different.unwrap_or(recorded.lines().count().min(replayed.lines().count()));
            let at = |text: &str| text.lines().nth(line).unwrap_or("(end)").to_owned();
            let (old, new) = (at(recorded), at(&replayed));
            Err(format!("  line {}:\n  - {old}\n  + {new}", line + 1))
        }
    }
}
