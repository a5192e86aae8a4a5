//! The view data and messages of the card "Why is it down?", which lists the causes of an outage and tested remedies.

use serde::{Deserialize, Serialize};

/// A user action on the diagnosis card. Remedies are identified by their ID.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum DiagnosisMessage {
    /// Brings the card to the front, even if waiting helps.
    Open,
    /// Shows the reply behind one piece of evidence, or none.
    Show(Option<EvidenceId>),
    /// Selects this remedy, whose commands are then shown.
    Select(u32),
    /// Plays what this remedy would do.
    Watch(u32),
    /// Runs this remedy on the user's cluster.
    Apply(u32),
    /// Tries the remedies for a large cluster.
    Try,
}

/// The index of a finding, and that of its evidence.
pub type EvidenceId = (usize, usize);

/// Present while something is wrong. The status pill then leads to the card.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct DiagnosisView {
    /// The heading of the card, and the label of the button that stands in for it.
    pub title: String,
    /// Whether a button stands in for the closed card.
    pub has_button: bool,
    /// The card's content; `None` while it is closed.
    pub card: Option<CardView>,
}

/// The open diagnosis card: what is wrong, the evidence, and what helps.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CardView {
    /// The causes that were found. The first is shown in full.
    pub findings: Vec<FindingView>,
    /// Names the findings after the first, which are collapsed so that the remedies stay in view.
    pub further_findings: String,
    /// Says whether the cluster recovers without help.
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

/// One cause of an outage, with its evidence.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FindingView {
    /// The cause in words.
    pub cause: String,
    /// The observations that show this cause.
    pub evidence: Vec<EvidenceView>,
}

/// One observation that supports a finding.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct EvidenceView {
    /// The index of its finding and its own index there, for `DiagnosisMessage::Show`.
    pub id: EvidenceId,
    /// The observation in words.
    pub text: String,
    /// False for a pasted text: the reply of a simulated node is no evidence about it.
    pub has_output: bool,
    /// The command with its prompt, and the reply, while they are shown.
    pub output: Option<String>,
}

/// The remedies that are tried on copies of the cluster.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct RemediesView {
    /// A description of the moment at which the remedies were tried.
    pub moment: String,
    /// One for each remedy, with its result so far.
    pub rows: Vec<RemedyRow>,
    /// The ID of the selected remedy, if any.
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

/// One remedy, and the result of trying it on a copy of the cluster.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct RemedyRow {
    /// Identifies the remedy in a `DiagnosisMessage`.
    pub id: u32,
    /// What the remedy does, in one line.
    pub title: String,
    /// Whether it helps, or is still being tried.
    pub result: RemedyResult,
    /// The result in a few words.
    pub label: String,
    /// The reason, then the assumptions.
    pub details: Vec<String>,
}

/// How well a remedy did on a copy of the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum RemedyResult {
    /// There is no result yet.
    Trying,
    /// The cluster recovers with it.
    Works,
    /// It helps only in part, or not for certain.
    Doubtful,
    /// The cluster does not recover with it.
    Fails,
}
