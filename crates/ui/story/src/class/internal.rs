//! What the lesson screen puts into the column. No part of the API.

use yew::Html;

/// A context, because the column's released properties cannot grow.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ColumnSlots {
    /// The playground's panels, below the goals.
    pub controls: Html,
    /// Pause, step and the clock, in the footer.
    pub clock: Html,
}
