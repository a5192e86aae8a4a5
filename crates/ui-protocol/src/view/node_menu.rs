//! The menu of a node.

use super::button::Button;
use crate::msg::Msg;
use crate::shapes::spec::ContainerIx;
use crate::view::actions::NodeButton;
use crate::view::menu::Menu;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct NodeMenuView {
    pub node: ContainerIx,
    pub title: String,
    /// Its role or its number of slots, and its state.
    pub summary: String,
    /// The preferred upper left corner, in pixels of the stage.
    pub at: (f64, f64),
    pub items: Vec<MenuItem>,
    /// The keys that act on the node while the menu is open.
    pub shortcuts: Vec<(String, Msg)>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum MenuItem {
    /// A button and its description, which only a submenu shows.
    Action(Box<Button>, String),
    Submenu(String, Vec<MenuItem>),
    Separator,
    ShowCommands,
}

impl From<NodeButton> for Button {
    fn from(NodeButton { label, command, says, msg, .. }: NodeButton) -> Button {
        let reason = if msg.is_none() { says } else { String::new() };
        let commands = if command.is_empty() { Vec::new() } else { vec![command] };
        Button { label, message: msg.map(Into::into), is_on: false, reason, commands }
    }
}

impl From<Button> for MenuItem {
    fn from(button: Button) -> MenuItem {
        MenuItem::Action(Box::new(button), String::new())
    }
}

impl From<NodeButton> for MenuItem {
    fn from(button: NodeButton) -> MenuItem {
        let description = button.says.clone();
        MenuItem::Action(Box::new(button.into()), description)
    }
}

impl From<&Menu> for NodeMenuView {
    fn from(menu: &Menu) -> NodeMenuView {
        let all = menu.deeds.join.iter().chain(&menu.deeds.first).chain(&menu.deeds.more);
        let with_key = all.clone().filter(|it| !it.key.is_empty());
        NodeMenuView {
            node: menu.node,
            title: menu.title.clone(),
            summary: menu.sub.clone(),
            at: menu.at,
            items: all.cloned().map(MenuItem::from).collect(),
            shortcuts: with_key
                .filter_map(|it| Some((it.key.to_owned(), it.msg.clone()?)))
                .collect(),
        }
    }
}
