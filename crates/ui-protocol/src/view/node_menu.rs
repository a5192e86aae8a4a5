//! The menu of a node.

use super::button::Button;
use crate::messages::Message;
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct NodeMenu {
    pub node: ContainerIx,
    pub title: String,
    /// Its role or its number of slots, and its state.
    pub summary: String,
    /// The preferred upper left corner, in pixels of the stage.
    pub at: (f64, f64),
    pub items: Vec<MenuItem>,
    /// The keys that act on the node while the menu is open.
    pub shortcuts: Vec<(String, Message)>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum MenuItem {
    /// Only a submenu shows the button's description.
    Action(Box<Button>),
    Submenu(String, Vec<MenuItem>),
    Separator,
    ShowCommands,
}

impl From<Button> for MenuItem {
    fn from(button: Button) -> MenuItem {
        MenuItem::Action(Box::new(button))
    }
}
