//! Combines everything that is wrong before any failure is tried into one list, with causes before their consequences.

use super::Outage;
use crate::analysis::Error;
use crate::analysis::remedy::Remedies;
use serde::Serialize;
use serde_json::{Value, json};
use slotlab_client_tools::compose::{Diagnostic, Severity};
use slotlab_common::i18n::{Lang, text};
use slotlab_engine::diagnosis::SelfRecovery;

/// The problems with an input. The default has none.
#[derive(Debug, Default)]
pub struct Findings {
    /// The errors in a project's files.
    pub errors: Vec<Diagnostic>,
    /// The diagnosis of the cluster, if it is broken or at risk.
    pub outage: Option<Outage>,
    /// Why the analysis has stopped.
    pub no_verdict: Option<Error>,
}

/// One finding. The fields are those of the JSON output.
#[derive(Serialize)]
pub(super) struct Entry {
    pub(super) cause: &'static str,
    pub(super) nodes: Vec<String>,
    pub(super) text: String,
    pub(super) evidence: Vec<Quote>,
}

/// A piece of evidence from a node's reply to a command.
#[derive(Serialize)]
pub(super) struct Quote {
    pub(super) node: String,
    pub(super) command: &'static str,
    pub(super) text: String,
}

impl Entry {
    fn new(cause: &'static str, text: String) -> Entry {
        Entry { cause, nodes: Vec::new(), text, evidence: Vec::new() }
    }
}

impl Findings {
    /// Whether requests to the cluster fail.
    pub fn is_down(&self) -> bool {
        self.outage.as_ref().is_some_and(Outage::is_down)
    }

    /// The state of the cluster, or else the first finding.
    pub fn headline(&self, lang: Lang) -> String {
        let first = || self.entries(lang).into_iter().next().map(|it| it.text).unwrap_or_default();
        match self.state(lang) {
            Some(state) if self.errors.is_empty() => state,
            Some(state) => format!("{state} {}", first()),
            None => text(lang, "what-if-no-verdict", &[("reason", first().into())]),
        }
    }

    /// What is wrong with a cluster that still serves every slot: its state, and the first finding.
    pub fn present_problem(&self, lang: Lang) -> Option<String> {
        let (state, first) = (self.state(lang)?, self.entries(lang).into_iter().next()?);
        Some(format!("{state} {}", first.text))
    }

    pub(super) fn state(&self, lang: Lang) -> Option<String> {
        match self.errors.len() {
            0 => self.outage.as_ref()?.state(lang),
            count => Some(text(lang, "outage-state.errors", &[("count", count.into())])),
        }
    }

    pub(super) fn entries(&self, lang: Lang) -> Vec<Entry> {
        let errors =
            in_causal_order(&self.errors).map(|it| Entry::new(it.code.name(), describe(it, lang)));
        let outage = self.outage.iter().flat_map(|it| it.entries(lang));
        let unexplained = self.no_verdict.iter().filter(|error| !self.explains(error));
        let unexplained = unexplained.map(|error| Entry::new("no-verdict", error.message(lang)));
        errors.chain(outage).chain(unexplained).collect()
    }

    /// Whether an error of the analysis only follows from the project's errors or the outage.
    pub fn explains(&self, error: &Error) -> bool {
        let is_broken = self.outage.as_ref().is_some_and(|it| it.is_down() || it.has_gaps());
        let is_consequence = match error {
            Error::Script(_) => false,
            _ => *error == Error::NoCluster || error.no_verdict_reason().is_some(),
        };
        is_consequence && (is_broken || !self.errors.is_empty())
    }

    /// The value of the `diagnosis` field in the JSON output. Its `remedies` are null if none were tried.
    pub fn json(&self, remedies: Option<&Remedies>) -> Value {
        let (lang, outage) = (Lang::En, self.outage.as_ref());
        let (sentences, command) = outage.and_then(|it| it.instructions(lang)).unwrap_or_default();
        let remedies = outage.zip(remedies).map(|(outage, remedies)| {
            outage.with_shell(|shell| remedies.json(lang, &outage.names(), shell))
        });
        json!({
            "headline": self.headline(lang),
            "down": outage.filter(|it| it.is_reproduced()).map(Outage::is_down),
            "findings": self.entries(lang),
            "waiting_helps": outage.map_or(SelfRecovery::No, |it| it.diagnosis.self_recovery).name(),
            "remedies": remedies,
            "assumptions": outage.map(|it| it.assumptions(lang)).unwrap_or_default(),
            "next_step": sentences.last(),
            "missing_output": if command.is_some() { &sentences[..] } else { &[] },
            "collect": command,
        })
    }
}

/// The first error among a project's diagnostics, as the reason why it cannot pass.
pub fn project_error(diagnostics: &[Diagnostic]) -> Option<Error> {
    let first = in_causal_order(diagnostics).next()?;
    Some(Error::Project(Lang::ALL.map(|lang| describe(first, lang)).into()))
}

/// The errors of the servers, and then those of the job that joins them.
fn in_causal_order(diagnostics: &[Diagnostic]) -> impl Iterator<Item = &Diagnostic> {
    let errors = || diagnostics.iter().filter(|it| it.severity() == Severity::Error);
    errors()
        .filter(|it| !it.is_about_creation())
        .chain(errors().filter(|it| it.is_about_creation()))
}

fn describe(error: &Diagnostic, lang: Lang) -> String {
    format!("{}: {}", error.label(), error.sentences(lang))
}
