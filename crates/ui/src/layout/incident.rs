//! Lays out an incident while its cause is hidden: the error rate, the step's card and the console. Nothing else about
//! the run is rendered, so that a screen reader gets no more than the eye.

use super::ScreenProps;
use super::step::Step;
use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::browser;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::input::value;
use slotlab_ui_panels::console::ConsoleView;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::incident::IncidentView;
use yew::prelude::*;

pub(super) fn classes(incident: &IncidentView) -> Classes {
    classes!(
        "app",
        "playground",
        "incident",
        "is-working",
        incident.tabs[1].is_on.then_some("shows-console")
    )
}

#[component]
pub(super) fn Incident(ScreenProps { parts, refs, .. }: &ScreenProps) -> Html {
    let (dispatch, node) = (use_dispatch(), use_state(|| 0));
    let Some(incident) = &*parts.incident else { return Html::from("") };
    let commands = incident.commands.get(*node).map_or(&[][..], |it| &it.1);
    let choose = node.setter();
    let command = |button: &Button| {
        let message = button.message.clone();
        let dispatch = dispatch.clone();
        let onclick = move |_| {
            message.iter().for_each(|it| dispatch.emit(it.clone()));
            // A command that is only typed is completed in the prompt.
            if matches!(message, Some(Message::Console(ConsoleMessage::Input(_)))) {
                browser::focus("cli");
            }
        };
        html! { <button class="btn" {onclick}>{ &button.label }</button> }
    };
    html! {
        <>
            // It stands in for the stage, because the page starts only once that has reported its size.
            <div ref={refs.stage.clone()} class={classes!("error-rate", incident.is_failing.then_some("is-failing"))} id="stage" tabindex="-1">
                <b role="status">{ &incident.error_rate }</b>
                <span aria-hidden="true">for has_failed in &incident.failures { <i class={has_failed.then_some("failed")} /> }</span>
                <time>{ &incident.clock }</time>
                <ActionButton button={incident.wait.clone()} class="btn" />
            </div>
            <div class="incident-tabs">
                for tab in &incident.tabs { <ActionButton button={tab.clone()} class="btn bare" is_toggle=true /> }
            </div>
            <div class="incident-task"><Step parts={parts.clone()} /></div>
            <div class="incident-commands">
                <select class="select" aria-label={incident.node_label.clone()} onchange={move |event: Event| choose.set(value(&event).parse().unwrap_or(0))}>
                    for (index, (address, _)) in incident.commands.iter().enumerate() {
                        <option value={index.to_string()} selected={index == *node}>{ address }</option>
                    }
                </select>
                // If the prompt lost the focus, its row of keys would close and move the button during the press.
                <div onmousedown={|event: MouseEvent| event.prevent_default()}>{ for commands.iter().map(command) }</div>
            </div>
            <ConsoleView console={&parts.console} screen={*parts.screen} lang={parts.outline.lang} />
        </>
    }
}
