//! The simulated terminal: runs the user's shell command lines on the host or in a container, including `redis-cli` and
//! Docker.
//!
//! Each line runs as a client of the world (`ScriptJob`) in virtual time. Its effects on containers are logged as the
//! same actions that the UI's buttons apply. A recording therefore needs only the line, and the web page and the
//! `SLOTLAB` command behave alike.
//!
//! Invariant: anything that is not simulated is reported in a [`Note`].

mod baseline;
mod child;
pub(crate) mod cli_calls;
mod container_id;
pub mod docker;
mod files;
mod gaps;
mod image_tags;
mod job;
mod job_input;
pub mod observed;
pub mod procedure;
mod processes;
mod programs;
pub mod script_errors;
pub mod unmodelled;

pub(in crate::sim) use job::ScriptJob;

use crate::sim::history::paged::Paged;
use docker::task::DockerTask;
use slotlab_client_tools::cli::{KnownError, Note, OutputPart};
use slotlab_client_tools::compose::Caller;
use slotlab_client_tools::shell::{ShellSession, SyscallResult};
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::ContainerIx;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The shell and Docker state that persists between command lines.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct TerminalState {
    sessions: BTreeMap<Place, ShellSession>,
    /// The project's files as they were last copied to the host, by absolute path.
    copied: BTreeMap<String, Arc<str>>,
    /// Whether every server start rereads the copied files, and not only `docker start` and `docker restart`.
    is_mounted: bool,
    /// Whether a copied file is known to have changed since it was first copied.
    has_edits: bool,
    /// The client of the latest procedure, unless another line has started since.
    latest_procedure: Option<crate::sim::ClientId>,
    /// The files of each container's image and mounts when its shell was last opened.
    mounted: BTreeMap<ContainerIx, BTreeMap<String, String>>,
    initial_images: Arc<image_tags::InitialImages>,
    /// How each container that a command line started was defined.
    origins: BTreeMap<ContainerIx, Arc<Origin>>,
    /// The containers that were made to run one program, as by `docker compose run`.
    one_offs: BTreeSet<ContainerIx>,
    cli_calls: Paged<cli_calls::CliCall>,
    /// The names of the networks that `docker network create` made.
    networks: BTreeSet<String>,
    /// The `build:` sections of the images that `docker build` made, as JSON, by name.
    images: BTreeMap<String, String>,
    procedure: Option<procedure::Procedure>,
    errors: Vec<script_errors::ScriptError>,
    /// The start time of the last line that tried to remove an RDB or AOF file. It is recorded rather than printed,
    /// because a note would change stored runs.
    skipped_data_removal: Option<slotlab_common::primitives::Time>,
}

/// How a command line read the project from which it created containers.
#[derive(Clone, Debug)]
struct Origin {
    caller: Caller,
    /// A generated Compose file that represents the line's options.
    options: String,
    /// The name of the project; None for `docker run`.
    project: Option<String>,
    /// Each service's image.
    images: BTreeMap<String, String>,
}

/// A program that a script starts and waits for.
#[derive(Clone, Debug)]
pub(in crate::sim) struct Spawn {
    pub(in crate::sim) at: Place,
    pub(in crate::sim) argv: Vec<String>,
    /// Its piped input. `None` if it reads from the terminal.
    pub(in crate::sim) input: Option<String>,
    /// Whether it prints to a terminal.
    pub(in crate::sim) tty: bool,
    pub(in crate::sim) variables: BTreeMap<String, String>,
    folder: Option<String>,
    /// Set if its container exits with it. The value says whether the container is then removed.
    ends_container: Option<bool>,
}

/// The result of calling a program: it has finished, or the script must wait for something.
enum Outcome {
    Ended(SyscallResult),
    /// It has finished, and its output reports this error.
    Reported(SyscallResult, KnownError),
    Spawn(Spawn),
    Task(DockerTask),
    /// It waits for a line at this prompt.
    Prompt(String),
}

/// The error of a program that fails immediately.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Failure {
    /// The error message that the real program prints.
    Error(String),
    /// The command or option that is not simulated.
    NotSimulated(String),
    /// The simulator's reasons, where it has no real program's message.
    Notes(Vec<Note>),
}

impl From<Failure> for Outcome {
    fn from(failure: Failure) -> Outcome {
        let (code, stderr) = match failure {
            Failure::Error(text) => (1, vec![error_line(&text)]),
            Failure::Notes(notes) if notes.is_empty() => (1, vec![error_line("")]),
            Failure::Notes(notes) => (1, note_parts(notes)),
            Failure::NotSimulated(what) => {
                (127, vec![OutputPart::Note(Note::not_simulated(&what))])
            }
        };
        Outcome::Ended(SyscallResult::Ended { code, stdout: String::new(), stderr })
    }
}

impl Outcome {
    fn with_output(text: &str) -> Outcome {
        Outcome::Ended(SyscallResult::success(text))
    }

    /// Marks the output of a finished program as the report of `error`.
    fn reporting(self, error: Option<KnownError>) -> Outcome {
        match (self, error) {
            (Outcome::Ended(result), Some(error)) => Outcome::Reported(result, error),
            (outcome, _) => outcome,
        }
    }

    /// A successful result that only shows a note.
    fn note(note: Note) -> Outcome {
        let stderr = vec![OutputPart::Note(note)];
        Outcome::Ended(SyscallResult::Ended { code: 0, stdout: String::new(), stderr })
    }

    /// A result with exit code 1 if `err` is not empty, otherwise 0.
    fn with_errors(stdout: String, err: String) -> Outcome {
        let code = i32::from(!err.is_empty());
        Outcome::Ended(SyscallResult::Ended { code, stdout, stderr: vec![OutputPart::Text(err)] })
    }
}

/// An error message with exactly one line end.
fn error_line(text: &str) -> OutputPart {
    OutputPart::Text(format!("{}\n", text.trim_end()))
}

fn note_parts(notes: Vec<Note>) -> Vec<OutputPart> {
    notes.into_iter().map(OutputPart::Note).collect()
}
