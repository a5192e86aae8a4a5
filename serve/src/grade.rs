//! `slotlab grade`: the hand-ins of a class, played again and told as a table.
//!
//! The same core as the page's. Here each hand-in is played on a thread of its own, as many at once as the machine
//! has cores; one that makes the engine stop is told as such, and the others go on.

use slotlab::say::Lang;
use slotlab::session::class::grade::{Grade, Grading};
use slotlab::session::class::marks::ClassMarks;
use slotlab::teach::hand_in::{LONGEST, Trouble, all};
use slotlab::teach::{HandIn, Handout, Lesson, exercise, read};
use slotlab::view::grades::{csv, told};
use std::fs;
use std::panic::catch_unwind;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};
use std::thread;

/// What is graded, and how it is told.
#[derive(Clone, Debug, Default)]
pub(crate) struct GradeOptions {
    /// Folders, files with hand-ins, or hand-ins themselves.
    pub(crate) what: Vec<String>,
    /// A file, a link, or a lesson's name.
    pub(crate) exercise: String,
    /// For a spreadsheet.
    pub(crate) csv: bool,
    /// The language of the table.
    pub(crate) lang: Lang,
}

/// A hand-in that was found, and where.
struct Found {
    from: String,
    text: Result<HandIn, Trouble>,
}

/// Grades a class; the table.
pub(crate) fn grade(order: &GradeOptions) -> Result<String, String> {
    let lesson = find_exercise(&order.exercise, order.lang)?;
    let mut found = Vec::new();
    for what in &order.what {
        look(what, &mut found)?;
    }
    if found.is_empty() {
        return Err("there is no hand-in there: each begins with handin=".into());
    }
    let marks = play_all(&lesson, &found);
    Ok(if order.csv { csv(order.lang, &lesson, &marks) } else { told(order.lang, &lesson, &marks) })
}

/// The exercise in a file, a link, or with this name.
fn find_exercise(what: &str, lang: Lang) -> Result<Lesson, String> {
    let known = format!("www/lessons/{}/{what}.md", lang.tag());
    let own = |text: String| exercise(&text).map_err(|flaw| format!("{what}: {flaw}"));
    match Handout::read(what) {
        Some(Handout::File(text)) => own(text),
        Some(Handout::Known(id)) => find_exercise(&id, lang),
        None if Path::new(what).is_file() => {
            own(fs::read_to_string(what).map_err(|error| format!("{what}: {error}"))?)
        }
        None => {
            let text = fs::read_to_string(known);
            let text = text.map_err(|_| format!("there is no exercise {what:?}: name its file"))?;
            read(what, &text).map_err(|flaw| format!("{what}: {flaw}"))
        }
    }
}

/// The hand-ins in a folder, in a file, or in a text.
fn look(what: &str, found: &mut Vec<Found>) -> Result<(), String> {
    let path = Path::new(what);
    if path.is_dir() {
        let inside = fs::read_dir(path).map_err(|error| format!("{what}: {error}"))?;
        let mut paths: Vec<PathBuf> = inside.flatten().map(|entry| entry.path()).collect();
        paths.sort();
        for path in paths.iter().filter(|path| path.is_file()) {
            take(path, found, false)?;
        }
        return Ok(());
    }
    if path.is_file() {
        return take(path, found, true);
    }
    let before = found.len();
    found.extend(all(what).map(|text| Found { from: named(text), text: HandIn::read(text) }));
    if found.len() == before {
        Err(format!("{what}: there is no such file or folder"))
    } else {
        Ok(())
    }
}

/// A file can hold the links of a whole class. One in a folder that holds none is something else; one that was named
/// is a hand-in that got lost.
fn take(path: &Path, found: &mut Vec<Found>, named_it: bool) -> Result<(), String> {
    let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let size = fs::metadata(path).map_or(0, |about| about.len());
    if (LONGEST as u64) * 400 < size {
        found.push(Found { from: name, text: Err(Trouble::TooMuch) });
        return Ok(());
    }
    let bytes = fs::read(path).map_err(|error| format!("{name}: {error}"))?;
    let text = String::from_utf8_lossy(&bytes);
    let before = found.len();
    for (nth, text) in all(&text).enumerate() {
        let from = if nth == 0 { name.clone() } else { format!("{name} {}", nth + 1) };
        found.push(Found { from, text: HandIn::read(text) });
    }
    if named_it && found.len() == before {
        found.push(Found { from: name, text: Err(Trouble::None) });
    }
    Ok(())
}

/// The first letters of a text, for one that cannot be read.
fn named(text: &str) -> String {
    text.chars().take(16).collect()
}

fn play_all(lesson: &Lesson, found: &[Found]) -> ClassMarks {
    let next = AtomicUsize::new(0);
    let came: Vec<Mutex<Option<Result<Grade, Trouble>>>> =
        found.iter().map(|_| Mutex::new(None)).collect();
    let work = || {
        loop {
            let nth = next.fetch_add(1, Ordering::Relaxed);
            let Some(own) = found.get(nth) else { return };
            let grade = own.text.clone().and_then(|hand| play(lesson, hand));
            *came[nth].lock().unwrap_or_else(PoisonError::into_inner) = Some(grade);
        }
    };
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(work);
        }
    });
    let mut marks = ClassMarks::default();
    for (own, came) in found.iter().zip(came) {
        let came = came.into_inner().unwrap_or_else(PoisonError::into_inner);
        let came = came.unwrap_or(Err(Trouble::Impossible));
        let from = came.as_ref().map_or(own.from.clone(), |grade| grade.hand.name.clone());
        marks.add(from, came);
    }
    marks
}

/// Plays one to its end.
fn play(lesson: &Lesson, hand: HandIn) -> Result<Grade, Trouble> {
    /// Events between two looks at how many there were.
    const PIECE: u64 = 50_000;
    let play = || Grading::new(lesson, hand).finish(PIECE);
    catch_unwind(std::panic::AssertUnwindSafe(play)).unwrap_or(Err(Trouble::Impossible))
}
