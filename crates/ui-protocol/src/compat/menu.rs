//! Converts between the released node menu with its buttons and the working ones.

use crate::view::actions::NodeButton;
use crate::view::button::Button;
use crate::view::menu::Menu;
use crate::view::node_menu::NodeMenuView;

impl From<NodeButton> for Button {
    fn from(NodeButton { label, command, says, msg, .. }: NodeButton) -> Button {
        let reason = if msg.is_none() { says.clone() } else { String::new() };
        let commands = if command.is_empty() { Vec::new() } else { vec![command] };
        let message = msg.map(Into::into);
        Button { label, message, is_on: false, reason, description: says, commands }
    }
}

/// The result has no shortcut, and is not styled as dangerous.
impl From<Button> for NodeButton {
    fn from(Button { label, message, description, commands, .. }: Button) -> NodeButton {
        let (command, msg) = (commands.join(" && "), message.and_then(|it| it.into_released()));
        NodeButton { key: "", label, command, says: description, msg, danger: false }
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
            items: all.map(|it| Button::from(it.clone()).into()).collect(),
            shortcuts: with_key
                .filter_map(|it| Some((it.key.to_owned(), it.msg.clone()?.into())))
                .collect(),
        }
    }
}
