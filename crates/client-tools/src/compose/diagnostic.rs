//! A diagnostic about a Compose project, and the place that it points to.

use super::diagnostic_code::{DiagnosticCode, Severity};
use std::sync::Arc;

/// A location in a project file.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct FilePlace {
    /// The file's path in the project.
    pub file: Arc<str>,
    /// Line, from 1; 0 if it is about the file as a whole.
    pub line: u32,
    /// Column in characters, from 1; 0 if it is about the line as a whole.
    pub column: u32,
}

impl FilePlace {
    /// The location of a whole file.
    pub fn file(file: &str) -> FilePlace {
        FilePlace { file: file.into(), line: 0, column: 0 }
    }
    /// A whole line (from 1) of the same file.
    pub fn line(&self, line: u32) -> FilePlace {
        FilePlace { file: self.file.clone(), line, column: 0 }
    }
}

/// An error, warning or hint about a project's files.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Diagnostic {
    /// Where the problem is.
    pub at: FilePlace,
    /// The kind of problem.
    pub code: DiagnosticCode,
    /// The arguments of its message. Each [`DiagnosticCode`] documents its own.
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
        self.code.is_any(&[
            DiagnosticCode::CreateInvalidAddress,
            DiagnosticCode::CreateUnknownNode,
            DiagnosticCode::CreateTooFewMasters,
            DiagnosticCode::CreateUnconfirmed,
            DiagnosticCode::CreateLeavesOut,
        ])
    }

    /// Whether the project lacks its Compose file, or a file that a server needs.
    pub fn is_about_missing_file(&self) -> bool {
        self.missing_file().is_some()
            || self.code.is_any(&[DiagnosticCode::NoComposeFile, DiagnosticCode::ConfigNotMounted])
    }

    /// The path of a file that the project names and lacks.
    pub fn missing_file(&self) -> Option<&str> {
        let is_missing = self.code.is_any(&[
            DiagnosticCode::CreateOutputMissing,
            DiagnosticCode::ConfigMissing,
            DiagnosticCode::EnvFileMissing,
            DiagnosticCode::SourceMissing,
        ]);
        self.arg("file").filter(|_| is_missing)
    }
}
