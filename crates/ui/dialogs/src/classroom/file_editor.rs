//! The text field in which a teacher edits an exercise or a class.

use slotlab_ui_kit::input;
use yew::prelude::*;

/// The field, and below it a note or the error in the text.
pub(super) fn field(
    label: &str,
    text: &str,
    status: Result<&str, &str>,
    on_text: &Callback<String>,
) -> Html {
    let (Ok(message) | Err(message)) = status;
    html! {
        <>
            <textarea class="field mono" id="exercise-text" rows="14" value={text.to_owned()} spellcheck="false"
                oninput={on_text.reform(|event: InputEvent| input::value(&event))} autocapitalize="off"
                aria-label={label.to_owned()} aria-describedby="exercise-help" aria-invalid={status.is_err().to_string()} />
            <p id="exercise-help" class={classes!("sec", status.err().map(|_| "desk-warning"))} role="status">{ message }</p>
        </>
    }
}
