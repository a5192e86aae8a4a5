//! The messages of the topic "What if".

use serde::{Deserialize, Serialize};

/// An action in the topic "What if". Analyses run on copies, and do not change the open cluster.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum WhatIfMessage {
    /// A text is typed for the option with this name in the page's address.
    Type(String, String),
    /// A value is chosen for the option with this name, which also starts a short analysis.
    Choose(String, String),
    /// Starts the open analysis.
    Run,
    /// Stops it, and keeps its results so far.
    Cancel,
    /// Selects a case of the report or the rehearsal by its index.
    Select(usize),
    /// Plays the worst run of a case.
    WatchCase(usize),
    /// Plays the selected case, or else the first that stays down, on the cluster with the fix.
    WatchFix,
    /// Plays a run of the comparison.
    WatchDot {
        /// The index of the value.
        row: usize,
        /// The run's seed.
        seed: u64,
        /// Whether it is the run of the pause.
        is_pause: bool,
    },
    /// Plays the run that the search found.
    WatchHit,
    /// Carries out the fix on the open cluster.
    ApplyFix,
    /// Downloads the results as CSV.
    SaveCsv,
    /// Downloads the plots as SVG.
    SaveSvg,
    /// Downloads this script of a fix.
    SaveFix(String),
    /// Lets ten seconds pass in the open cluster.
    Wait,
    /// Opens the project that the example scripts are written for, as a new lab.
    OpenExampleProject,
    /// Discards the edits to the chosen example script.
    RestoreExample,
    /// Opens the Share dialog. If the lab has passwords, it copies a link without them instead.
    Share,
}
