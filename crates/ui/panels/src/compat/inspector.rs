//! The Node panel, with the node's actions and the form that writes keys.

use crate::internal::InspectorPanel;
use crate::shared::Shared;
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::inspector::{Inspector, ServerChoice, TabView};
use slotlab_ui_kit::actions::ActionRows;
use yew::prelude::*;

/// Properties of [`InspectorView`].
#[derive(Properties, PartialEq)]
pub struct InspectorViewProps {
    /// Whether the panel is open.
    pub open: bool,
    /// The selected node's details, if a node is selected.
    pub inspector: Shared<Option<Inspector>>,
    /// The nodes to choose from while none is selected.
    pub nodes: Shared<Vec<ServerChoice>>,
    /// The language.
    pub lang: Lang,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

/// The panel.
#[component]
pub fn InspectorView(props: &InspectorViewProps) -> Html {
    let InspectorViewProps { open, inspector, nodes, lang, on_msg } = props;
    let above_values: Html = inspector.iter().map(|it| actions(it, *lang, on_msg)).collect();
    let above_tab = match inspector.as_ref().map(|it| &it.body) {
        Some(TabView::Keys(keys)) => super::keys::form(&keys.form, *lang, on_msg),
        _ => Html::default(),
    };
    html! { <InspectorPanel open={*open} {inspector} {nodes} lang={*lang} {on_msg} {above_values} {above_tab} /> }
}

fn actions(inspector: &Inspector, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    let actions = &inspector.deeds;
    html! {
        <>
            if !actions.join.is_empty() {
                <div class="acts"><ActionRows deeds={actions.join.clone()} {on_msg} /></div>
            }
            <div class="acts usual"><ActionRows deeds={actions.first.clone()} {on_msg} /></div>
            <details class="acts-more">
                <summary>{ word(lang, "deeds-more") }</summary>
                <div class="acts"><ActionRows deeds={actions.more.clone()} {on_msg} /></div>
            </details>
            if let Some(node) = inspector.disc.as_ref().map(|disc| disc.ix) {
                <button class="btn open-terminal" onclick={on_msg.reform(move |_| Msg::OpenTerminal(node))}>{ word(lang, "act-terminal") }</button>
            }
        </>
    }
}
