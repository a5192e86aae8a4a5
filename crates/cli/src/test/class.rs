//! Checks a class file against the built-in lessons and the exercise files that are tested with it.

use super::{MAX_FILE_BYTES, Outcome, Problem, TestOptions};
use crate::grade::exercises::built_in;
use crate::text_file;
use slotlab_app::classroom::view::class_plan::check_class;
use slotlab_app::formats::handout::parse_exercise;
use std::path::Path;

pub(super) fn test(path: &Path, text: &str, options: &TestOptions) -> Result<Outcome, Problem> {
    if options.server.is_some() {
        return Err(Problem::new(
            "--server is for articles: a class's steps name their own version",
        ));
    }
    // Each of these files reports its own errors.
    let texts = options
        .files
        .iter()
        .filter(|it| *it != path)
        .filter_map(|it| text_file::read(it, MAX_FILE_BYTES).ok());
    let user_exercises: Vec<_> = texts.filter_map(|text| parse_exercise(&text).ok()).collect();
    let summary = check_class(options.lang, text, &built_in(options.lang), &user_exercises)
        .map_err(|error| Problem::at(error.line.saturating_sub(1), error.reason(options.lang)))?;
    Ok(Outcome::Passed(format!("{}: {summary}", path.display())))
}
