//! The options of an analysis. Enter in a text field runs it.

use slotlab_seam::msg::Msg;
use slotlab_seam::msg::what_if::WhatIfMsg;
use slotlab_seam::view::partition::Choice;
use slotlab_seam::view::what_if::Field;
use slotlab_ui_kit::choice::ChoiceSelect;
use slotlab_ui_kit::input::{sometimes, value};
use yew::prelude::*;

pub(super) fn all(fields: &[Field], on_msg: &Callback<Msg>) -> Html {
    html! { <>{ for fields.iter().map(|it| field(it, on_msg)) }</> }
}

fn field(field: &Field, on_msg: &Callback<Msg>) -> Html {
    match field {
        Field::Text { name, label, value: text, placeholder } => {
            let option = name.clone();
            let oninput = on_msg.reform(move |event: InputEvent| {
                Msg::WhatIf(WhatIfMsg::Type(option.clone(), value(&event)))
            });
            let onkeydown = sometimes(on_msg, |event: KeyboardEvent| {
                (event.key() == "Enter" && !event.is_composing())
                    .then_some(Msg::WhatIf(WhatIfMsg::Run))
            });
            html! {
                <label key={name.clone()} class="option">
                    <span>{ label }</span>
                    <input class="field" name={name.clone()} value={text.clone()} placeholder={placeholder.clone()} maxlength="1000"
                        autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go" {oninput} {onkeydown} />
                </label>
            }
        }
        Field::Select(label, choices) => {
            html! { <ChoiceSelect key={label.clone()} label={label.clone()} choices={choices.clone()} {on_msg} /> }
        }
        Field::Checks(label, choices) => html! {
            <fieldset key={label.clone()}>
                if !label.is_empty() { <legend>{ label }</legend> }
                { for choices.iter().map(|it| check(it, on_msg)) }
            </fieldset>
        },
        _ => html! {},
    }
}

fn check(choice: &Choice, on_msg: &Callback<Msg>) -> Html {
    let msg = choice.msg.clone();
    let onchange = sometimes(on_msg, move |_: Event| msg.clone());
    html! { <label><input type="checkbox" checked={choice.on} {onchange} />{ &choice.label }</label> }
}
