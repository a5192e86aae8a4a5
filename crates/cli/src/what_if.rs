//! `slotlab check`, `compare` and `search`: runs the library's failure analyses on all cores, and prints their results.
//! No socket is opened.

pub(crate) mod args;
mod cluster;
mod diagnosis;
mod printing;
mod threads;

use crate::{output, record, terminal};
use args::{Format, Tool, WhatIfOptions};
use diagnosis::DiagnosisOutput;
use printing::ResultKind;
use slotlab_engine::timeline::Recording;
use slotlab_what_if::analysis::outage::{Outage, project_error};
use slotlab_what_if::analysis::output::rehearsal::headline;
use slotlab_what_if::analysis::output::report::headline as report_headline;
use slotlab_what_if::analysis::output::terminal::Stage;
use slotlab_what_if::analysis::size::is_large_cluster;
use slotlab_what_if::analysis::{
    Analysis, Cluster, Comparison, Error, Rehearsal, Report, Search, Thresholds, parse_seeds,
};
use std::collections::BTreeMap;
use std::fs;
use std::ops::Range;
use std::path::Path;
use std::process::ExitCode;

pub(crate) const COMMANDS: [&str; 3] = ["check", "compare", "search"];

/// Why there is no result.
enum Failure {
    Analysis(Error),
    /// Any other error, as a sentence for the user.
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

/// Prints the result, and then the notes on the input.
pub(crate) fn run(options: &WhatIfOptions) -> ExitCode {
    let mut diagnosis_output = DiagnosisOutput::default();
    let (printed, status) = match analyse(options, &mut diagnosis_output) {
        Ok((output, status)) => {
            // Only a script can end an outage that the cluster begins with.
            let stays_down = diagnosis_output.findings.is_down() && options.during.is_none();
            let status = if stays_down { Status::Failed } else { status };
            let output = diagnosis_output.add_to(output, matches!(status, Status::Passed));
            terminal::print_verbatim(&output);
            (if options.format == Format::Text { output } else { String::new() }, status)
        }
        Err(Failure::Analysis(error)) => {
            diagnosis_output.print_error(&error, options);
            (error.message(options.lang), without_verdict(&error, &diagnosis_output.json, options))
        }
        Err(Failure::Other(message)) => {
            // Print the notes first, since they explain what is wrong with the input.
            printing::print_notes(options, &message);
            terminal::warn(&message);
            (message, Status::NoVerdict)
        }
    };
    printing::print_notes(options, &printed);
    ExitCode::from(status as u8)
}

/// Prints the JSON for a valid input that allows no verdict.
fn without_verdict(
    error: &Error,
    diagnosis: &serde_json::Value,
    options: &WhatIfOptions,
) -> Status {
    if options.format == Format::Json && error.no_verdict_reason().is_some() {
        let json = serde_json::json!({
            "cases": [],
            "passed": false,
            "down": error.is_cluster_down().then_some(true),
            "no_verdict": error.no_verdict_reason(),
            "error": error.to_string(),
            "diagnosis": diagnosis,
        });
        terminal::print_verbatim(&format!("{json}\n"));
    }
    if error.is_cluster_down() { Status::Failed } else { Status::NoVerdict }
}

/// Runs the requested analysis. Returns the output that is still to be printed, and the exit status.
fn analyse(
    options: &WhatIfOptions,
    diagnosis_output: &mut DiagnosisOutput,
) -> Result<(String, Status), Failure> {
    let seeds = parse_seeds(&options.seeds)?;
    let mut thresholds =
        Thresholds::parse(options.max_downtime.as_deref().unwrap_or_default(), "")?;
    thresholds.max_lost_writes = options.max_lost_writes;
    options.save_fix.as_deref().map_or(Ok(()), output::check_named)?;
    let input = cluster::read(options, &mut diagnosis_output.findings.outage);
    // A comparison gives no pass that a project error could prevent, so its errors stay ordinary notes.
    if !matches!(options.tool, Tool::Compare { .. }) {
        diagnosis_output.findings.errors = options.notes.take_errors();
    }
    let error = project_error(&diagnosis_output.findings.errors);
    // Findings that only put the cluster at risk are left to the report.
    if error.is_some() || diagnosis_output.findings.is_down() {
        diagnosis_output.print(options);
    }
    let (cluster, script) = input.map_err(|failure| match (failure, error) {
        (Failure::Analysis(Error::NoCluster), Some(error)) => error.into(),
        (Failure::Other(message), Some(error)) => {
            terminal::warn(&message);
            error.into()
        }
        (failure, _) => failure,
    })?;
    if let Some(script) = script {
        let rehearsal = Rehearsal::new(cluster, seeds, script)?.with_thresholds(thresholds);
        return rehearse(rehearsal, diagnosis_output, options);
    }
    match &options.tool {
        &Tool::Check { pairs, isolates, fix } => {
            // If the listing lacks the facts that remedies need, a fix would be a guess too, so none is searched for.
            let outage = diagnosis_output.findings.outage.as_ref().filter(|it| it.is_down());
            let fixes =
                fix.runs(is_large_cluster(&cluster)) && outage.is_none_or(Outage::can_try_remedies);
            let report = Report::new(cluster, seeds, pairs)?.with_thresholds(thresholds);
            let report = if isolates { report } else { report.without_isolation() };
            let report = if options.every_case { report.without_sharing() } else { report };
            let report = report.with_faults(&options.also.join(","))?.with_only(&options.cases)?;
            check(if fixes { report.with_fix() } else { report }, diagnosis_output, options)
        }
        Tool::Compare { vary, case, pause } => {
            compare(cluster, seeds, [vary, case, pause], options)
        }
        Tool::Search { goal, faults, page } => {
            search(Search::new(cluster, seeds, goal, faults)?, page, diagnosis_output, options)
        }
    }
}

/// Runs an analysis until it is done or `keep_going` returns false.
fn start<A: Analysis + Send>(
    analysis: &mut A,
    options: &WhatIfOptions,
    keep_going: impl Fn(&A) -> bool + Sync,
) -> Result<(), Failure> {
    let pool = threads::pool(options.threads)?;
    threads::announce(analysis, &pool);
    threads::run_while(&pool, analysis, keep_going);
    analysis.error().map_or(Ok(()), |error| Err(error.clone().into()))
}

fn finish(analysis: &mut (impl Analysis + Send), options: &WhatIfOptions) -> Result<(), Failure> {
    start(analysis, options, |_| true)
}

fn check(
    mut report: Report,
    diagnosis_output: &DiagnosisOutput,
    options: &WhatIfOptions,
) -> Result<(String, Status), Failure> {
    let (folder, layout) = (record_folder(options)?, printing::layout(options));
    // After findings, the cases only decide the exit status, unless more was asked for.
    let is_shown = !diagnosis_output.is_printed || options.verbose || options.save_fix.is_some();
    let is_full_text = is_shown && printing::is_full_text(options);
    let is_json = options.format == Format::Json;
    // The cases always run. The trials of client options run too if only the headline is printed, because it names
    // them, or if the cases pass, because the trials can still make the report fail.
    start(&mut report, options, |it| match Stage::of(it) {
        Stage::ClientOptions => !is_full_text || it.passes(),
        stage => stage == Stage::Cases,
    })?;
    diagnosis_output.check_pass(report.passes())?;
    if let Some(path) = options.save_fix.as_ref().filter(|_| report.passes()) {
        save_fix(&report, path)?;
    }
    if is_full_text {
        // What is wrong now comes before what a failure would do.
        let problem = diagnosis_output
            .findings
            .present_problem(options.lang)
            .filter(|_| !diagnosis_output.is_printed);
        let problem = problem
            .map(|it| terminal::wrapped(&it).trim_end().to_owned() + "\n")
            .unwrap_or_default();
        printing::print_result(options, ResultKind::of(report.passes()), |lines| {
            problem.clone() + &layout.report(&report, lines.saturating_sub(problem.lines().count()))
        });
    } else if is_shown {
        printing::print_headline(options, &report_headline(options.lang, &report));
    }
    if !report.is_done() && (is_full_text || is_json || options.save_fix.is_some()) {
        find_fix(&mut report, options)?;
    }
    if let Some(path) = options.save_fix.as_ref().filter(|_| !report.passes()) {
        save_fix(&report, path)?;
    }
    if let Some(folder) = folder {
        let cases = report.cases().enumerate();
        save_all(folder, cases.map(|(index, (case, _))| (case.id(), report.recording(index))))?;
    }
    let output = match options.format {
        Format::Json => report.to_json(),
        Format::Csv => report.to_csv(),
        Format::Text | Format::Svg => String::new(),
    };
    Ok((output, Status::of(report.passes())))
}

/// Runs the stages after the verdict. A verbose report names each, and a text report ends with what was found.
fn find_fix(report: &mut Report, options: &WhatIfOptions) -> Result<(), String> {
    let (pool, is_shown) = (threads::pool(options.threads)?, printing::is_full_text(options));
    while !report.is_done() {
        let stage = Stage::of(report);
        if let Some(label) = stage.label(options.lang).filter(|_| is_shown && options.verbose) {
            terminal::warn(&label);
        }
        threads::run_while(&pool, report, |it| Stage::of(it) == stage);
    }
    if is_shown {
        terminal::print_verbatim(&printing::layout(options).fix(
            report,
            options.save_fix.is_some(),
            printing::lines_left(),
        ));
    }
    Ok(())
}

fn save_fix(report: &Report, path: &Path) -> Result<(), String> {
    let Some(script) = report.fix_script() else {
        terminal::warn(&format!("no fix, so {} was not written", path.display()));
        return Ok(());
    };
    output::write_named(path, script)
}

fn rehearse(
    rehearsal: Rehearsal,
    diagnosis_output: &DiagnosisOutput,
    options: &WhatIfOptions,
) -> Result<(String, Status), Failure> {
    let rehearsal = if options.undisturbed { rehearsal.without_failures() } else { rehearsal };
    let mut rehearsal = if options.every_case { rehearsal.without_sharing() } else { rehearsal };
    let folder = record_folder(options)?;
    finish(&mut rehearsal, options)?;
    diagnosis_output.check_pass(rehearsal.passes())?;
    if printing::is_full_text(options) {
        printing::print_result(options, ResultKind::of(rehearsal.passes()), |lines| {
            printing::layout(options).rehearsal(&rehearsal, lines)
        });
    } else {
        printing::print_headline(options, &headline(options.lang, &rehearsal));
    }
    match folder {
        Some(folder) => save_all(folder, rehearsal.recordings())?,
        None if options.quiet || rehearsal.passes() => {}
        None => terminal::warn("--record FOLDER saves a run for each row, to watch in the page"),
    }
    let output = match options.format {
        Format::Json => rehearsal.to_json(),
        Format::Csv => rehearsal.to_csv(),
        Format::Text | Format::Svg => String::new(),
    };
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
    let mut files = BTreeMap::new();
    for (id, recording) in runs {
        let name =
            id.replace(|letter: char| !letter.is_alphanumeric() && !".+_".contains(letter), "-");
        match recording {
            Some(recording) => _ = files.insert(folder.join(name + ".json"), recording.to_json()),
            None => terminal::log_line(format_args!(
                "slotlab: {id} is not saved: it ends differently without the real passwords"
            )),
        }
    }
    output::write_new(files)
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
        comparison
            .notes(options.lang)
            .iter()
            .for_each(|note| terminal::log_line(format_args!("slotlab: {note}")));
    }
    let output = match options.format {
        Format::Json => comparison.to_json(),
        Format::Csv => comparison.to_csv(),
        Format::Svg => slotlab_app::tools::what_if::plot::to_svg(options.lang, &comparison),
        Format::Text if options.quiet => comparison.to_table(options.lang),
        Format::Text => comparison.to_text(options.lang),
    };
    let status = Status::of(!comparison.has_unrecovered_client());
    Ok((output, if comparison.has_runs() { status } else { Status::NoVerdict }))
}

fn search(
    mut search: Search,
    page: &str,
    diagnosis_output: &DiagnosisOutput,
    options: &WhatIfOptions,
) -> Result<(String, Status), Failure> {
    options.record.as_deref().map_or(Ok(()), output::check_named)?;
    finish(&mut search, options)?;
    diagnosis_output.check_pass(!search.has_hit())?;
    let recording = search.recording();
    if let Some((recording, path)) = recording.as_ref().zip(options.record.as_ref()) {
        output::write_named(path, &recording.to_json())?;
    }
    let link = recording.and_then(|recording| {
        let link = record::link(&recording, page)
            .inspect_err(|why| terminal::log_line(format_args!("slotlab: {why} (--record FILE)")));
        link.ok().map(|link| link.trim_end().to_owned())
    });
    let output = match options.format {
        Format::Json => search.to_json(link.as_deref()),
        _ if options.quiet => terminal::wrapped(&search.headline(options.lang)),
        _ => search.to_text(options.lang, link.as_deref()),
    };
    Ok((output, Status::of(!search.has_hit())))
}
