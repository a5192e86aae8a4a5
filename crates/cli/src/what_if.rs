//! `slotlab check`, `compare` and `search`: the library's analyses on all cores. No socket is opened.

pub(crate) mod args;
mod cluster;
mod threads;

use crate::record;
use args::{Format, Tool, WhatIfOptions};
use slotlab::timeline::Recording;
use slotlab::what_if::{
    Analysis, Cluster, Comparison, Error, Rehearsal, Report, Search, Thresholds, parse_seeds,
};
use std::fs;
use std::ops::Range;
use std::path::Path;
use std::process::ExitCode;

pub(crate) const COMMANDS: [&str; 3] = ["check", "compare", "search"];

/// Why there is no result.
enum Failure {
    Analysis(Error),
    /// A sentence.
    Other(String),
}

impl From<Error> for Failure {
    fn from(error: Error) -> Failure {
        Failure::Analysis(error)
    }
}

impl From<String> for Failure {
    fn from(message: String) -> Failure {
        Failure::Other(message)
    }
}

/// The exit status.
#[derive(Clone, Copy)]
enum Status {
    Passed = 0,
    Failed = 1,
    NoVerdict = 2,
}

impl Status {
    const fn of(has_passed: bool) -> Status {
        if has_passed { Status::Passed } else { Status::Failed }
    }
}

/// What to print, and the exit code. An error is a sentence about bad input.
pub(crate) fn run(options: &WhatIfOptions) -> Result<(String, ExitCode), String> {
    let (output, status) = match analyse(options) {
        Ok(result) => result,
        Err(Failure::Analysis(error)) if error.no_verdict_reason().is_some() => {
            eprintln!("slotlab: {}", error.message(options.lang));
            let json = serde_json::json!({
                "cases": [],
                "passed": false,
                "down": error.is_cluster_down().then_some(true),
                "no_verdict": error.no_verdict_reason(),
                "error": error.to_string(),
            });
            let output =
                if options.format == Format::Json { format!("{json}\n") } else { String::new() };
            (output, if error.is_cluster_down() { Status::Failed } else { Status::NoVerdict })
        }
        Err(Failure::Analysis(error)) => return Err(error.message(options.lang)),
        Err(Failure::Other(message)) => return Err(message),
    };
    Ok((output, ExitCode::from(status as u8)))
}

fn analyse(options: &WhatIfOptions) -> Result<(String, Status), Failure> {
    let seeds = parse_seeds(&options.seeds)?;
    let mut thresholds =
        Thresholds::parse(options.max_downtime.as_deref().unwrap_or_default(), "")?;
    thresholds.max_lost_writes = options.max_lost_writes;
    let (cluster, script) = cluster::read(options)?;
    if let Some(script) = script {
        return rehearse(
            Rehearsal::new(cluster, seeds, script)?.with_thresholds(thresholds),
            options,
        );
    }
    match &options.tool {
        &Tool::Check { pairs, isolates, fixes } => {
            let report = Report::new(cluster, seeds, pairs)?.with_thresholds(thresholds);
            let report = if isolates { report } else { report.without_isolation() };
            let report = if options.every_case { report.without_sharing() } else { report };
            let report = report.with_faults(&options.also.join(","))?.with_only(&options.cases)?;
            check(if fixes { report.with_fix() } else { report }, options)
        }
        Tool::Compare { vary, case, pause } => {
            compare(cluster, seeds, [vary, case, pause], options)
        }
        Tool::Search { goal, faults, page } => {
            search(Search::new(cluster, seeds, goal, faults)?, page, options)
        }
    }
}

fn finish(analysis: &mut (impl Analysis + Send), options: &WhatIfOptions) -> Result<(), Failure> {
    threads::run(analysis, options.threads)?;
    analysis.error().map_or(Ok(()), |error| Err(error.clone().into()))
}

fn check(mut report: Report, options: &WhatIfOptions) -> Result<(String, Status), Failure> {
    let folder = record_folder(options)?;
    finish(&mut report, options)?;
    match (&options.save_fix, report.fix_script()) {
        (Some(path), Some(script)) => {
            fs::write(path, script).map_err(|error| format!("{}: {error}", path.display()))?
        }
        (Some(path), None) => eprintln!("slotlab: no fix, so {} was not written", path.display()),
        (None, _) => {}
    }
    if let Some(folder) = folder {
        save_all(
            folder,
            report
                .cases()
                .enumerate()
                .map(|(index, (case, _))| (case.id(), report.recording(index))),
        )?;
    }
    let output = match options.format {
        Format::Json => report.to_json(),
        Format::Csv => report.to_csv(),
        _ if options.quiet => report.headline(options.lang),
        Format::Text | Format::Svg => report.to_text(options.lang),
    };
    if options.format == Format::Csv {
        eprint!("{}", report.headline(options.lang));
    }
    Ok((output, Status::of(report.passes())))
}

fn rehearse(rehearsal: Rehearsal, options: &WhatIfOptions) -> Result<(String, Status), Failure> {
    let rehearsal = if options.undisturbed { rehearsal.without_failures() } else { rehearsal };
    let mut rehearsal = if options.every_case { rehearsal.without_sharing() } else { rehearsal };
    let folder = record_folder(options)?;
    finish(&mut rehearsal, options)?;
    match folder {
        Some(folder) => save_all(folder, rehearsal.recordings())?,
        None if options.quiet || rehearsal.passes() => {}
        None => eprintln!(
            "slotlab: --record FOLDER saves a run for each row; open it in the page to watch it"
        ),
    }
    let output = match options.format {
        Format::Json => rehearsal.to_json(),
        Format::Csv => rehearsal.to_csv(),
        _ if options.quiet => rehearsal.headline(options.lang),
        Format::Text | Format::Svg => rehearsal.to_text(options.lang),
    };
    if options.format == Format::Csv {
        eprint!("{}", rehearsal.headline(options.lang));
    }
    Ok((output, Status::of(rehearsal.passes())))
}

/// Creates the folder of `--record`, so that an error shows before the runs.
fn record_folder(options: &WhatIfOptions) -> Result<Option<&Path>, String> {
    let Some(folder) = options.record.as_deref() else { return Ok(None) };
    fs::create_dir_all(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    Ok(Some(folder))
}

fn save_all(
    folder: &Path,
    runs: impl Iterator<Item = (String, Option<Recording>)>,
) -> Result<(), String> {
    for (id, recording) in runs {
        let name =
            id.replace(|letter: char| !letter.is_alphanumeric() && !".+_".contains(letter), "-");
        match recording {
            Some(recording) => save(&recording, &folder.join(name + ".json"))?,
            None => eprintln!(
                "slotlab: {id} is not saved: it ends differently without the real passwords"
            ),
        }
    }
    Ok(())
}

fn compare(
    cluster: Cluster,
    seeds: Range<u64>,
    [vary, case, pause]: [&str; 3],
    options: &WhatIfOptions,
) -> Result<(String, Status), Failure> {
    let (setting, values) = vary.split_once('=').unwrap_or((vary, ""));
    let mut comparison = Comparison::new(cluster, seeds, setting, values, case, pause)?;
    finish(&mut comparison, options)?;
    if matches!(options.format, Format::Csv | Format::Svg) {
        comparison.notes(options.lang).iter().for_each(|note| eprintln!("slotlab: {note}"));
    }
    let output = match options.format {
        Format::Json => comparison.to_json(),
        Format::Csv => comparison.to_csv(),
        Format::Svg => comparison.to_svg(options.lang),
        Format::Text if options.quiet => comparison.to_table(options.lang),
        Format::Text => comparison.to_text(options.lang),
    };
    let status = Status::of(!comparison.has_unrecovered_client());
    Ok((output, if comparison.has_runs() { status } else { Status::NoVerdict }))
}

fn search(
    mut search: Search,
    page: &str,
    options: &WhatIfOptions,
) -> Result<(String, Status), Failure> {
    finish(&mut search, options)?;
    let recording = search.recording();
    if let Some((recording, path)) = recording.as_ref().zip(options.record.as_ref()) {
        save(recording, path)?;
    }
    let link = recording.and_then(|recording| {
        let link = record::link(&recording, page)
            .inspect_err(|why| eprintln!("slotlab: {why} (--record FILE)"));
        link.ok().map(|link| link.trim_end().to_owned())
    });
    let output = match options.format {
        Format::Json => search.to_json(link.as_deref()),
        _ if options.quiet => search.headline(options.lang),
        _ => search.to_text(options.lang, link.as_deref()),
    };
    Ok((output, Status::of(!search.has_hit())))
}

fn save(recording: &Recording, path: &Path) -> Result<(), String> {
    fs::write(path, recording.to_json()).map_err(|error| format!("{}: {error}", path.display()))
}
