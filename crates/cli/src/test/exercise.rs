//! Tests an exercise or lesson file with the library's verifier, on all cores.

use super::markdown::Document;
use super::{Outcome, Problem, TestOptions};
use rayon::prelude::*;
use slotlab_app::formats::handout::parse_exercise;
use slotlab_app::formats::lesson::Lesson;
use slotlab_app::verify::verify_exercise;
use slotlab_app::verify::{DEFAULT_STUDENTS, ExerciseReport};
use std::path::Path;

/// The block languages that mark a file as an exercise. Front matter is not enough, because articles have it too.
const TASK_BLOCKS: [&str; 5] = ["begin", "check", "answer", "solution", "predict"];

pub(super) fn is_exercise(text: &str, document: &Document) -> bool {
    let mut languages = document.languages.iter().filter_map(|it| it.split_whitespace().next());
    if !document.blocks.is_empty() {
        // An article may label a block `solution` or `answer`.
        return text.starts_with("---") && languages.any(|it| ["check", "predict"].contains(&it));
    }
    languages.any(|it| TASK_BLOCKS.contains(&it)) || parse_exercise(text).is_ok()
}

pub(super) fn test(path: &Path, text: &str, options: &TestOptions) -> Result<Outcome, Problem> {
    if options.server.is_some() {
        return Err(Problem::new("--server is for articles: an exercise names its own version"));
    }
    let lesson = parse_exercise(text)
        .or_else(|_| Lesson::parse("own", text))
        .map_err(|error| Problem::at(error.line.saturating_sub(1), error.reason(options.lang)))?;
    let students = options.seeds.unwrap_or(DEFAULT_STUDENTS);
    let per_thread = students.div_ceil(rayon::current_num_threads());
    let report = (0..students)
        .into_par_iter()
        .step_by(per_thread)
        .map(|first| verify_exercise(&lesson, first..students.min(first + per_thread)))
        .reduce(ExerciseReport::default, ExerciseReport::merge);
    let (file, lang) = (path.display(), options.lang);
    let findings = report
        .findings
        .iter()
        .chain(&report.warnings)
        .map(|it| format!("{file}:{}: {}\n", it.line, it.message(lang)));
    let text = format!("{}{file}: {}", findings.collect::<String>(), report.summary(lang));
    Ok(if report.passes() { Outcome::Passed(text) } else { Outcome::Failed(text) })
}
