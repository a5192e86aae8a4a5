//! The card of a node, with what can be done to it.

use crate::shapes::spec::ContainerIx;
use crate::view::actions::NodeActions;
use serde::{Deserialize, Serialize};

/// The card.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Menu {
    /// Whose.
    pub node: ContainerIx,
    /// Its name on the stage.
    pub title: String,
    /// Its role, what it holds, and how it is.
    pub sub: String,
    /// What can be done.
    pub deeds: NodeActions,
    /// Its upper left corner, in pixels of the stage.
    pub at: (f64, f64),
}
