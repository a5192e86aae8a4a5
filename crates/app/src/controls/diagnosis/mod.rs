//! State of the "Why is it down?" card: the opened evidence, the selected remedy, and the remedy trials.

pub(crate) mod trials;
pub(crate) mod view;

use slotlab_common::primitives::Time;
use slotlab_ui_protocol::view::diagnosis::{DiagnosisMessage, EvidenceId};
use trials::Trials;

#[derive(Debug, Default)]
pub(crate) struct DiagnosisCard {
    /// The run, and the part of a lesson, that this state belongs to.
    pub(crate) subject: (u64, Option<usize>),
    /// Whether the learner has asked for the card since the cluster was last healthy.
    pub(crate) is_requested: bool,
    /// Whether the user has asked for the remedies of a large pasted cluster.
    pub(crate) are_trials_requested: bool,
    /// Whether the remedies would be tried now if the engine's program were complete.
    pub(crate) awaits_download: bool,
    pub(crate) shown_evidence: Option<EvidenceId>,
    pub(crate) selected: Option<u32>,
    pub(crate) trials: Option<Box<Trials>>,
    pub(crate) press: Option<Press>,
    /// The time at which the remedy starts in the copy that is being watched. `None` for a copy made by What if.
    pub(crate) copy_start: Option<Time>,
}

/// A click on Watch or Apply for a remedy that had not yet been tried at the current moment of the run.
#[derive(Debug)]
pub(crate) enum Press {
    /// The click waits for the trial, and takes effect if the trial gives this same verdict.
    Deferred(DiagnosisMessage, Option<trials::Verdict>),
    Refused,
}

impl DiagnosisCard {
    pub(crate) fn is_trying(&self) -> bool {
        self.trials.as_ref().is_some_and(|it| it.is_running())
    }
}

/// How much of the card is on the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Visibility {
    /// Only the status pill leads to it.
    Pill,
    Button,
    Open,
}
