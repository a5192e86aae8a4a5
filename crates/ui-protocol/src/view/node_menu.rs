//! The menu of a node.

use super::button::Button;
use crate::messages::Message;
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

/// The open menu of one node on the stage.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct NodeMenu {
    /// The node that its actions apply to.
    pub node: ContainerIx,
    /// The node's name, as the menu's heading.
    pub title: String,
    /// Its role or its number of slots, and its state.
    pub summary: String,
    /// The preferred upper left corner, in pixels of the stage.
    pub at: (f64, f64),
    /// The entries, from top to bottom.
    pub items: Vec<MenuItem>,
    /// The keys that act on the node while the menu is open.
    pub shortcuts: Vec<(String, Message)>,
}

/// One entry of a node's menu.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum MenuItem {
    /// Only a submenu shows the button's description.
    Action(Box<Button>),
    /// The label of a nested menu, and its entries.
    Submenu(String, Vec<MenuItem>),
    /// A line between two groups of entries.
    Separator,
    /// The switch that shows the real commands behind the actions.
    ShowCommands,
}

impl From<Button> for MenuItem {
    fn from(button: Button) -> MenuItem {
        MenuItem::Action(Box::new(button))
    }
}
