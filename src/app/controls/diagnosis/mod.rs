//! The card "Why is it down?": what is open and selected in it.

pub(crate) mod trials;
pub(crate) mod view;

use crate::protocol::internal::diagnosis::{DiagnosisMessage, EvidenceId};
use crate::words::Time;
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
    pub(crate) shown: Option<EvidenceId>,
    pub(crate) selected: Option<u32>,
    pub(crate) trials: Option<Box<Trials>>,
    pub(crate) press: Option<Press>,
    /// When the remedy begins in the copy that is watched. None for a copy of What if.
    pub(crate) copy_start: Option<Time>,
}

/// A press of Watch or Apply at a moment that the remedy had not been tried on.
#[derive(Debug)]
pub(crate) enum Press {
    /// It waits for the trial, and has effect if the result is still this one.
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
