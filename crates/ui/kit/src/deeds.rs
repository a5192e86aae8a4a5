//! Buttons for what can be done to a node: its name, its key, the real command, and what comes of it.

use crate::input::sometimes;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::deeds::NodeButton;
use yew::prelude::*;

/// Properties of [`Rows`].
#[derive(Properties, PartialEq)]
pub struct RowsProps {
    /// The deeds.
    pub deeds: Vec<NodeButton>,
    /// Where it sends what the learner did.
    pub on_msg: Callback<Msg>,
}

/// One button a row.
#[component]
pub fn Rows(RowsProps { deeds, on_msg }: &RowsProps) -> Html {
    html! {
        { for deeds.iter().map(|deed| html! { <DeedRow key={deed.label.clone()} deed={deed.clone()} {on_msg} /> }) }
    }
}

/// Properties of [`DeedRow`].
#[derive(Properties, PartialEq)]
pub struct DeedRowProps {
    /// The deed.
    pub deed: NodeButton,
    /// Where it sends what the learner did.
    pub on_msg: Callback<Msg>,
}

/// A button that does not work stays reachable and says why.
#[component]
pub fn DeedRow(DeedRowProps { deed, on_msg }: &DeedRowProps) -> Html {
    let msg = deed.msg.clone();
    let onclick = sometimes(on_msg, move |_: MouseEvent| msg.clone());
    html! {
        <button class={classes!("deed", deed.danger.then_some("danger"))} {onclick}
            aria-disabled={deed.msg.is_none().to_string()}>
            <b>{ &deed.label }</b>
            if !deed.key.is_empty() { <kbd aria-hidden="true">{ deed.key }</kbd> }
            <code>{ &deed.command }</code>
            <span>{ &deed.says }</span>
        </button>
    }
}
