//! Collects the diagnostics of a project while it is read.

use super::diagnostic::{Diagnostic, FilePlace};
use super::diagnostic_code::{DiagnosticCode, Severity};
use slotlab_common::primitives::order::Arrange;

/// A collector that removes duplicate diagnostics and limits their number.
#[derive(Clone, Debug, Default)]
pub(super) struct Diagnostics(Vec<Diagnostic>);

impl Diagnostics {
    /// The limit on diagnostics, which keeps the list readable when every line has a mistake.
    const MAX: usize = 200;

    /// Codes that are reported once per set of arguments, because one fix covers every affected service.
    const REPORTED_ONCE: [DiagnosticCode; 9] = [
        DiagnosticCode::UnknownImage,
        DiagnosticCode::CommandNotUnderstood,
        DiagnosticCode::ConfigMissing,
        DiagnosticCode::ConfigNotMounted,
        DiagnosticCode::SourceMissing,
        DiagnosticCode::EnvFileMissing,
        DiagnosticCode::VariableMissing,
        DiagnosticCode::PathOutside,
        DiagnosticCode::PathGuessed,
    ];

    /// Adds a diagnostic unless it is a duplicate.
    pub(super) fn add<const N: usize>(
        &mut self,
        at: &FilePlace,
        code: DiagnosticCode,
        args: [(&'static str, String); N],
    ) {
        self.report(at, code, args.into());
    }
    /// Like [`Diagnostics::add`], for arguments that are already in a vector.
    pub(super) fn report(
        &mut self,
        at: &FilePlace,
        code: DiagnosticCode,
        args: Vec<(&'static str, String)>,
    ) {
        let diagnostic = Diagnostic { at: at.clone(), code, args };
        let is_same = |other: &Diagnostic| {
            let is_one_cause =
                other.at == diagnostic.at || code.is_any(&Diagnostics::REPORTED_ONCE);
            other.code == code && other.args == diagnostic.args && is_one_cause
        };
        if self.0.iter().any(is_same) {
            return;
        }
        if self.0.len() < Diagnostics::MAX {
            return self.0.push(diagnostic);
        }
        // A project with an error must not appear to have only warnings.
        let is_error = |it: &Diagnostic| it.severity() == Severity::Error;
        if is_error(&diagnostic)
            && !self.0.iter().any(is_error)
            && let Some(last) =
                self.0.iter_mut().rfind(|it| it.code != DiagnosticCode::LimitExceeded)
        {
            *last = diagnostic;
        }
        self.add_limit(at, "diagnostics", Diagnostics::MAX);
    }
    /// Reports a container that exits at the start. Services that exit in the same way share one diagnostic.
    pub(super) fn add_exit(&mut self, at: &FilePlace, service: &str, code: i32, output: &str) {
        let new = Diagnostic::container_exits(at.clone(), service, code, output);
        match self.0.iter_mut().find(|it| it.code == new.code && it.args[1..] == new.args[1..]) {
            Some(same) if same.args[0].1.split(", ").any(|it| it == service) => {}
            Some(same) => same.args[0].1.extend([", ", service]),
            None => self.report(at, new.code, new.args),
        }
    }
    /// Reports one of Slotlab's own limits, once per unit, even if the list is full.
    pub(super) fn add_limit(&mut self, at: &FilePlace, unit: &'static str, max: usize) {
        let code = DiagnosticCode::LimitExceeded;
        if !self.0.iter().any(|it| it.code == code && it.arg("unit") == Some(unit)) {
            let args = vec![("unit", unit.to_owned()), ("max", max.to_string())];
            self.0.push(Diagnostic { at: at.clone(), code, args });
        }
    }
    /// Adds a diagnostic unless one with this code exists, so that a problem shared by all services is reported once.
    pub(super) fn add_once<const N: usize>(
        &mut self,
        at: &FilePlace,
        code: DiagnosticCode,
        args: [(&'static str, String); N],
    ) {
        if !self.has(code) {
            self.add(at, code, args);
        }
    }
    /// The places of the diagnostics with this code.
    pub(super) fn places(&self, code: DiagnosticCode) -> Vec<FilePlace> {
        self.0.iter().filter(|it| it.code == code).map(|it| it.at.clone()).collect()
    }
    /// Replaces each diagnostic with the result of `replace`, or drops it on `None`.
    pub(super) fn refine(&mut self, mut replace: impl FnMut(Diagnostic) -> Option<Diagnostic>) {
        for diagnostic in std::mem::take(&mut self.0).into_iter().filter_map(&mut replace) {
            if !self.0.contains(&diagnostic) {
                self.0.push(diagnostic);
            }
        }
    }

    /// Whether there is a diagnostic about this file as a whole.
    pub(super) fn has_file_diagnostic(&self, file: &str) -> bool {
        self.0.iter().any(|diagnostic| diagnostic.at == FilePlace::file(file))
    }
    /// Whether there is a diagnostic with this code.
    pub(super) fn has(&self, code: DiagnosticCode) -> bool {
        self.0.iter().any(|diagnostic| diagnostic.code == code)
    }
    /// The diagnostics, sorted by file and line.
    pub(super) fn into_diagnostics(mut self) -> Vec<Diagnostic> {
        self.0.arrange(|a, b| (&a.at, a.severity(), a.code).cmp(&(&b.at, b.severity(), b.code)));
        self.0
    }
}
