//! The exercises that `slotlab grade` knows: the built-in lessons, and what `--exercise` names.

use super::inputs::text_of;
use include_dir::{Dir, File, include_dir};
use slotlab::say::Lang;
use slotlab::teach::assignment::AssignmentError;
use slotlab::teach::{Course, Handout, Homework, Lesson, exercise, read};
use std::path::Path;

static LESSONS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/$SLOTLAB_ASSETS/www/lessons");

/// The lessons that have something to solve, and the course.
pub(super) fn built_in(lang: Lang) -> (Vec<Lesson>, Course) {
    let lesson =
        |file: &File<'_>| read(file.path().file_stem()?.to_str()?, file.contents_utf8()?).ok();
    let files = LESSONS.get_dir(lang.tag()).into_iter().flat_map(Dir::files);
    let lessons: Vec<Lesson> = files.filter_map(lesson).collect();
    let file = LESSONS.get_file(format!("{}/course.md", lang.tag())).and_then(File::contents_utf8);
    let course = file.and_then(|text| Course::read(text, &lessons).ok()).unwrap_or_default();
    let practice = slotlab::teach::drill::exercises(lang).iter().cloned();
    (lessons.into_iter().filter(Lesson::is_exercise).chain(practice).collect(), course)
}

/// The exercises in a file or a link, the lesson with this name, or those of the `course`; and their assignment, if any.
pub(super) fn find(
    which: &str,
    built_in: &[Lesson],
    course: &Course,
) -> Result<(Vec<Lesson>, Option<Homework>), String> {
    let is_file = Path::new(which).is_file();
    if which == "course" && !is_file {
        return Ok((course.excerpts().to_vec(), None));
    }
    let text = if is_file { text_of(Path::new(which))? } else { which.to_owned() };
    let place: String = which.chars().take(if is_file { usize::MAX } else { 60 }).collect();
    if is_file && text.trim().is_empty() {
        return Err(format!("{place}: the file is empty"));
    }
    let assignment = Homework::read(&text);
    let handouts = match &assignment {
        Some(Ok(assignment)) => assignment.exercises.clone(),
        Some(Err(AssignmentError::Newer)) => {
            return Err(format!("{place}: a newer Slotlab made this assignment"));
        }
        Some(Err(_)) => return Err(format!("{place}: the assignment's link is damaged")),
        None => vec![match Handout::read(&text) {
            Some(handout) => handout,
            None if is_file => Handout::File(text),
            None => Handout::Known(text),
        }],
    };
    let lesson = |handout| match handout {
        Handout::File(text) => exercise(&text).map_err(|error| format!("{place}: {error}")),
        Handout::Known(name) => {
            built_in.iter().chain(course.excerpts()).find(|it| it.id == name).cloned().ok_or_else(
                || {
                    let names: Vec<&str> =
                        built_in.iter().map(|lesson| lesson.id.as_str()).collect();
                    format!(
                        "there is no exercise {name:?}: name its file, or one of {}",
                        names.join(", ")
                    )
                },
            )
        }
    };
    let lessons = handouts.into_iter().map(lesson).collect::<Result<_, _>>()?;
    Ok((lessons, assignment.and_then(Result::ok)))
}
