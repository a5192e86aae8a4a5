//! The Failures panel: buttons to fail a node, cut the network and restore both, and the lists that they open.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::view::bar::{Section, Sections};
use slotlab_ui_protocol::view::failures_panel::{FailuresPanelView, FaultTarget};
use yew::prelude::*;

/// Properties of [`FailuresPanel`].
#[derive(Properties, PartialEq)]
pub struct FailuresPanelProps {
    /// The panel's buttons, if it is open.
    pub view: Shared<Option<FailuresPanelView>>,
    /// The controls that the screen offers.
    pub sections: Sections,
}

/// The panel.
#[component]
pub fn FailuresPanel(FailuresPanelProps { view, sections }: &FailuresPanelProps) -> Html {
    let Some(view) = &**view else { return Html::from("") };
    html! {
        <div class="control-panel failures-panel" id="failures-panel" tabindex="-1">
            <div class="tab-buttons">
                if sections.has(Section::FailNode) { <ActionButton button={view.fail_node.clone()} class="btn" is_toggle=true /> }
                if sections.has(Section::CutNetwork) { <ActionButton button={view.cut_network.clone()} class="btn" is_toggle=true /> }
                if sections.has(Section::Links) { <ActionButton button={view.what_if.clone()} class="btn" /> }
                if sections.has(Section::Restore) || sections.has(Section::CutNetwork) { <ActionButton button={view.restore_all.clone()} class="btn" /> }
            </div>
        </div>
    }
}

fn targets(targets: &[FaultTarget]) -> Html {
    html! {
        <div class="fault-targets">
            { for targets.iter().map(|it| html! {
                <ActionButton button={it.button.clone()} class="btn" name={it.name.clone()}>{ " " }<small>{ &it.detail }</small></ActionButton>
            }) }
        </div>
    }
}

/// The nodes, while "Fail a node…" is open.
pub fn node_list(view: &FailuresPanelView) -> Html {
    html! {
        if !view.nodes.is_empty() {
            <div class="fault-picker" role="group" aria-label={view.fail_node.label.clone()}>
                { targets(&view.nodes) }
                if !view.hosts.is_empty() { { targets(&view.hosts) } }
            </div>
        }
    }
}

/// Buttons that each isolate one master, shown while the user draws a partition.
pub fn quick_cuts(view: &FailuresPanelView, lang: Lang) -> Html {
    html! {
        if !view.quick_cuts.is_empty() {
            <div class="quick-cuts"><span>{ word(lang, "failures-quick-cut") }</span>{ targets(&view.quick_cuts) }</div>
        }
    }
}

/// The active faults, each with the button that ends it.
pub fn fault_list(view: &FailuresPanelView, lang: Lang) -> Html {
    html! {
        if !view.faults.is_empty() {
            <ul class="active-faults" aria-label={word(lang, "failures-active")}>
                { for view.faults.iter().map(|it| html! {
                    <li><span>{ &it.text }</span><ActionButton button={it.restore.clone()} class="btn" /></li>
                }) }
            </ul>
        }
    }
}
