//! `slotlab grade`: replays the hand-ins of a class, and prints a gradebook or the table of one exercise.
//!
//! It uses the same grader as the page, on one thread per core. A hand-in that makes the engine panic is refused, and
//! the others are still graded.

pub(crate) mod exercises;
mod feedback;
mod inputs;
mod roster;

pub(crate) use feedback::FeedbackArgs;
pub(crate) use roster::RosterArgs;

use crate::progress;
use crate::terminal;
use slotlab_app::classroom::gradebook::Grader;
use slotlab_app::classroom::owner_prompts;
use slotlab_app::classroom::view::command_line::roster::{replace_grades, upload_advice};
use slotlab_app::classroom::view::command_line::{results, submitters};
use slotlab_app::classroom::view::{gradebook, outside_work};
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::Upload;
use std::ffi::OsString;

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;
use std::process::ExitCode;
use std::sync::{Mutex, PoisonError, mpsc};
use std::thread;

/// The options of `slotlab grade`.
#[derive(Clone, Debug, Default)]
pub(crate) struct GradeOptions {
    /// Folders, files with hand-ins, or hand-ins themselves.
    pub(crate) inputs: Vec<OsString>,
    /// The exercises to grade, as files, links or lesson names. If empty, all that the hand-ins name.
    pub(crate) exercises: Vec<String>,
    /// The students whose work outside the assignment counts.
    pub(crate) accepted: Vec<String>,
    /// Assignments of unmatched hand-ins to students, as `NAME=STUDENT`.
    pub(crate) matches: Vec<String>,
    pub(crate) roster: Option<RosterArgs>,
    pub(crate) feedback: FeedbackArgs,
    /// Whether one exercise is printed as a gradebook too.
    pub(crate) gradebook: bool,
    /// Whether the output is CSV.
    pub(crate) csv: bool,
    /// The language of the table.
    pub(crate) lang: Lang,
}

/// Grades a class. Returns the text to print, and an exit code that is a failure if an exercise is missing from the
/// results.
pub(crate) fn grade(options: &GradeOptions) -> Result<(String, ExitCode), String> {
    let Some(file) = &options.feedback.file else { return output(options) };
    let roster = options.roster.iter().filter_map(|it| it.file.as_deref());
    let inputs = options
        .inputs
        .iter()
        .map(Path::new)
        .chain(options.exercises.iter().map(Path::new))
        .chain(roster);
    if file
        .canonicalize()
        .is_ok_and(|file| inputs.flat_map(Path::canonicalize).any(|it| file.starts_with(it)))
    {
        return Err(format!("{} is also an input: give --output another name", file.display()));
    }
    let (text, code) = output(options)?;
    crate::output::write_named(file, &text)?;
    Ok((String::new(), code))
}

fn output(options: &GradeOptions) -> Result<(String, ExitCode), String> {
    let lang = options.lang;
    let library = exercises::built_in(lang);
    let (mut selected, mut assignments) = (Vec::new(), Vec::new());
    let uploads = inputs::read(&options.inputs);
    for which in &options.exercises {
        let (exercises, assignment) =
            exercises::find(which, &library, uploads.as_deref().unwrap_or_default(), lang)?;
        selected.extend(exercises);
        assignments.extend(assignment.map(|it| Upload::of_text("", it.to_link())));
    }
    let mut grader = results::grader(library.assignable(lang).cloned().collect(), &selected);
    grader.add(&assignments);
    match &options.roster {
        Some(roster) => roster.load(lang, &mut grader, uploads?)?,
        None => grader.add(&uploads?),
    }
    owner_prompts::group_export_error(lang, &grader).map_or(Ok(()), Err)?;
    submitters::apply_matches(lang, &mut grader, &options.matches)?;
    replay_all(&mut grader);
    results::accept_outside(lang, &mut grader, &options.accepted)?;
    let mut summary = gradebook::input_summary(lang, &grader);
    summary += &outside_work::outside_report(lang, &grader);
    summary += &submitters::report(lang, &grader);
    if !grader.has_hand_ins() {
        let advice = "no hand-in found: each starts with handin=";
        return Err(format!("{advice}\n{summary}").trim_end().to_owned());
    }
    if let Some(roster) = &options.roster {
        summary += &(gradebook::roster_report(lang, &grader).join("\n") + "\n");
        if roster.overwrite {
            replace_grades(lang, &mut grader);
        }
        if roster.upload {
            // The file has no place for the gradebook's notes, such as an opened solution.
            terminal::log(format_args!("{}\n{summary}", gradebook::plain_text(lang, &grader)));
            return Ok((upload(options, &grader)?, ExitCode::SUCCESS));
        }
    }
    let missing = gradebook::missing_exercises(lang, &grader);
    let code = if missing.is_some() { ExitCode::FAILURE } else { ExitCode::SUCCESS };
    summary.extend(missing.map(|line| line + "\n"));
    let wants_details = !options.gradebook && options.roster.is_none();
    let feedback = options.feedback.output(lang, &grader, options.csv)?;
    let table = feedback.unwrap_or_else(|| match (&selected[..], wants_details, options.csv) {
        ([exercise], true, is_csv) => results::results_table(lang, &grader, exercise, is_csv),
        (.., true) => gradebook::csv(lang, &grader),
        (.., false) => gradebook::plain_text(lang, &grader),
    });
    if options.csv || options.feedback.links {
        terminal::log(&summary);
        return Ok((table, code));
    }
    Ok((format!("{table}\n{summary}"), code))
}

/// The roster with scores as CSV, for `--upload`. Advice goes to standard error.
fn upload(options: &GradeOptions, grader: &Grader) -> Result<String, String> {
    if grader.has_unreadable_handouts() {
        return Err("scores may be too high without the unreadable assignment or exercise above: replace or remove it".into());
    }
    let site = options.feedback.site.as_deref();
    let advice = upload_advice(options.lang, grader, site.is_some());
    let csv =
        gradebook::upload_csv(options.lang, grader, site.map(gradebook::FeedbackTarget::Site))
            .map_err(|reason| format!("{reason}\n{advice}").trim_end().to_owned())?;
    terminal::log_line(&advice);
    Ok(csv)
}

fn replay_all(grader: &mut Grader) {
    let jobs: Vec<_> = std::iter::from_fn(|| grader.next_job()).collect();
    let jobs = Mutex::new(jobs.into_iter());
    let next = || jobs.lock().unwrap_or_else(PoisonError::into_inner).next();
    let (sender, results) = mpsc::channel();
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            let (sender, next) = (sender.clone(), &next);
            scope.spawn(move || {
                while let Some(job) = next() {
                    let refusal = job.refusal();
                    let graded = catch_unwind(AssertUnwindSafe(|| job.grade()));
                    sender
                        .send(graded.unwrap_or(refusal))
                        .expect("the receiver outlives the scope");
                }
            });
        }
        drop(sender);
        for graded in &results {
            grader.finish_job(graded);
            progress::show_or_log("graded", grader.progress());
        }
    });
}
