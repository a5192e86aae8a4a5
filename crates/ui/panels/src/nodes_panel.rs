//! The Nodes panel: buttons to add masters and replicas, rebalance and move slots.

mod charts;
mod move_form;

pub use charts::comparison;
pub use move_form::move_fields;

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::icon::Icon;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::bar::{Section, Sections};
use slotlab_ui_protocol::view::nodes_panel::NodesPanelView;
use yew::prelude::*;

/// Properties of [`NodesPanel`].
#[derive(Properties, PartialEq)]
pub struct NodesPanelProps {
    /// The panel's buttons, if it is open.
    pub view: Shared<Option<NodesPanelView>>,
    /// The controls that the screen offers.
    pub sections: Sections,
    /// The language.
    pub lang: Lang,
}

/// The panel.
#[component]
pub fn NodesPanel(NodesPanelProps { view, sections, lang }: &NodesPanelProps) -> Html {
    let Some(view) = &**view else { return Html::from("") };
    let has = |section| sections.has(section);
    html! {
        <div class="control-panel nodes-panel" id="nodes-panel" tabindex="-1">
            <div class="tab-buttons">
                if has(Section::AddMaster) {
                    <ActionButton button={view.add_master.clone()} class="btn" icon={Icon::Plus} name={word(*lang, "nodes-add-master")} />
                } else if has(Section::AddServer) {
                    <ActionButton button={view.add_server.clone()} class="btn" icon={Icon::Plus} />
                }
                if has(Section::AddReplica) { <ActionButton button={view.add_replica.clone()} class="btn" icon={Icon::Plus} name={word(*lang, "nodes-add-replica")} /> }
                if has(Section::Rebalance) { <ActionButton button={view.rebalance.clone()} class={classes!("btn", view.rebalance.is_on.then_some("pri"))} /> }
                if has(Section::Links) {
                    <ActionButton button={view.new_cluster.clone()} class="btn" />
                } else if has(Section::MoveSlots) {
                    <ActionButton button={view.move_slots.clone()} class="btn" />
                }
            </div>
            <p class="panel-note" role="status">{ &view.note }</p>
            if !view.error.is_empty() {
                <p class="panel-error" role="alert">{ &view.error }</p>
            }
        </div>
    }
}

/// The keys per master, for the card's Details. It includes "Move slots…" when "New…" takes that button's place in the
/// panel.
pub fn masters(
    view: &NodesPanelView,
    sections: Sections,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    html! {
        if !view.masters.rows.is_empty() {
            if sections.has(Section::MoveSlots) && sections.has(Section::Links) { <div class="panel-row"><ActionButton button={view.move_slots.clone()} class="btn" /></div> }
            { charts::masters(&view.masters, lang, dispatch) }
        }
    }
}
