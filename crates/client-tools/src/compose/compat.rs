//! Converts between a [`Diagnostic`] and the released [`Remark`].

use super::diagnostic::{Diagnostic, DiagnosticCode};
use super::diagnostics::{Code, Remark};
use super::model::CREATE_OUTPUT;

/// Diagnostics that were released as another code with a fixed argument. New codes need no row.
const RELEASED_AS: [(DiagnosticCode, Code, &str, &str); 7] = [
    (DiagnosticCode::ConfigVariable, Code::ConfigFatal, "cause", "variable"),
    (DiagnosticCode::CommandSplit, Code::CommandNotUnderstood, "cause", "line-break"),
    (DiagnosticCode::KubernetesManifest, Code::NoServices, "format", "kubernetes"),
    (DiagnosticCode::CreateOutputMissing, Code::SourceMissing, "key", CREATE_OUTPUT),
    (DiagnosticCode::CreateOutputIncomplete, Code::WrongType, "wanted", "create-output"),
    (DiagnosticCode::CreateOutputNodes, Code::WrongType, "wanted", "create-nodes"),
    (DiagnosticCode::CreateOutputPairs, Code::WrongType, "wanted", "create-pairs"),
];

impl Diagnostic {
    /// The released form; `None` if no release reported this problem.
    pub fn to_released(&self) -> Option<Remark> {
        let Diagnostic { at, code, mut args } = self.clone();
        if code == DiagnosticCode::CreateInvalidAddress {
            args.push(("first", self.arg("address")?.to_owned()));
            return Some(Remark { at, code: Code::CreateUnknownNode, args });
        }
        if let DiagnosticCode::Released(code) = code {
            return Some(Remark { at, code, args });
        }
        let (_, code, name, value) = RELEASED_AS.into_iter().find(|row| row.0 == code)?;
        if self.arg(name).is_none() {
            args.push((name, value.to_owned()));
        }
        Some(Remark { at, code, args })
    }

    /// The diagnostic that a released one stands for.
    pub fn from_released(diagnostic: &Remark) -> Diagnostic {
        let Remark { at, code, args } = diagnostic.clone();
        let plain = Diagnostic { at, code: code.into(), args };
        let row = RELEASED_AS
            .into_iter()
            .find(|&(_, released, name, value)| released == code && plain.arg(name) == Some(value));
        Diagnostic { code: row.map_or(plain.code, |row| row.0), ..plain }
    }
}
