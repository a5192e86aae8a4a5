//! The Nodes panel.

mod charts;
mod move_form;

use crate::shared::Shared;
use slotlab_protocol::internal::Message;
use slotlab_protocol::internal::bar::{Section, Sections};
use slotlab_protocol::internal::nodes::{Choice, MigrationView, NodesMessage, NodesPanelView};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::say::{Lang, word};
use slotlab_ui_kit::icon::Icon;
use slotlab_ui_kit::internal::{ActionButton, non_empty, use_dispatch};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct NodesPanelProps {
    pub view: Shared<Option<NodesPanelView>>,
    #[prop_or_default]
    pub sections: Sections,
    pub lang: Lang,
    pub on_msg: Callback<Msg>,
    /// The narration.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn NodesPanel(
    NodesPanelProps { view, sections, lang, on_msg, children }: &NodesPanelProps,
) -> Html {
    let dispatch = use_dispatch(on_msg);
    let Some(view) = &**view else { return non_empty(children.clone()) };
    let is_moving = view.migration.as_ref().is_some_and(|it| it.is_active);
    let is_asking = view.form.is_some() || view.choice.is_some();
    let stops = view.rebalance.message == Some(Message::Nodes(NodesMessage::Stop));
    let has_masters = !view.masters.rows.is_empty();
    let masters = html! { if has_masters && sections.has(Section::KeyCounts) { { charts::masters(&view.masters, *lang, &dispatch) } } };
    let move_slots = html! { if sections.has(Section::MoveSlots) { <ActionButton button={view.move_slots.clone()} class="btn" {on_msg} /> } };
    html! {
        <div class="control-panel nodes-panel" id="nodes-panel" tabindex="-1">
            <div class="tab-buttons">
                if sections.has(Section::AddMaster) { <ActionButton button={view.add_master.clone()} class="btn" icon={Icon::Plus} name={word(*lang, "nodes-add-master")} {on_msg} /> }
                if sections.has(Section::AddReplica) { <ActionButton button={view.add_replica.clone()} class="btn" icon={Icon::Plus} name={word(*lang, "nodes-add-replica")} {on_msg} /> }
                if stops || sections.has(Section::Rebalance) { <ActionButton button={view.rebalance.clone()} class={classes!("btn", view.rebalance.is_on.then_some("pri"))} {on_msg} /> }
                if sections.has(Section::Links) { <ActionButton button={view.new_cluster.clone()} class="btn" {on_msg} /> }
                if !view.has_details && !is_asking { { move_slots.clone() } }
            </div>
            <p class="panel-note" role="status">{ &view.note }</p>
            if !view.error.is_empty() {
                <p class="panel-error" role="alert">{ &view.error }</p>
            }
            if let Some(view) = &view.choice {
                { choice(view, on_msg) }
            }
            if let Some(form) = &view.form {
                { move_form::view(form, *lang, &dispatch, on_msg) }
            }
            if let Some(migration) = &view.migration {
                if view.choice.is_none() {
                    { progress(migration) }
                }
                { for migration.comparison.iter().filter(|_| sections.has(Section::ModN)).map(charts::comparison) }
            } else if !is_asking {
                { children.clone() }
            }
            if !view.has_details { { masters.clone() } }
            if let Some(button) = view.migration.as_ref().and_then(|it| it.next_step.clone()) {
                <div class="panel-row"><ActionButton {button} class="btn" {on_msg} /></div>
            }
            if view.migration.is_some() && !is_moving {
                { children.clone() }
            }
            if view.has_details && has_masters {
                <Details lang={*lang}>{ masters }<div class="panel-row">{ move_slots }</div></Details>
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct DetailsProps {
    #[prop_or_default]
    pub(super) class: Classes,
    pub(super) lang: Lang,
    pub(super) children: Html,
}

/// The secondary content at the end of a panel, which scrolls into view when it opens.
#[component]
pub(super) fn Details(DetailsProps { class, lang, children }: &DetailsProps) -> Html {
    const ID: &str = "panel-details";
    html! {
        <details id={ID} class={classes!(ID, class.clone())} ontoggle={|_| crate::browser::scroll_to(ID, true)}>
            <summary>{ word(*lang, "deeds-details") }</summary>
            { children.clone() }
        </details>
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
        <section class="nodes-card" id="nodes-choice" tabindex="-1" aria-labelledby="nodes-choice-title">
            <h2 id="nodes-choice-title">{ &view.title }</h2>
            <div class="panel-row">
                { for view.buttons.iter().map(|it| html! { <ActionButton button={it.clone()} class="btn" {on_msg} /> }) }
            </div>
            <p role="status">{ &view.text }</p>
        </section>
    }
}
