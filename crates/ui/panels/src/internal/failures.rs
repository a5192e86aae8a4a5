//! The Failures panel.

use super::nodes::Details;
use crate::shared::Shared;
use slotlab_protocol::internal::bar::{Section, Sections};
use slotlab_protocol::internal::failures::{FailuresPanelView, FaultTarget};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::say::{Lang, word};
use slotlab_ui_kit::internal::{ActionButton, non_empty};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct FailuresPanelProps {
    pub view: Shared<Option<FailuresPanelView>>,
    #[prop_or_default]
    pub sections: Sections,
    pub lang: Lang,
    pub on_msg: Callback<Msg>,
    /// The card "Why is it down?".
    pub diagnosis: Html,
    /// The narration.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn FailuresPanel(
    FailuresPanelProps { view, sections, lang, on_msg, diagnosis, children }: &FailuresPanelProps,
) -> Html {
    let Some(view) = &**view else { return non_empty(children.clone()) };
    html! {
        <div class="control-panel failures-panel" id="failures-panel" tabindex="-1">
            <div class="tab-buttons">
                if sections.has(Section::FailNode) { <ActionButton button={view.fail_node.clone()} class="btn" is_toggle=true {on_msg} /> }
                if sections.has(Section::CutNetwork) { <ActionButton button={view.cut_network.clone()} class="btn" is_toggle=true {on_msg} /> }
                if sections.has(Section::Links) { <ActionButton button={view.what_if.clone()} class="btn" {on_msg} /> }
                if sections.has(Section::Restore) { <ActionButton button={view.restore_all.clone()} class="btn" {on_msg} /> }
            </div>
            if !view.nodes.is_empty() {
                <div class="fault-picker" role="group" aria-label={view.fail_node.label.clone()}>{ targets(&view.nodes, on_msg) }</div>
            }
            if !view.quick_cuts.is_empty() {
                <div class="quick-cuts"><span>{ word(*lang, "failures-quick-cut") }</span>{ targets(&view.quick_cuts, on_msg) }</div>
            }
            { diagnosis.clone() }
            { children.clone() }
            if !view.faults.is_empty() { { faults(view, *lang, on_msg) } }
            if view.faults.is_empty() && view.nodes.is_empty() && sections.has(Section::Links) { <p class="no-faults">{ word(*lang, "failures-none") }</p> }
        </div>
    }
}

fn targets(targets: &[FaultTarget], on_msg: &Callback<Msg>) -> Html {
    html! {
        <div class="fault-targets">
            { for targets.iter().map(|it| html! {
                <ActionButton button={it.button.clone()} class="btn" name={it.name.clone()} {on_msg}>{ " " }<small>{ &it.detail }</small></ActionButton>
            }) }
        </div>
    }
}

fn faults(view: &FailuresPanelView, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    html! {
        <Details class="active-faults" {lang}>
            <ul aria-label={word(lang, "failures-active")}>
                { for view.faults.iter().map(|it| html! {
                    <li><span>{ &it.text }</span><ActionButton button={it.restore.clone()} class="btn" {on_msg} /></li>
                }) }
            </ul>
        </Details>
    }
}
