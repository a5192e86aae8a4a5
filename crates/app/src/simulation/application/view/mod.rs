//! View data for the simulated client application: its panel, and its lines in summaries and the log.

mod headline;
pub(crate) mod outcomes;
pub(crate) mod panel;
pub(crate) mod wording;
