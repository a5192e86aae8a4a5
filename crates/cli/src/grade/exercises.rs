//! Finds the exercises for `slotlab grade`: the built-in lessons, and those that `--exercise` names.

use crate::text_file;
use include_dir::{Dir, include_dir};
use slotlab_app::formats::assignment::AssignmentError;
use slotlab_app::formats::handout::parse_exercise;
use slotlab_app::formats::lesson::Lesson;
use slotlab_app::formats::library::LessonLibrary;
use slotlab_app::formats::{Assignment, Handout};
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::{MAX_FILE_BYTES, Upload};
use std::path::Path;

static LESSONS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/$SLOTLAB_ASSETS/www/lessons");

pub(crate) fn built_in(lang: Lang) -> LessonLibrary {
    let files = LESSONS.get_dir(lang.tag()).into_iter().flat_map(Dir::files);
    LessonLibrary::parse(
        files.filter_map(|it| it.path().file_stem()?.to_str().zip(it.contents_utf8())),
    )
}

/// The exercises in a file or a link, the lesson with this name, or those of the `course`; and their assignment, if any.
pub(super) fn find(
    which: &str,
    library: &LessonLibrary,
    hand_ins: &[Upload],
    lang: Lang,
) -> Result<(Vec<Lesson>, Option<Assignment>), String> {
    let is_file = Path::new(which).is_file();
    if which == "course" && !is_file {
        return Ok((library.course_excerpts(hand_ins), None));
    }
    let text = if is_file {
        text_file::read(Path::new(which), MAX_FILE_BYTES as u64)
            .map_err(|error| format!("{which}: {error}"))?
    } else {
        which.to_owned()
    };
    let shown_name: String = which.chars().take(if is_file { usize::MAX } else { 60 }).collect();
    if is_file && text.trim().is_empty() {
        return Err(format!("{shown_name}: the file is empty"));
    }
    let assignment = Assignment::read(&text);
    let handouts = match &assignment {
        Some(Ok(assignment)) => assignment.exercises.clone(),
        Some(Err(AssignmentError::NewerVersion)) => {
            return Err(format!("{shown_name}: a newer Slotlab made this assignment"));
        }
        Some(Err(_)) => return Err(format!("{shown_name}: the assignment's link is damaged")),
        None => vec![match Handout::read(&text) {
            Some(handout) => handout,
            None if is_file => Handout::File(text),
            None => Handout::BuiltIn(text),
        }],
    };
    let lesson = |handout| match handout {
        Handout::File(text) => {
            parse_exercise(&text).map_err(|error| format!("{shown_name}: {error}"))
        }
        Handout::BuiltIn(name) => {
            library.assignable(lang).find(|it| it.key() == name).cloned().ok_or_else(|| {
                let mut names: Vec<&str> = library.exercises(lang).map(Lesson::key).collect();
                names.sort_unstable();
                format!(
                    "there is no exercise {name:?}: name its file, or one of {}",
                    names.join(", ")
                )
            })
        }
    };
    let lessons = handouts.into_iter().map(lesson).collect::<Result<_, _>>()?;
    Ok((lessons, assignment.and_then(Result::ok)))
}
