//! Draws a view's `Button`s: alone, in a row, as segments or as a drop-down list.

use crate::dispatch::use_dispatch;
use crate::input::{filter_messages, on_press, value};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// A button; the primary one if it is on.
pub fn button(item: &Button, dispatch: &Callback<Message>) -> Html {
    let onclick = on_press(dispatch, item);
    html! { <button class={classes!("btn", item.is_on.then_some("pri"))} {onclick}>{ &item.label }</button> }
}

/// A row of buttons. Each keeps its element when one is added: without keys, Yew matches a list from its end.
pub fn buttons(items: &[Button], dispatch: &Callback<Message>) -> Html {
    let keyed = |(index, item)| html! { <key={index}>{ button(item, dispatch) }</> };
    html! { <p class="row-of">{ for items.iter().enumerate().map(keyed) }</p> }
}

/// One of several buttons in a `.seg` group.
pub fn segment(item: &Button, dispatch: &Callback<Message>) -> Html {
    let onclick = on_press(dispatch, item);
    html! { <button aria-pressed={item.is_on.to_string()} {onclick}>{ &item.label }</button> }
}

/// Properties of [`DropDown`].
#[derive(Properties, PartialEq)]
pub struct DropDownProps {
    /// Its label.
    pub label: String,
    /// Its entries; the one that is on is selected.
    pub choices: Vec<Button>,
}

/// A labelled drop-down list.
#[component]
pub fn DropDown(DropDownProps { label, choices }: &DropDownProps) -> Html {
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
