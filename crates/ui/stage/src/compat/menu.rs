//! The released node menu, which is drawn by the page's own.

use crate::node_menu::OpenMenu;
use crate::shared::Shared;
use slotlab_protocol::i18n::Lang;
use slotlab_protocol::internal::node_menu::NodeMenuView;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::menu::Menu;
use yew::prelude::*;

/// Properties of [`NodeMenu`].
#[derive(Properties, PartialEq)]
pub struct NodeMenuProps {
    /// The menu's content, if it is open.
    pub menu: Shared<Option<Menu>>,
    /// The language.
    pub lang: Lang,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

/// The node menu, if it is open.
#[component]
pub fn NodeMenu(NodeMenuProps { menu, lang, on_msg }: &NodeMenuProps) -> Html {
    let Some(menu) = &**menu else { return Html::from("") };
    html! { <OpenMenu key={menu.node.0} menu={NodeMenuView::from(menu)} lang={*lang} {on_msg} /> }
}
