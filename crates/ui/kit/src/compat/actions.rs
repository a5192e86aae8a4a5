//! The buttons for actions on a node, each with its label, shortcut, real command and a description of its effect.

use crate::input::filter_messages;
use crate::keyboard;
use crate::non_empty::non_empty;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::actions::NodeButton;
use yew::prelude::*;

/// Properties of [`ActionRows`].
#[derive(Properties, PartialEq)]
pub struct ActionRowsProps {
    /// The actions.
    pub deeds: Vec<NodeButton>,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

#[doc(hidden)]
pub use self::{_ActionRowsProps as _RowsProps, ActionRowsProps as RowsProps};

/// A list of action buttons, one per row.
#[component]
pub fn ActionRows(ActionRowsProps { deeds: actions, on_msg }: &ActionRowsProps) -> Html {
    non_empty(html! {
        { for actions.iter().map(|action| html! { <ActionRow key={action.label.clone()} deed={action.clone()} {on_msg} /> }) }
    })
}

#[doc(hidden)]
pub use self::ActionRows as Rows;

/// Properties of [`ActionRow`].
#[derive(Properties, PartialEq)]
pub struct ActionRowProps {
    /// The action.
    pub deed: NodeButton,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

/// One action button. When it is disabled it stays focusable and says why.
#[component]
pub fn ActionRow(ActionRowProps { deed: action, on_msg }: &ActionRowProps) -> Html {
    let msg = action.msg.clone();
    let onclick = filter_messages(on_msg, move |_: MouseEvent| msg.clone());
    html! {
        <button class={classes!("deed", action.danger.then_some("danger"))} {onclick}
            aria-disabled={action.msg.is_none().to_string()}>
            <b>{ &action.label }</b>
            if !action.key.is_empty() { <kbd aria-hidden="true">{ keyboard::with_modifier(action.key) }</kbd> }
            <code>{ &action.command }</code>
            <span>{ &action.says }</span>
        </button>
    }
}

#[doc(hidden)]
pub use self::{
    _ActionRowProps as _DeedRowProps, ActionRow as DeedRow, ActionRowProps as DeedRowProps,
};
