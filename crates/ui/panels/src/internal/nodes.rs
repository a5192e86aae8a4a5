//! The Nodes panel.

mod charts;
mod move_form;

pub use charts::comparison;
pub use move_form::fields as move_fields;

use crate::shared::Shared;
use slotlab_protocol::internal::Message;
use slotlab_protocol::internal::bar::{Section, Sections};
use slotlab_protocol::internal::card::CARD_ID;
use slotlab_protocol::internal::nodes::{Choice, MigrationView, NodesMessage, NodesPanelView};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::say::{Lang, word};
use slotlab_ui_kit::icon::Icon;
use slotlab_ui_kit::internal::{ActionButton, use_dispatch};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct NodesPanelProps {
    pub view: Shared<Option<NodesPanelView>>,
    #[prop_or_default]
    pub sections: Sections,
    pub lang: Lang,
    pub on_msg: Callback<Msg>,
    /// Whether it also shows its forms and results, as it does where there is no card.
    #[prop_or_default]
    pub has_results: bool,
}

#[component]
pub fn NodesPanel(
    NodesPanelProps { view, sections, lang, on_msg, has_results }: &NodesPanelProps,
) -> Html {
    let dispatch = use_dispatch(on_msg);
    let Some(view) = &**view else { return Html::from("") };
    let is_asking = view.form.is_some() || view.choice.is_some();
    let stops = view.rebalance.message == Some(Message::Nodes(NodesMessage::Stop));
    html! {
        <div class="control-panel nodes-panel" id="nodes-panel" tabindex="-1">
            <div class="tab-buttons">
                if sections.has(Section::AddMaster) { <ActionButton button={view.add_master.clone()} class="btn" icon={Icon::Plus} name={word(*lang, "nodes-add-master")} {on_msg} /> }
                if sections.has(Section::AddReplica) { <ActionButton button={view.add_replica.clone()} class="btn" icon={Icon::Plus} name={word(*lang, "nodes-add-replica")} {on_msg} /> }
                if stops || sections.has(Section::Rebalance) { <ActionButton button={view.rebalance.clone()} class={classes!("btn", view.rebalance.is_on.then_some("pri"))} {on_msg} /> }
                if sections.has(Section::Links) { <ActionButton button={view.new_cluster.clone()} class="btn" {on_msg} /> }
                if *has_results && !is_asking && sections.has(Section::MoveSlots) { <ActionButton button={view.move_slots.clone()} class="btn" {on_msg} /> }
            </div>
            <p class="panel-note" role="status">{ &view.note }</p>
            if !view.error.is_empty() {
                <p class="panel-error" role="alert">{ &view.error }</p>
            }
            if *has_results { { results(view, *sections, *lang, on_msg, &dispatch) } }
        </div>
    }
}

fn results(
    view: &NodesPanelView,
    sections: Sections,
    lang: Lang,
    on_msg: &Callback<Msg>,
    dispatch: &Callback<Message>,
) -> Html {
    html! {
        <>
            if let Some(view) = &view.choice { { choice(view, on_msg) } }
            if let Some(form) = &view.form { { move_form::view(form, lang, dispatch, on_msg) } }
            if let Some(migration) = &view.migration {
                if view.choice.is_none() { { progress(migration) } }
                { for migration.comparison.iter().filter(|_| sections.has(Section::ModN)).map(comparison) }
            }
            if !view.masters.rows.is_empty() && sections.has(Section::KeyCounts) { { charts::masters(&view.masters, lang, dispatch) } }
            if let Some(button) = view.migration.as_ref().and_then(|it| it.next_step.clone()) {
                <div class="panel-row"><ActionButton {button} class="btn" {on_msg} /></div>
            }
        </>
    }
}

/// The keys of each master, and Move slots…, for the card's Details.
pub fn masters(
    view: &NodesPanelView,
    sections: Sections,
    lang: Lang,
    on_msg: &Callback<Msg>,
    dispatch: &Callback<Message>,
) -> Html {
    html! {
        if !view.masters.rows.is_empty() {
            if sections.has(Section::MoveSlots) { <div class="panel-row"><ActionButton button={view.move_slots.clone()} class="btn" {on_msg} /></div> }
            { charts::masters(&view.masters, lang, dispatch) }
        }
    }
}

fn progress(view: &MigrationView) -> Html {
    html! {
        <div class="move-progress">
            <h2>{ &view.title }</h2>
            <p>{ &view.progress }</p>
        </div>
    }
}

fn choice(view: &Choice, on_msg: &Callback<Msg>) -> Html {
    html! {
        <section class="nodes-card" id={CARD_ID} tabindex="-1" aria-labelledby="nodes-choice-title">
            <h2 id="nodes-choice-title">{ &view.title }</h2>
            <div class="panel-row">
                { for view.buttons.iter().map(|it| html! { <ActionButton button={it.clone()} class="btn" {on_msg} /> }) }
            </div>
            <p role="status">{ &view.text }</p>
        </section>
    }
}
