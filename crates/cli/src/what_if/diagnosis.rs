//! Prints the problems that a cluster or project has before any failure is tried, with their remedies.

use super::args::{FixSearch, Format, Tool, WhatIfOptions};
use super::printing::{self, ResultKind};
use crate::{progress, terminal};
use serde_json::Value;
use slotlab_common::i18n::text;
use slotlab_what_if::analysis::Error;
use slotlab_what_if::analysis::outage::{Findings, Outage, project_error};
use slotlab_what_if::analysis::remedy::{EVENTS_PER_CALL, Remedies};

/// The findings, whether they have been printed, and their JSON.
#[derive(Default)]
pub(super) struct DiagnosisOutput {
    pub(super) findings: Findings,
    pub(super) is_printed: bool,
    pub(super) json: Value,
}

impl DiagnosisOutput {
    /// Prints the findings, or keeps them for the JSON.
    pub(super) fn print(&mut self, options: &WhatIfOptions) {
        let findings = &self.findings;
        let is_wanted = |outage: &&Outage| matches!(options.tool, Tool::Check { fix, .. } if fix.runs(outage.is_large()));
        let remedies = || findings.outage.as_ref().filter(is_wanted)?.remedies().map(try_remedies);
        if printing::is_full_text(options) {
            let (layout, remedies) = (printing::layout(options), remedies());
            let kind = if findings.outage.is_some() {
                ResultKind::Failure
            } else {
                ResultKind::InputErrors
            };
            printing::print_result(options, kind, |lines| {
                findings.to_text(layout, remedies.as_ref(), lines)
            });
        } else if options.format == Format::Text {
            terminal::print(&findings.headline(options.lang));
        } else {
            terminal::warn(&findings.headline(options.lang));
        }
        if options.format == Format::Json {
            self.json = findings.json(remedies().as_ref());
            // Programs may rely on a list unless they pass --no-fix.
            let is_asked =
                matches!(options.tool, Tool::Check { fix, .. } if fix != FixSearch::Never);
            if is_asked && self.json["remedies"].is_null() {
                self.json["remedies"] = Value::Array(Vec::new());
            }
        }
        self.is_printed = true;
    }

    /// Prints why there is no verdict, as one of the findings if there are others.
    pub(super) fn print_error(&mut self, error: &Error, options: &WhatIfOptions) {
        if !self.is_printed && self.findings.outage.is_some() && error.no_verdict_reason().is_some()
        {
            self.findings.no_verdict = Some(error.clone());
            self.print(options);
        } else if !self.is_printed || !self.findings.explains(error) {
            terminal::warn(&error.message(options.lang));
        }
        if let Some(path) = options.save_fix.as_ref().filter(|_| self.is_printed) {
            let file = path.display().to_string();
            terminal::warn(&text(options.lang, "outage-not-saved", &[("file", file.into())]));
        }
    }

    /// Fails if an analysis would pass although the project has an error.
    pub(super) fn check_pass(&self, would_pass: bool) -> Result<(), Error> {
        project_error(&self.findings.errors).filter(|_| would_pass).map_or(Ok(()), Err)
    }

    /// Adds the field `diagnosis` to the JSON of a result. Other output stays as it is.
    pub(super) fn add_to(&self, output: String, has_passed: bool) -> String {
        match (!self.json.is_null()).then(|| serde_json::from_str::<Value>(&output)) {
            Some(Ok(mut result)) => {
                (result["diagnosis"], result["passed"]) = (self.json.clone(), has_passed.into());
                format!("{result}\n")
            }
            Some(Err(_)) | None => output,
        }
    }
}

fn try_remedies(mut remedies: Remedies) -> Remedies {
    while !remedies.is_done() {
        if remedies.advance(EVENTS_PER_CALL) {
            let tried = remedies.list().iter().filter(|it| it.outcome.is_some()).count();
            progress::show(Some((tried, remedies.list().len())));
        }
    }
    progress::show(None);
    remedies
}
