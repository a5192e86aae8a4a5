//! The fields of the "Move slots…" form: the slot range, the target master and the key-by-key switch.

use slotlab_common::i18n::{Lang, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_kit::input::value;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::nodes_panel::{MoveFormView, NodesMessage};
use yew::prelude::*;

/// The form without its title and its buttons.
pub fn move_fields(form: &MoveFormView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let send = dispatch.reform(Message::Nodes);
    let submit = on_key("Enter", NodesMessage::SubmitForm, dispatch);
    let cancel = on_key("Escape", NodesMessage::CloseForm, dispatch);
    let field = |id: &'static str,
                 label,
                 text: &str,
                 is_invalid: bool,
                 set: fn(String) -> NodesMessage| {
        html! {
            <label>
                { word(lang, label) }
                <input {id} class="panel-field" inputmode="numeric" autocomplete="off" value={text.to_owned()}
                    aria-invalid={is_invalid.to_string()} aria-describedby="move-summary" onkeydown={&submit}
                    oninput={send.reform(move |event: InputEvent| set(value(&event)))} />
            </label>
        }
    };
    let choose = send.filter_reform(|event: Event| {
        Some(NodesMessage::SetTarget(ContainerIx(value(&event).parse().ok()?)))
    });
    let (class, summary) = match &form.summary {
        Ok(text) => ("panel-note", text),
        Err(text) => ("panel-error", text),
    };
    let is_key_by_key = form.is_key_by_key;
    html! {
        <div class="move-form" onkeydown={cancel}>
            <div class="move-fields">
                { field("move-first", "nodes-form-first", &form.first, form.is_first_invalid, NodesMessage::SetFirst) }
                { field("move-last", "nodes-form-last", &form.last, form.is_last_invalid, NodesMessage::SetLast) }
                <label>
                    { word(lang, "hand-to") }
                    <select class="panel-field" onchange={move |event| _ = choose.emit(event)}>
                        // A browser ignores `selected` on an option that the user has chosen before, so `key` forces a
                        // new element.
                        { for form.targets.iter().map(|(node, name)| {
                            let selected = form.target == Some(*node);
                            html! { <option key={format!("{}-{selected}", node.0)} value={node.0.to_string()} {selected}>{ name }</option> }
                        }) }
                    </select>
                </label>
            </div>
            <p {class} id="move-summary" role="status">{ summary }</p>
            <button class="switch" role="switch" aria-checked={is_key_by_key.to_string()}
                onclick={send.reform(move |_| NodesMessage::SetKeyByKey(!is_key_by_key))}>
                <span>{ word(lang, "nodes-key-by-key") }</span><i />
            </button>
        </div>
    }
}

fn on_key(
    key: &'static str,
    message: NodesMessage,
    dispatch: &Callback<Message>,
) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        if event.key() == key {
            event.prevent_default();
            event.stop_propagation();
            dispatch.emit(Message::Nodes(message.clone()));
        }
    })
}
