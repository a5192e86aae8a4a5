//! Records a served run (its spec, its seed, and every action with its time), and implements `slotlab replay`, `link`
//! and `export`.

use crate::output;
use crate::terminal;
use slotlab_app::labs::sharing::view::share_dialog::length_warning;
use slotlab_app::simulation::console::view::transcript;
use slotlab_app::simulation::run::replay::Replay;
use slotlab_client_tools::compose::labs::{self, BuiltInLab};
use slotlab_common::i18n::Lang;
use slotlab_common::model::Spec;
use slotlab_common::primitives::{Seed, Time};
use slotlab_engine::export;
use slotlab_engine::script::{fingerprint, line, recording_error, summaries};
use slotlab_engine::sim::availability::AvailabilitySamples;
use slotlab_engine::sim::{Action, ActionResult, Entry, Log, Refusal, World};
use slotlab_engine::story::Stories;
use slotlab_engine::timeline::check::MAX_ACTIONS;
use slotlab_engine::timeline::link::{MAX_JSON_BYTES, MAX_LINK_LEN, URL_PREFIX};
use slotlab_engine::timeline::{Recording, RecordingError};
use slotlab_what_if::redact::redact;
use std::fmt::Write;
use std::path::Path;

/// The bytes of JSON around each action: its time, brackets and commas.
const ACTION_OVERHEAD_BYTES: usize = 20;
/// The bytes of JSON reserved for the fields that are set when a recording ends.
const TRAILER_BYTES: usize = 100;

/// A recording in progress. It stops at the largest size that can be loaded again, so clients cannot fill the memory
/// with it.
#[derive(Clone, Debug)]
pub(crate) struct Recorder {
    recording: Recording,
    start: Time,
    /// The bytes of JSON that are left. `None` once the recording is full.
    bytes_left: Option<usize>,
}

impl Recorder {
    /// Starts an empty recording.
    pub(crate) fn new(spec: &Spec, seed: Seed) -> Recorder {
        let recording = Recording::new(spec.clone(), seed);
        let room = Some(MAX_JSON_BYTES.saturating_sub(recording.to_json().len() + TRAILER_BYTES));
        Recorder { recording, start: spec.start, bytes_left: room }
    }

    /// Applies and records an action, and runs the events that are due at the same time, as a replay will. A refused
    /// action is not recorded, since it changed nothing.
    pub(crate) fn apply_action(
        &mut self,
        world: &mut World,
        action: &Action,
        log: &mut dyn Log,
    ) -> Result<ActionResult, Refusal> {
        let now = world.now();
        world.run_until(now, log);
        let left = self.bytes_left_after(action);
        if self.bytes_left.is_some() && left.is_none() {
            self.end(world);
        }
        let result = world.apply(action, log)?;
        if left.is_some() {
            self.bytes_left = left;
            self.recording.actions.push((now.micros_since(self.start), action.clone()));
        }
        world.run_until(now, log);
        Ok(result)
    }

    fn bytes_left_after(&self, action: &Action) -> Option<usize> {
        let room = self.bytes_left.filter(|_| self.recording.actions.len() < MAX_ACTIONS)?;
        room.checked_sub(serde_json::to_vec(action).ok()?.len() + ACTION_OVERHEAD_BYTES)
    }

    fn end(&mut self, world: &World) {
        (self.recording, self.bytes_left) = (self.snapshot(world), None);
        let count = self.recording.actions.len();
        terminal::log_line(format_args!(
            "slotlab: the recording is full and ends here, after {count} actions"
        ));
    }

    /// The redacted recording up to now, or up to the point where it became full. All events that are due now must have been
    /// run.
    pub(crate) fn snapshot(&self, world: &World) -> Recording {
        let mut recording = self.recording.clone();
        if self.bytes_left.is_some() {
            recording.at = world.now().micros_since(self.start);
            recording.fingerprint = Some(fingerprint(world, &[]));
        }
        redact(recording).0
    }

    /// Writes the recording to a file, and returns a summary of what was written.
    pub(crate) fn save(&self, world: &World, path: &Path) -> Result<String, String> {
        let recording = self.snapshot(world);
        output::write_named(path, &recording.to_json())?;
        let end = if self.bytes_left.is_some() {
            fingerprint_text(world)
        } else {
            "until it was full".into()
        };
        Ok(format!("{}: {} actions, {end}", path.display(), recording.actions.len()))
    }
}

/// The page that `cargo xtask serve` opens.
pub(crate) const DEFAULT_PAGE: &str = "http://127.0.0.1:8080/";

/// The URL that opens a recording in `page`. An error is a sentence for the user.
pub(crate) fn link(recording: &Recording, page: &str) -> Result<String, String> {
    let link = recording.to_short_link();
    if MAX_LINK_LEN < link.len() {
        return Err(format!(
            "the link would have {} characters, and the limit is {MAX_LINK_LEN}; \
             drop the recording file on the page instead",
            link.len()
        ));
    }
    // Report here any recording that the page would refuse.
    recording.check().map_err(|error| error_message(&error))?;
    Ok(format!("{}{link}", page.split('#').next().unwrap_or_default()))
}

/// `slotlab link`: the link to a recorded file, on a line.
pub(crate) fn link_to(path: &Path, page: &str) -> Result<String, String> {
    let with_path = |error: String| format!("{}: {error}", path.display());
    let text = read_text(path).map_err(with_path)?;
    let recording = Recording::read(&text).map_err(|error| with_path(error_message(&error)))?;
    let address = link(&redact(recording).0, page).map_err(with_path)?;
    if let Some(warning) = length_warning(Lang::En, &address) {
        terminal::log_line(format_args!("slotlab: {warning}"));
    }
    Ok(address + "\n")
}

/// The input's name in an error. A link is cut short, so that the reason stays in view.
fn name(path: &Path) -> String {
    const MAX_LINK_CHARS: usize = 60;
    let text = path.to_string_lossy();
    let end =
        text.char_indices().nth(MAX_LINK_CHARS).filter(|_| !path.exists() && text.contains('#'));
    end.map_or_else(|| text.to_string(), |(at, _)| format!("{}…", &text[..at]))
}

fn error_message(error: &RecordingError) -> String {
    let (description, advice) = recording_error(Lang::En, error);
    // The page's advice for its limits is to use `slotlab replay`, which makes no sense here.
    if advice.contains("slotlab replay") { description } else { format!("{description} {advice}") }
}

/// `slotlab replay`: replays a recorded file or link, and prints its log, a summary of each failure, and its final
/// fingerprint. It then fails if that differs from the recorded fingerprint.
pub(crate) fn replay(path: &Path, print: fn(&str) -> Result<(), String>) -> Result<(), String> {
    let with_path = |error: String| format!("{}: {error}", name(path));
    let recording = read(path).map_err(with_path)?;
    let ReplayState { world, log, service_history } =
        play(&recording).map_err(|error| with_path(error.to_string()))?;
    let mut output = String::new();
    for entry in &log {
        // Writing to a string cannot fail.
        _ = writeln!(output, "{}", line(&world, entry));
    }
    let mut stories = Stories::default();
    stories.read(&world, &log, &service_history.list);
    output += &summaries(&world, &stories, Lang::En, false);
    _ = writeln!(output, "{}", fingerprint_text(&world));
    print(&output)?;
    match (recording.fingerprint, fingerprint(&world, &[])) {
        (Some(recorded), reached) if recorded != reached => Err(with_path(format!(
            "the replay reached fingerprint {reached:016x}, but {recorded:016x} was recorded: \
             the recording was edited, or another version of Slotlab made it"
        ))),
        _ => Ok(()),
    }
}

/// `slotlab export`: writes a recorded run as a project folder for real containers.
pub(crate) fn export(path: &Path, folder: &Path) -> Result<(), String> {
    let recording = read(path).map_err(|error| format!("{}: {error}", name(path)))?;
    let run_context = recording.context.as_deref();
    let built_in = run_context
        .and_then(|run_context| labs::find(&run_context.built_in_lab))
        .map(BuiltInLab::files);
    let files = built_in.or_else(|| Some(run_context?.files.clone())).unwrap_or_default();
    let mut replay = Replay::new(recording);
    let run = loop {
        if let Some(run) = replay.play().map_err(|error| error_message(&error))? {
            break run;
        }
    };
    let mut files = export::folder(&files, run.world(), run.log(), Lang::En);
    files.push((export::TRANSCRIPT.into(), transcript(Lang::En, &run)));
    output::write_new(files.into_iter().map(|(name, text)| (folder.join(name), text)).collect())?;
    terminal::log_line(format_args!("slotlab: wrote {}", folder.display()));
    Ok(())
}

/// Reads a recording from a file, or from a link given in place of the path.
fn read(path: &Path) -> Result<Recording, String> {
    let link = path.to_str().filter(|text| text.contains(URL_PREFIX));
    if let Some(link) = link {
        return Recording::read(link).map_err(|error| error_message(&error));
    }
    let text = read_text(path)?;
    Recording::read(&text).map_err(|error| error_message(&error))
}

/// Reads a recording's file. The size limit is doubled to allow for UTF-16.
pub(crate) fn read_text(path: &Path) -> Result<String, String> {
    crate::text_file::read(path, 2 * MAX_JSON_BYTES as u64)
}

/// The world's fingerprint as text, which shows whether a replay reached the same state.
pub(crate) fn fingerprint_text(world: &World) -> String {
    format!("fingerprint {:016x}", fingerprint(world, &[]))
}

/// The state of a recording's replay.
struct ReplayState {
    world: World,
    log: Vec<Entry>,
    /// The history of which slots were served.
    service_history: AvailabilitySamples,
}

impl ReplayState {
    fn run_until(&mut self, at: Time) {
        while self.world.step_event(at, &mut self.log) {
            self.service_history.sample(&self.world);
        }
        self.world.run_until(at, &mut self.log);
    }
}

fn play(recording: &Recording) -> Result<ReplayState, Refusal> {
    let world = World::new(&recording.spec, recording.seed);
    let mut state =
        ReplayState { world, log: Vec::new(), service_history: AvailabilitySamples::default() };
    let start = recording.spec.start;
    for (since, action) in &recording.actions {
        let at = start.plus_micros(*since).max(state.world.now());
        state.run_until(at);
        state.world.apply(action, &mut state.log)?;
        state.service_history.sample(&state.world);
        state.run_until(at);
    }
    state.run_until(start.plus_micros(recording.at));
    Ok(state)
}
