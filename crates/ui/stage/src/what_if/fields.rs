//! The options of an analysis. Enter in a text field runs it, and Ctrl+Enter in a text area.

use slotlab_ui_kit::buttons::{DropDown, button};
use slotlab_ui_kit::input::{filter_messages, value};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::what_if::{Field, TextArea};
use yew::prelude::*;

pub(super) fn all(fields: &[Field], dispatch: &Callback<Message>) -> Html {
    html! { <>{ for fields.iter().map(|it| field(it, dispatch)) }</> }
}

fn field(field: &Field, dispatch: &Callback<Message>) -> Html {
    match field {
        Field::Text { name, label, value: text, placeholder } => {
            let option = name.clone();
            let oninput = dispatch.reform(move |event: InputEvent| {
                Message::WhatIf(WhatIfMessage::Type(option.clone(), value(&event)))
            });
            let onkeydown = filter_messages(dispatch, |event: KeyboardEvent| {
                (event.key() == "Enter" && !event.is_composing())
                    .then_some(Message::WhatIf(WhatIfMessage::Run))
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
            html! { <DropDown key={label.clone()} label={label.clone()} choices={choices.clone()} /> }
        }
        Field::Checks(label, choices) => html! {
            <fieldset key={label.clone()}>
                if !label.is_empty() { <legend>{ label }</legend> }
                { for choices.iter().map(|it| check(it, dispatch)) }
            </fieldset>
        },
        Field::TextArea(area) => text_area(area, dispatch),
        Field::Hint(text, choices) => html! {
            <div key="hint" class="field-hint">
                <small role="status">{ text }</small>
                { for choices.iter().map(|it| button(it, dispatch)) }
            </div>
        },
    }
}

fn text_area(area: &TextArea, dispatch: &Callback<Message>) -> Html {
    let name = area.name.clone();
    let oninput = dispatch.reform(move |event: InputEvent| {
        Message::WhatIf(WhatIfMessage::Type(name.clone(), value(&event)))
    });
    let onkeydown = filter_messages(dispatch, |event: KeyboardEvent| {
        (event.key() == "Enter" && (event.ctrl_key() || event.meta_key())).then(|| {
            event.prevent_default();
            Message::WhatIf(WhatIfMessage::Run)
        })
    });
    html! {
        <label key={area.name.clone()} class="multiline">
            <span>{ &area.label }</span>
            <textarea class="field" id={format!("what-if-field-{}", area.name)} name={area.name.clone()} value={area.value.clone()}
                placeholder={area.placeholder.clone()} readonly={area.is_read_only} wrap="off"
                autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false" {oninput} {onkeydown} />
        </label>
    }
}

fn check(choice: &Button, dispatch: &Callback<Message>) -> Html {
    let msg = choice.message.clone();
    let onchange = filter_messages(dispatch, move |_: Event| msg.clone());
    html! { <label><input type="checkbox" checked={choice.is_on} {onchange} />{ &choice.label }</label> }
}
