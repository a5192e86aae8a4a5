//! The one card in the column. Its subject follows from the displayed moment, so only what the user has opened is state.

pub(crate) mod subject;
pub(crate) mod view;

/// What the user has opened. The next press of a control closes both.
#[derive(Debug, Default)]
pub(crate) struct CardState {
    pub(crate) shows_details: bool,
    /// Whether the tour was asked for, which puts it above the last result.
    pub(crate) is_tour_requested: bool,
}
