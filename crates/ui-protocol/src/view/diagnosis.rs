//! The view data and messages of the card "Why is it down?", which lists the causes of an outage and tested remedies.

use serde::{Deserialize, Serialize};

/// A user action on the diagnosis card. Remedies are identified by their ID.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum DiagnosisMessage {
    /// Brings the card to the front, even if waiting helps.
    Open,
    /// Shows the reply behind one piece of evidence, or none.
    Show(Option<EvidenceId>),
    Select(u32),
    Watch(u32),
    Apply(u32),
    /// Tries the remedies for a large cluster.
    Try,
}

/// The index of a finding, and that of its evidence.
pub type EvidenceId = (usize, usize);

/// Present while something is wrong. The status pill then leads to the card.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct DiagnosisView {
    pub title: String,
    /// Whether a button stands in for the closed card.
    pub has_button: bool,
    pub card: Option<CardView>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CardView {
    pub findings: Vec<FindingView>,
    /// Names the findings after the first, which are collapsed so that the remedies stay in view.
    pub further_findings: String,
    pub waiting: String,
    /// What is left out, and what a listing did not show.
    pub notes: Vec<String>,
    /// What to do where remedies are not tried.
    pub next_step: Vec<String>,
    /// The command that collects the missing output.
    pub command: Option<String>,
    /// Whether a button starts the trials.
    pub offers_trials: bool,
    /// None where they are not tried, or would give away an exercise.
    pub remedies: Option<RemediesView>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FindingView {
    pub cause: String,
    pub evidence: Vec<EvidenceView>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct EvidenceView {
    pub id: EvidenceId,
    pub text: String,
    /// False for a pasted text: the reply of a simulated node is no evidence about it.
    pub has_output: bool,
    /// The command with its prompt, and the reply, while they are shown.
    pub output: Option<String>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct RemediesView {
    /// A description of the moment at which the remedies were tried.
    pub moment: String,
    pub rows: Vec<RemedyRow>,
    pub selected: Option<u32>,
    /// The commands of the selected remedy.
    pub commands: Vec<String>,
    /// Whether there are Watch and Apply.
    pub has_buttons: bool,
    /// Why a press has had no effect, or none yet.
    pub notice: String,
    /// The best result, for a screen reader; empty while they are tried.
    pub aria_label: String,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct RemedyRow {
    pub id: u32,
    pub title: String,
    pub result: RemedyResult,
    pub label: String,
    /// The reason, then the assumptions.
    pub details: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum RemedyResult {
    Trying,
    Works,
    /// It helps only in part, or not for certain.
    Doubtful,
    Fails,
}
