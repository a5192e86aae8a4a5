//! Runs a user's shell script on the simulated host, as `bash script.sh` would run in the project's folder.
//!
//! To set up a project whose configuration the script may generate:
//!
//! 1. Read and start the project from [`Script::prepare_files`].
//! 2. [`Script::run`] the same script in that world.
//! 3. Make any later script from [`Script::files_after`].

use serde::{Deserialize, Serialize};
use slotlab_client_tools::compose::{self, Caller, Files, HOST_FOLDER};
use slotlab_client_tools::shell::{check_syntax, program};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{Millis, Seed, Time};
use slotlab_engine::sim::terminal::procedure::{self, MAX_CALLS, Procedure, ProcedureEnd};
use slotlab_engine::sim::{Action, World};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// The longest simulated time that a script may take.
pub(crate) const MAX_DURATION: Millis = procedure::MAX_DURATION;
const MAX_BYTES: usize = 256 << 10;
/// Programs and commands that use the project without naming a file.
const READERS: [&str; 8] =
    ["docker", "docker-compose", "make", "ls", "find", "rewrite", "REWRITE", "set-timeout"];

/// A bash script that prepares or changes a cluster.
#[derive(Clone, Eq, Debug, Serialize, Deserialize)]
pub struct Script {
    pub(crate) text: String,
    /// The project's files that it may need, by their paths in the project.
    pub(crate) files: BTreeMap<String, String>,
    /// Whether its lines ended with a carriage return, which bash does not accept.
    #[serde(default)]
    pub(crate) had_crlf: bool,
}

/// Scripts that differ only in their line endings run alike here, and are equal.
impl PartialEq for Script {
    fn eq(&self, other: &Script) -> bool {
        self.text == other.text && self.files == other.files
    }
}

/// The progress of a running script.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Progress {
    /// How many programs and sleeps it has started. The shell's own text programs do not count.
    pub calls: u64,
    /// The running line, from 1. Inside a function it is a line of that function.
    pub line: u32,
    /// The top-level line that called the function.
    pub caller: Option<u32>,
    /// Its result, once it has ended.
    pub end: Option<Result<(), ScriptError>>,
}

/// Why a script cannot run, or did not succeed. Lines count from 1.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum ScriptError {
    /// It has no command.
    Empty,
    /// It has more than `max` bytes.
    TooLarge { max: usize },
    /// It has a syntax error, or syntax that is not simulated.
    Syntax { line: u32 },
    /// It reached a program, an option or a construct that is not simulated.
    NotSimulated {
        line: u32,
        #[serde(rename = "what")]
        feature: String,
    },
    /// It asked for input.
    WaitsForInput { line: u32 },
    /// It exceeded the limit on simulated time, on programs or on shell commands.
    NeverEnds { line: u32 },
    /// It exited with a `code` other than 0. `output` is its last error message, and may be empty.
    Failed { line: u32, code: i32, output: String },
}

impl Script {
    /// Reads a script of at most 256 KiB that runs in the project with these `files`.
    ///
    /// # Errors
    /// If it is empty, too large, or not a shell script that can be parsed.
    #[inline(never)]
    pub fn new(text: &str, files: &Files) -> Result<Script, ScriptError> {
        let text = slotlab_common::model::files::split_encoding(text).1;
        let had_crlf = text.contains("\r\n") || text.contains('\r') && !text.contains('\n');
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        let text = if text.contains('\n') { text } else { text.replace('\r', "\n") };
        if MAX_BYTES < text.len() {
            return Err(ScriptError::TooLarge { max: MAX_BYTES });
        }
        let is_shell = |word| ["sh", "bash", "ash", "dash"].contains(&program(word));
        if let Some(shebang) = text.lines().next().and_then(|line| line.strip_prefix("#!"))
            && !shebang.split_whitespace().any(is_shell)
        {
            return Err(ScriptError::NotSimulated {
                line: 1,
                feature: shebang.trim().chars().take(80).collect(),
            });
        }
        match check_syntax(&text) {
            Ok(true) => Ok(Script { files: needed_files(&text, files), text, had_crlf }),
            Ok(false) => Err(ScriptError::Empty),
            Err(line) => Err(ScriptError::Syntax { line }),
        }
    }

    /// Makes its `docker compose` commands use the files, profiles and variables with which the project was opened.
    #[must_use]
    pub fn with_caller(mut self, caller: &Caller) -> Script {
        let yaml =
            self.files.iter().filter(|(path, _)| path.ends_with(".yml") || path.ends_with(".yaml"));
        let references = yaml.flat_map(|(_, text)| text.split('$').skip(1));
        let is_end = |letter: char| !letter.is_alphanumeric() && letter != '_';
        let used: BTreeSet<&str> =
            references.filter_map(|it| it.trim_start_matches('{').split(is_end).next()).gather();
        let variables = caller.variables.iter().map(|(name, value)| (name.as_str(), value.clone()));
        let variables =
            variables.filter(|(name, _)| used.contains(name) || name.starts_with("COMPOSE_"));
        let options = [
            ("COMPOSE_FILE", caller.files.join(":")),
            ("COMPOSE_PROFILES", caller.profiles.join(",")),
        ];
        let mut lines: String = caller
            .env_files
            .iter()
            .filter_map(|path| Some(format!("{}\n", self.files.get(path)?)))
            .collect();
        for (name, value) in variables.chain(options.into_iter().filter(|it| !it.1.is_empty())) {
            lines += &format!("{name}='{}'\n", value.replace('\'', "\\'"));
        }
        if !lines.is_empty() && !self.files.is_empty() {
            self.files.entry(".env".into()).or_default().extend(["\n", &lines]);
        }
        self
    }

    /// The actions that start it, in order.
    pub fn actions(&self) -> Vec<Action> {
        let file = |(name, text): (&String, &String)| {
            let outside = name.strip_prefix(HOST_FOLDER).filter(|path| path.starts_with('/'));
            (outside.map_or_else(|| format!("./{name}"), str::to_owned), Some(text.clone()))
        };
        let mut actions = Action::mount_files(self.files.iter().map(file).collect());
        actions.push(Procedure::action(&self.text));
        actions
    }

    /// What a message about its run on `spec` must not show.
    pub fn secrets(&self, spec: &slotlab_common::model::Spec) -> crate::redact::Secrets {
        crate::redact::Secrets::of(spec, self.actions())
    }

    /// A line without its indentation; empty if there is none with this number.
    pub(crate) fn line(&self, number: u32) -> &str {
        self.text.lines().nth((number as usize).wrapping_sub(1)).unwrap_or_default().trim()
    }

    /// Runs it to its end, for at most 30 simulated minutes and 50,000 programs.
    ///
    /// # Errors
    /// If it fails, does not end, asks for input, or reaches anything that is not simulated.
    pub fn run(&self, world: &mut World) -> Result<(), ScriptError> {
        self.run_while(world, |_| true);
        let Progress { line, end, .. } = Script::progress(world);
        end.unwrap_or(Err(ScriptError::NeverEnds { line }))
    }

    fn run_while(&self, world: &mut World, should_continue: fn(&World) -> bool) {
        let deadline = world.now() + MAX_DURATION;
        for action in self.actions() {
            world.apply(&action, &mut ()).expect("the host can always run a job");
        }
        while Script::progress(world).end.is_none() && should_continue(world) {
            if !world.step_event(deadline, &mut ()) {
                return world.run_until(deadline, &mut ());
            }
        }
    }

    /// The project's files when the script first starts a container or contacts a server. [`Script::run`] reports its
    /// errors.
    pub fn prepare_files(&self, files: &Files) -> Files {
        let project = compose::read(files).lab.project;
        let empty = Spec::loopback(Time::from_unix_s(1_700_000_000), &Config::default(), &[]);
        let mut world = World::new(&Spec { project, ..empty }, Seed(1));
        self.run_while(&mut world, |world| {
            world.spec().containers.is_empty()
                && world.procedure().is_some_and(|it| !it.has_connected)
        });
        Script::files_after(&world, files)
    }

    /// The project's files with the changes that scripts have made in `world`.
    pub fn files_after(world: &World, files: &Files) -> Files {
        world.changed_project(files)
    }

    /// The progress of the script that was started last in `world`.
    pub fn progress(world: &World) -> Progress {
        let Some(procedure) = world.procedure() else { return Progress::default() };
        let line = procedure.position.line;
        let end = procedure.end(world.now()).map(|end| match end.clone() {
            ProcedureEnd::Exited(0, _) => Ok(()),
            ProcedureEnd::Exited(code, message) => {
                let output = message.map(|it| it.english_text()).unwrap_or_default();
                Err(ScriptError::Failed { line, code, output })
            }
            ProcedureEnd::NotSimulated(feature) => Err(ScriptError::NotSimulated { line, feature }),
            ProcedureEnd::WaitsForInput => Err(ScriptError::WaitsForInput { line }),
            _ => Err(ScriptError::NeverEnds { line }),
        });
        Progress { calls: procedure.calls, line, caller: procedure.position.caller, end }
    }

    /// The errors that the last script in `world` ignored without testing for them, at most one (the first) for each
    /// line.
    pub fn warnings(world: &World) -> Vec<(u32, String)> {
        let warnings = world.procedure().into_iter().flat_map(|it| &it.warnings);
        warnings.map(|(line, error)| (*line, error.english_text())).collect()
    }
}

/// The files that a script may read, itself or through Compose.
fn needed_files(text: &str, files: &Files) -> BTreeMap<String, String> {
    let is_separator = |letter: char| !letter.is_alphanumeric() && !"._-*".contains(letter);
    let code = text.lines().filter(|line| !line.trim_start().starts_with('#'));
    let words: BTreeSet<&str> = code
        .flat_map(|line| line.split(is_separator))
        .map(|word| word.trim_start_matches('-'))
        .gather();
    let is_named = |path: &str| {
        let extension = path.rfind('.').map(|at| &path[at..]);
        path.split('/')
            .any(|name| words.contains(name) || name.contains(' ') && text.contains(name))
            || extension.is_some_and(|it| words.contains(it) || words.contains(&*format!("*{it}")))
    };
    if !READERS.iter().any(|it| words.contains(it)) && !files.iter().any(|(path, _)| is_named(path))
    {
        return BTreeMap::new();
    }
    let mentioned = compose::mentioned(files, text);
    let is_yaml = |path: &str| path.ends_with(".yml") || path.ends_with(".yaml");
    let is_compose = |path, text: &str| is_yaml(path) && text.contains("services:");
    let needed = files.iter().filter(|&(path, text)| {
        mentioned.contains(path) || is_named(path) || is_compose(path, text)
    });
    needed.map(|(path, text)| (path.to_owned(), text.to_owned())).gather()
}

impl ScriptError {
    /// The error message in `lang`. `Display` gives it in English.
    #[inline(never)]
    pub fn message(&self, lang: Lang) -> String {
        let line_arg = |line: &u32| ("line", line.to_string().into());
        match self {
            ScriptError::Empty => word(lang, "procedure-empty"),
            ScriptError::TooLarge { max } => {
                text(lang, "procedure-too-large", &[("max", (*max as u64 >> 10).into())])
            }
            ScriptError::Syntax { line } => text(lang, "procedure-syntax", &[line_arg(line)]),
            ScriptError::NotSimulated { line, feature } => text(
                lang,
                "procedure-not-simulated",
                &[line_arg(line), ("what", feature.as_str().into())],
            ),
            ScriptError::WaitsForInput { line } => text(lang, "procedure-input", &[line_arg(line)]),
            ScriptError::NeverEnds { line } => {
                let minutes = ("minutes", (MAX_DURATION.0 / 60_000).into());
                text(
                    lang,
                    "procedure-never-ends",
                    &[line_arg(line), minutes, ("calls", MAX_CALLS.into())],
                )
            }
            ScriptError::Failed { line, code, output } => {
                let id =
                    if output.is_empty() { "procedure-failed" } else { "procedure-failed-with" };
                text(
                    lang,
                    id,
                    &[
                        line_arg(line),
                        ("code", code.to_string().into()),
                        ("output", output.as_str().into()),
                    ],
                )
            }
        }
    }
}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message(Lang::En))
    }
}

impl std::error::Error for ScriptError {}
