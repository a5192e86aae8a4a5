//! The internal diagnostic type for Compose projects. New codes go here, because the released [`Code`] cannot get new
//! variants.
//!
//! The text of a code is `remark-<name>` in `www/locales/*/remarks.ftl`.

use super::{Caller, Code, FilePlace, Files, Reading, Severity};
use crate::model::Spec;

macro_rules! diagnostic_codes {
    ($( $(#[$doc:meta])* $variant:ident = $severity:ident $name:literal; )*) => {
        /// The kind of a diagnostic. A name in braces stands for that argument.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub enum DiagnosticCode {
            /// A code of the public API.
            Released(Code),
            $( $(#[$doc])* $variant, )*
        }

        impl DiagnosticCode {
            /// Every code.
            pub fn all() -> impl Iterator<Item = Self> {
                Code::ALL.iter().copied().map(Self::Released).chain([$(Self::$variant),*])
            }
            /// The code's name, such as `file-too-large`.
            pub const fn name(self) -> &'static str {
                match self {
                    Self::Released(code) => code.name(),
                    $( Self::$variant => $name, )*
                }
            }
            /// The severity of diagnostics with this code.
            pub const fn severity(self) -> Severity {
                match self {
                    Self::Released(code) => code.severity(),
                    $( Self::$variant => Severity::$severity, )*
                }
            }
        }
    };
}

diagnostic_codes! {
    /// The project exceeds Slotlab's limit of `{max}` `{unit}`, and the rest is left out.
    LimitExceeded = Warning "limit-exceeded";
    /// The file is a Kubernetes manifest.
    KubernetesManifest = Error "kubernetes-manifest";
    /// `{key}` names `{file}` as the output of `--cluster create`, but it is not in the project.
    CreateOutputMissing = Error "create-output-missing";
    /// The output that `{key}` names lacks the list of nodes, or has shortened node IDs.
    CreateOutputIncomplete = Error "create-output-incomplete";
    /// The output that `{key}` names lists other nodes than the project has.
    CreateOutputNodes = Error "create-output-nodes";
    /// The project's `--cluster create` cannot produce the pairs in the output that `{key}` names.
    CreateOutputPairs = Error "create-output-pairs";
    /// `{address}`, an argument of `--cluster create`, is not `host:port`.
    CreateInvalidAddress = Error "create-invalid-address";
    /// A line break ends a command, so `{word}`, one of its arguments, is run as a command.
    CommandSplit = Error "command-split";
    /// The server rejects the directive `{line}`, which has a shell variable.
    ConfigVariable = Error "config-variable";
    /// A server must listen on `{address}`, which its container does not have.
    BindForeign = Error "bind-foreign";
    /// A real server exits because of `{directive}`, and prints `{reason}`.
    StartFails = Error "start-fails";
    /// The volume `{volume}` is not declared under the top-level `volumes:`.
    VolumeUndefined = Error "volume-undefined";
    /// The containers of `{service}` exit at the start with `{code}`, after printing `{text}`.
    ContainerExits = Error "container-exits";
    /// The server of `{service}` never starts, although no container has exited.
    ServerNotStarted = Error "server-not-started";
    /// There is no cluster, and the job of `{service}` has exited with `{code}` after printing `{text}`.
    JobFails = Error "job-fails";
    /// There is no cluster, and the job of `{service}` does not end. It last printed `{text}`.
    JobWaits = Error "job-waits";
    /// `replica-priority` is set, which only Sentinel reads.
    ReplicaPriority = Warning "replica-priority";
}

impl DiagnosticCode {
    /// Whether it is one of these released codes.
    pub fn is_any(self, codes: &[Code]) -> bool {
        matches!(self, Self::Released(code) if codes.contains(&code))
    }
}

impl From<Code> for DiagnosticCode {
    fn from(code: Code) -> Self {
        Self::Released(code)
    }
}

impl PartialEq<Code> for DiagnosticCode {
    fn eq(&self, code: &Code) -> bool {
        *self == Self::Released(*code)
    }
}

/// An error, warning or hint about a project's files.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Diagnostic {
    /// Where the problem is.
    pub at: FilePlace,
    /// The kind of problem.
    pub code: DiagnosticCode,
    /// The arguments of its message.
    pub args: Vec<(&'static str, String)>,
}

impl Diagnostic {
    /// The error for a container that exits at the start. It quotes the end of the container's `output`.
    pub fn container_exits(at: FilePlace, service: &str, code: i32, output: &str) -> Diagnostic {
        const MAX_WORDS: usize = 50;
        let words: Vec<&str> = output.split_whitespace().collect();
        let text =
            words[words.len().saturating_sub(MAX_WORDS)..].join(" ").chars().take(1000).collect();
        let args =
            vec![("service", service.to_owned()), ("code", code.to_string()), ("text", text)];
        Diagnostic { at, code: DiagnosticCode::ContainerExits, args }
    }

    /// The value of an argument.
    pub fn arg(&self, name: &str) -> Option<&str> {
        self.args.iter().find(|(key, _)| *key == name).map(|(_, value)| value.as_str())
    }

    /// The severity, which depends only on the code.
    pub fn severity(&self) -> Severity {
        self.code.severity()
    }

    /// The position and severity, such as `compose.yaml:12: warning`.
    pub fn label(&self) -> String {
        let severity = format!("{:?}", self.severity()).to_lowercase();
        match (&*self.at.file, self.at.line) {
            ("", _) => severity,
            (file, 0) => format!("{file}: {severity}"),
            (file, line) => format!("{file}:{line}: {severity}"),
        }
    }

    /// Whether it is about the job that creates the cluster, which runs after the servers have started.
    pub fn is_about_creation(&self) -> bool {
        matches!(self.code, DiagnosticCode::CreateInvalidAddress)
            || self.code.is_any(&[
                Code::CreateUnknownNode,
                Code::CreateTooFewMasters,
                Code::CreateUnconfirmed,
                Code::CreateLeavesOut,
            ])
    }

    /// Whether the project lacks its Compose file, or a file that a server needs.
    pub fn is_about_missing_file(&self) -> bool {
        self.missing_file().is_some()
            || self.code.is_any(&[Code::NoComposeFile, Code::ConfigNotMounted])
    }

    /// The path of a file that the project names and lacks.
    pub fn missing_file(&self) -> Option<&str> {
        let is_missing = self.code == DiagnosticCode::CreateOutputMissing
            || self.code.is_any(&[Code::ConfigMissing, Code::EnvFileMissing, Code::SourceMissing]);
        self.arg("file").filter(|_| is_missing)
    }
}

/// A project that was read. It dereferences to the released [`Reading`].
#[derive(Clone, PartialEq, Debug)]
pub struct LoadedProject {
    /// The specification and settings. Its `remarks` are only for users of the API.
    pub reading: Reading,
    /// All diagnostics, sorted by file and line.
    pub diagnostics: Vec<Diagnostic>,
}

impl LoadedProject {
    /// Reads a project without any environment or options.
    pub fn read(files: &Files) -> LoadedProject {
        LoadedProject::read_for(&Caller::default(), files, None)
    }

    /// Reads a project for a `docker compose` invocation. It joins the containers of `running`.
    pub fn read_for(caller: &Caller, files: &Files, running: Option<&Spec>) -> LoadedProject {
        super::read_with(caller, files, running)
    }
}

impl std::ops::Deref for LoadedProject {
    type Target = Reading;
    fn deref(&self) -> &Reading {
        &self.reading
    }
}
