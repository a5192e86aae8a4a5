//! Buttons and drop-down lists for the choices that a view offers.

use crate::dispatch::use_dispatch;
use crate::input::{filter_messages, on_press, value};
use slotlab_ui_protocol::msg::Message;
use slotlab_ui_protocol::view::button::Button;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// A button; the primary one if the choice is on.
pub fn button(choice: &Button, dispatch: &Callback<Message>) -> Html {
    let onclick = on_press(dispatch, choice);
    html! { <button class={classes!("btn", choice.is_on.then_some("pri"))} {onclick}>{ &choice.label }</button> }
}

/// A row of buttons. Each keeps its element when one is added: without keys, Yew matches a list from its end.
pub fn buttons(choices: &[Button], dispatch: &Callback<Message>) -> Html {
    let keyed = |(index, choice)| html! { <key={index}>{ button(choice, dispatch) }</> };
    html! { <p class="row-of">{ for choices.iter().enumerate().map(keyed) }</p> }
}

/// One of several buttons in a `.seg` group.
pub fn segment(choice: &Button, dispatch: &Callback<Message>) -> Html {
    let onclick = on_press(dispatch, choice);
    html! { <button aria-pressed={choice.is_on.to_string()} {onclick}>{ &choice.label }</button> }
}

/// Properties of [`ChoiceSelect`].
#[derive(Properties, PartialEq)]
pub struct ChoiceSelectProps {
    /// Its label.
    pub label: String,
    /// Its entries; the one that is on is selected.
    pub choices: Vec<Button>,
}

/// A labelled drop-down list.
#[component]
pub fn ChoiceSelect(ChoiceSelectProps { label, choices }: &ChoiceSelectProps) -> Html {
    let dispatch = use_dispatch();
    let (list, selected) = (use_node_ref(), choices.iter().position(|choice| choice.is_on));
    // Once the user has chosen, the `selected` attribute no longer decides.
    use_effect_with((list.clone(), selected, choices.len()), |(list, selected, _)| {
        if let Some(list) = list.cast::<HtmlSelectElement>() {
            list.set_selected_index(selected.map_or(-1, |index| index as i32));
        }
    });
    let msgs: Vec<_> = choices.iter().map(|choice| choice.message.clone()).collect();
    let onchange = filter_messages(&dispatch, move |event: Event| {
        msgs.get(value(&event).parse::<usize>().ok()?)?.clone()
    });
    let option = |(index, choice): (usize, &Button)| {
        html! { <option value={index.to_string()} selected={choice.is_on}>{ &choice.label }</option> }
    };
    html! {
        <label class="choice-select">
            <span>{ label }</span>
            <select ref={list} {onchange}>{ for choices.iter().enumerate().map(option) }</select>
        </label>
    }
}
