//! `slotlab test`: checks the printed output and the figures of articles, that exercises can be solved, and class files.

mod article;
mod class;
mod cluster;
mod diff;
mod elements;
mod exercise;
mod fences;
mod figures;
mod markdown;
mod site;
pub(crate) mod stills;
mod update;

use crate::terminal;
use crate::text_file;
use markdown::Document;
use rayon::prelude::*;
use slotlab_app::article::ReadError;
use slotlab_app::article::project::group;
use slotlab_app::formats::course::parser::is_class_file;
use slotlab_common::i18n::Lang;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const MAX_FILE_BYTES: u64 = 4 << 20;

#[derive(Debug)]
pub(crate) struct TestOptions {
    pub(crate) files: Vec<PathBuf>,
    pub(crate) update: bool,
    /// Replaces the `server` option of every block.
    pub(crate) server: Option<String>,
    /// The cluster of blocks that name none.
    pub(crate) cluster: Option<String>,
    /// The folder that the site serves as `/`.
    pub(crate) root: Option<PathBuf>,
    /// For how many students an exercise is tried.
    pub(crate) seeds: Option<usize>,
    pub(crate) lang: Lang,
}

/// The result for a file, with the text to print.
enum Outcome {
    Passed(String),
    Failed(String),
    NothingToTest(&'static str),
}

/// Why a file cannot be tested.
struct Problem {
    /// The index of the line.
    line: Option<usize>,
    message: String,
}

impl Problem {
    fn new(message: impl Into<String>) -> Problem {
        Problem { line: None, message: message.into() }
    }

    fn at(line: usize, message: String) -> Problem {
        Problem { line: Some(line), message }
    }

    fn report(&self, path: &Path) {
        let line = self.line.map(|index| format!(":{}", index + 1)).unwrap_or_default();
        terminal::log_line(format_args!(
            "slotlab: {}{line}: {}",
            path.display(),
            self.message.trim_end()
        ));
    }
}

impl From<ReadError> for Problem {
    fn from(error: ReadError) -> Problem {
        Problem::at(error.line, error.message)
    }
}

/// Tests the files and prints the results in their order.
pub(crate) fn run(options: &TestOptions) -> ExitCode {
    // Two threads must not update one file.
    let mut seen = std::collections::BTreeSet::new();
    let mut files = options.files.clone();
    files.retain(|path| seen.insert(path.canonicalize().unwrap_or_else(|_| path.clone())));
    let results: Vec<_> = files.par_iter().map(|path| test_file(path, options)).collect();
    // The reader may have closed the pipe.
    let print = |report: String, code| {
        _ = writeln!(std::io::stdout(), "{report}");
        Some(code)
    };
    let codes = files.iter().zip(results).filter_map(|(path, result)| match result {
        Ok(Outcome::Passed(report)) => print(report, 0),
        Ok(Outcome::Failed(report)) => print(report, 1),
        Ok(Outcome::NothingToTest(reason)) => {
            terminal::log_line(format_args!(
                "slotlab: {}: nothing to test: {reason}",
                path.display()
            ));
            None
        }
        Err(problem) => {
            problem.report(path);
            Some(2)
        }
    });
    ExitCode::from(codes.max().unwrap_or(2))
}

fn test_file(path: &Path, options: &TestOptions) -> Result<Outcome, Problem> {
    let text = normalize(&text_file::read(path, MAX_FILE_BYTES).map_err(Problem::new)?);
    let document = Document::read(&text)?;
    if exercise::is_exercise(&text, &document) {
        return exercise::test(path, &text, options);
    }
    if document.blocks.is_empty() && is_class_file(&text) {
        return class::test(path, &text, options);
    }
    let site = site::Site::of(path, options.root.as_deref());
    let elements = elements::find(&text, site.markup);
    if document.blocks.is_empty() && elements.is_empty() {
        return Ok(Outcome::NothingToTest(
            "it has no redis-cluster block or Slotlab element, and is no exercise or class",
        ));
    }
    test_article(path, &text, &document, figures::run(&elements, &site, options), options)
}

fn test_article(
    path: &Path,
    text: &str,
    document: &Document,
    elements: figures::Findings,
    options: &TestOptions,
) -> Result<Outcome, Problem> {
    let default_name = options.cluster.as_deref().or(document.default_cluster.as_deref());
    let projects = group(&document.blocks, default_name)?;
    let article::Findings { mismatches, mut warnings, passed, uncompared, unchecked } =
        article::run(path, &projects, default_name, options)?;
    let mut changes: Vec<_> = mismatches.iter().flatten().collect();
    changes.sort_by_key(|it| it.command.line);
    let mismatch_count = changes.iter().filter(|it| it.is_failure()).count();
    let (passed, unchecked) = (passed + elements.passed, unchecked + elements.unchecked);
    let failed_elements = elements.failures.len();
    warnings.extend(elements.warnings);
    if passed + changes.len() + failed_elements + unchecked == 0
        && (options.update || uncompared == 0)
    {
        return Ok(Outcome::NothingToTest(
            "no block shows output; give the commands a prompt, such as `> `, and run --update",
        ));
    }
    if site::Site::of(path, None).is_jekyll() || text.contains("{% highlight") {
        warnings.extend(document.liquid_warnings(text));
    }
    warnings.sort_by_key(|(line, _)| *line);
    // Later output may depend on a command that failed, so nothing is updated then.
    let should_update = options.update && changes.iter().all(|it| it.update_error.is_none());
    if should_update && !changes.is_empty() {
        update::write(path, text, document, &changes)?;
    }
    let mut report: String = if should_update {
        changes.iter().map(|it| it.report(path) + "\n").collect()
    } else {
        mismatches.iter().map(|it| diff::report_failures(path, it, options.update)).collect()
    };
    for (line, failure) in elements.failures {
        report += &format!("{}:{}: {failure}\n\n", path.display(), line + 1);
    }
    for (line, warning) in warnings {
        report += &format!("{}:{}: warning: {warning}\n", path.display(), line + 1);
    }
    let counts = match (should_update, failed_elements) {
        (true, 0) => format!("{mismatch_count} updated"),
        (true, _) => format!("{mismatch_count} updated, {failed_elements} failed"),
        (false, _) => format!("{} failed", mismatch_count + failed_elements),
    };
    report += &format!("{}: {passed} passed, {counts}", path.display());
    let waits = changes.iter().filter(|it| should_update && it.wait_comment.is_some()).count();
    if 0 < waits {
        report += &format!(", {waits} {} written", if waits == 1 { "wait" } else { "waits" });
    }
    if 0 < uncompared {
        report += &format!(", {uncompared} run without output to compare");
    }
    if 0 < unchecked {
        report += &format!(", {unchecked} not checked");
    }
    Ok(if failed_elements == 0 && (should_update || mismatch_count == 0) {
        Outcome::Passed(report)
    } else {
        Outcome::Failed(report)
    })
}

fn normalize(text: &str) -> String {
    text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n")
}
