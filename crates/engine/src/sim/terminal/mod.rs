//! The terminal: the containers' shell as a person uses it, on the host or in a container, with `redis-cli` and Docker.
//!
//! A line is a client of the world (`ScriptJob`). It runs in virtual time, and what it does to containers is logged
//! as the actions that a button would take. So a recording holds the line alone, and the page and `SLOTLAB` behave alike.
//!
//! Invariant: what is not simulated says so, in a line that begins with [`NOTE_PREFIX`](crate::shell::NOTE_PREFIX).

mod baseline;
mod container_id;
pub mod docker;
mod files;
mod gaps;
mod image_tags;
mod job;
pub(crate) mod observed;
pub mod procedure;
mod processes;
mod programs;
pub(crate) mod script_errors;
pub(crate) mod unmodelled;

pub(in crate::sim) use job::ScriptJob;

use crate::compose::Caller;
use crate::shapes::action::Place;
use crate::shapes::spec::ContainerIx;
use crate::shell::{ShellSession, SyscallResult, not_simulated};
use docker::task::DockerTask;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// What shells and Docker keep between two lines.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct TerminalState {
    sessions: BTreeMap<Place, ShellSession>,
    /// The project's files as they were last copied to the host, by absolute path.
    copied: BTreeMap<String, Arc<str>>,
    /// Whether every start of a server reads them, and not only `docker start` and `restart`.
    is_mounted: bool,
    /// Whether one of them is known to have changed since it was first copied.
    has_edits: bool,
    /// The procedure, unless another line has started since.
    latest_procedure: Option<crate::sim::ClientId>,
    /// The files that each container's image and mounts had when its shell last looked.
    mounted: BTreeMap<ContainerIx, BTreeMap<String, String>>,
    initial_images: Arc<image_tags::InitialImages>,
    /// How containers were made that a line has started.
    origins: BTreeMap<ContainerIx, Arc<Origin>>,
    /// The names of the networks that `docker network create` made.
    networks: BTreeSet<String>,
    /// The `build:` sections of the images that `docker build` made, as JSON, by name.
    images: BTreeMap<String, String>,
    procedure: Option<procedure::Procedure>,
    errors: Vec<script_errors::ScriptError>,
    /// When the last line began that tried to remove an RDB or AOF file. A printed note would change stored runs.
    skipped_data_removal: Option<crate::words::Time>,
}

/// How a line has read a project.
#[derive(Clone, Debug)]
struct Origin {
    caller: Caller,
    /// A compose file that stands for the line's options.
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
    /// What is piped into it; None if it reads the terminal.
    pub(in crate::sim) input: Option<String>,
    /// Whether it prints to a terminal.
    pub(in crate::sim) tty: bool,
    pub(in crate::sim) variables: BTreeMap<String, String>,
    folder: Option<String>,
    /// Set if its container ends with it: whether that is then removed.
    ends_container: Option<bool>,
}

/// What comes of a program call.
enum Outcome {
    Ended(SyscallResult),
    Spawn(Spawn),
    Task(DockerTask),
    /// It waits for a line at this prompt.
    Prompt(String),
}

/// A program that ends at once with an error.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Failure {
    /// The real program prints this.
    Error(String),
    /// This is not simulated.
    NotSimulated(String),
}

impl From<Failure> for Outcome {
    fn from(failure: Failure) -> Outcome {
        let (code, err) = match failure {
            Failure::Error(text) => (1, format!("{}\n", text.trim_end())),
            Failure::NotSimulated(what) => (127, not_simulated(&what)),
        };
        Outcome::Ended(SyscallResult::Ended { code, out: String::new(), err })
    }
}

impl Outcome {
    fn prints(text: &str) -> Outcome {
        Outcome::Ended(SyscallResult::success(text))
    }

    /// It succeeds, and has something to say on standard error.
    fn notes(err: String) -> Outcome {
        Outcome::Ended(SyscallResult::Ended { code: 0, out: String::new(), err })
    }

    /// It fails if there are errors.
    fn with_errors(out: String, err: String) -> Outcome {
        Outcome::Ended(SyscallResult::Ended { code: i32::from(!err.is_empty()), out, err })
    }
}
