//! A lesson's input form: its fields and buttons, and the result of the last submission.

use slotlab_ui_kit::browser;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::input::value;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::lesson_input::{
    FieldView, FormRow, LessonInputMessage, LessonInputView,
};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct InputFormProps {
    pub(super) view: Shared<Option<LessonInputView>>,
}

#[component]
pub(super) fn InputForm(props: &InputFormProps) -> Html {
    let send = use_dispatch().reform(Message::LessonInput);
    let form = &*props.view;
    let (result, result_content) =
        (use_node_ref(), form.clone().map(|it| (it.errors, it.note, it.exchanges)));
    use_effect_with((result.clone(), result_content), |(result, _)| reveal(result));
    let Some(view) = form else { return Html::from("") };
    html! {
        <div class="input-form" id="lesson-input" role="group" aria-labelledby="lesson-title">
            <div class="input-rows">{ for view.rows.iter().map(|it| row(it, &send)) }</div>
            <div id="input-result" ref={result} role="status">
                { for view.errors.iter().map(|it| html! { <p class="panel-error">{ it }</p> }) }
                { for view.note.iter().map(|it| html! { <p class="panel-note">{ it }</p> }) }
                { for view.exchanges.iter().map(|it| html! {
                    <p class="input-exchange">
                        <code>{ &it.command }</code>
                        { for it.replies.iter().map(|(text, is_error)| html! { <samp class={classes!(is_error.then_some("is-error"))}>{ text }</samp> }) }
                    </p>
                }) }
            </div>
        </div>
    }
}

/// Scrolls a pressed button's result into view, and no further, so that the fields stay in view too.
fn reveal(result: &NodeRef) {
    let result =
        result.cast::<web_sys::Element>().filter(|_| browser::focus_matches("#lesson-input *"));
    let Some(result) = result else { return };
    let Ok(Some(column)) = result.closest(".lesson-text") else { return };
    if result.first_element_child().is_none()
        || !matches!(column.query_selector(".mistake p"), Ok(None))
    {
        return;
    }
    let hidden_px =
        result.get_bounding_client_rect().bottom() - column.get_bounding_client_rect().bottom();
    column.scroll_by_with_x_and_y(0.0, hidden_px.max(0.0));
}

/// Enter in a field clicks the row's first button. Safari focuses a pressed button only if it has a tabindex.
fn row(row: &FormRow, send: &Callback<LessonInputMessage>) -> Html {
    let button = |(name, label): &(String, String)| {
        let message = LessonInputMessage::Submit(name.clone());
        let onclick = send.reform(move |event: MouseEvent| {
            event.prevent_default();
            message.clone()
        });
        html! { <button class="btn" tabindex="0" id={format!("submit-{name}")} {onclick}>{ label }</button> }
    };
    // `www/ahead.js` replays an early Enter by submitting the form, without a click.
    let first = row.buttons.first().map(|(name, _)| name.clone());
    let onsubmit = send.filter_reform(move |event: SubmitEvent| {
        event.prevent_default();
        first.clone().map(LessonInputMessage::Submit)
    });
    html! {
        <form onsubmit={move |event: SubmitEvent| _ = onsubmit.emit(event)}>
            <div class="input-controls">
                <>{ for row.fields.iter().map(|it| field(it, send)) }</>
                <>{ for row.buttons.iter().map(button) }</>
            </div>
            <div aria-live="polite">{ for row.fields.iter().map(|it| status(it, 1 < row.fields.len())) }</div>
        </form>
    }
}

fn field(field: &FieldView, send: &Callback<LessonInputMessage>) -> Html {
    let name = field.name.clone();
    let (id, status) = (format!("input-{name}"), format!("status-of-{name}"));
    let oninput =
        send.reform(move |event: InputEvent| LessonInputMessage::Type(name.clone(), value(&event)));
    html! {
        <label key={id.clone()}>
            <span>{ &field.label }</span>
            if field.options.is_empty() {
                <input {id} class="panel-field" type="text" value={field.text.clone()} {oninput}
                    inputmode={field.is_number.then_some("numeric")} enterkeyhint="go"
                    autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false"
                    aria-describedby={status} aria-invalid={field.error.is_some().to_string()} />
            } else {
                // A browser ignores `selected` on an option that the user has chosen before, so `key` forces a new
                // element.
                <select {id} class="panel-field" {oninput} aria-describedby={status}>
                    { for field.options.iter().enumerate().map(|(index, (label, value))| {
                        let selected = *value == field.text;
                        html! { <option key={format!("{index} {selected}")} value={value.clone()} {selected}>{ label }</option> }
                    }) }
                </select>
            }
        </label>
    }
}

fn status(field: &FieldView, shows_label: bool) -> Html {
    let name = if shows_label { format!("{} · ", field.label) } else { String::new() };
    html! {
        <div id={format!("status-of-{}", field.name)}>
            if let Some(error) = &field.error {
                <p class="panel-error">{ name }{ error }</p>
            } else if let Some((checksum, slot, master)) = &field.route {
                <ol class="key-route">
                    <li>{ name }{ checksum }</li>
                    <li>{ slot }</li>
                    <li><b class={master.hue}>{ &master.name }</b></li>
                </ol>
            } else if let Some(preview) = &field.preview {
                <p class="panel-note">{ name }{ preview }</p>
            }
        </div>
    }
}
