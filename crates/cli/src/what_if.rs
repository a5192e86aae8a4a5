//! `slotlab check`, `compare` and `search`: the library's analyses on all cores. No socket is opened.

pub(crate) mod args;
mod cluster;
mod threads;

use crate::record;
use args::{Format, Tool, WhatIfOptions};
use slotlab::timeline::Recording;
use slotlab::what_if::{Analysis, Cluster, Comparison, Error, Report, Search, parse_seeds};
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

/// What to print, and the exit code. An error is a sentence about bad input.
pub(crate) fn run(options: &WhatIfOptions) -> Result<(String, ExitCode), String> {
    match analyse(options) {
        Ok((output, has_failure)) => Ok((output, ExitCode::from(u8::from(has_failure)))),
        Err(Failure::Analysis(error)) if error.is_cluster_down() => {
            eprintln!("slotlab: {}", error.message(options.lang));
            let json = serde_json::json!({ "cases": [], "down": true, "error": error.to_string() });
            Ok((
                if options.format == Format::Json { format!("{json}\n") } else { String::new() },
                ExitCode::FAILURE,
            ))
        }
        Err(Failure::Analysis(error)) => Err(error.message(options.lang)),
        Err(Failure::Other(message)) => Err(message),
    }
}

/// What to print, and whether it shows a failure.
fn analyse(options: &WhatIfOptions) -> Result<(String, bool), Failure> {
    let seeds = parse_seeds(&options.seeds)?;
    let cluster = cluster::read(options)??;
    match &options.tool {
        &Tool::Check { pairs, isolates, fixes } => {
            let report = Report::new(cluster, seeds, pairs)?;
            let report = if isolates { report } else { report.without_isolation() };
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

fn check(mut report: Report, options: &WhatIfOptions) -> Result<(String, bool), Failure> {
    if let Some(folder) = &options.record {
        fs::create_dir_all(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    }
    finish(&mut report, options)?;
    for (folder, (index, (case, _))) in
        options.record.iter().cycle().zip(report.cases().enumerate())
    {
        let name = case
            .id()
            .replace(|letter: char| !letter.is_alphanumeric() && !".+_".contains(letter), "-");
        report
            .recording(index)
            .map_or(Ok(()), |recording| save(&recording, &folder.join(name + ".json")))?;
    }
    let output = match options.format {
        Format::Json => report.to_json(),
        Format::Csv => report.to_csv(),
        Format::Text | Format::Svg => report.to_text(options.lang),
    };
    Ok((output, report.can_stay_down()))
}

fn compare(
    cluster: Cluster,
    seeds: Range<u64>,
    [vary, case, pause]: [&str; 3],
    options: &WhatIfOptions,
) -> Result<(String, bool), Failure> {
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
        Format::Text => comparison.to_text(options.lang),
    };
    Ok((output, false))
}

fn search(
    mut search: Search,
    page: &str,
    options: &WhatIfOptions,
) -> Result<(String, bool), Failure> {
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
        _ => search.to_text(options.lang, link.as_deref()),
    };
    Ok((output, search.has_hit()))
}

fn save(recording: &Recording, path: &Path) -> Result<(), String> {
    fs::write(path, recording.to_json()).map_err(|error| format!("{}: {error}", path.display()))
}
