//! The view data of a node's menu, with the actions on that node.

use crate::model::spec::ContainerIx;
use crate::view::actions::NodeActions;
use serde::{Deserialize, Serialize};

/// The menu of a node.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Menu {
    /// The node whose menu is open.
    pub node: ContainerIx,
    /// Its name on the stage.
    pub title: String,
    /// A subtitle with its role, contents and state.
    pub sub: String,
    /// The actions on the node.
    pub deeds: NodeActions,
    /// Its upper left corner, in pixels of the stage.
    pub at: (f64, f64),
}
