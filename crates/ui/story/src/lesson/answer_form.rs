//! A graded question: a text field or choices, a button that checks the answer, and the verdict.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::browser;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::value;
use slotlab_ui_kit::term::RichText;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::lesson::AnswerField;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct AnswerFormProps {
    pub(super) index: usize,
    pub(super) field: AnswerField,
    /// Whether a later question is still open.
    pub(super) precedes_open: bool,
    /// Whether a learning platform hosts the page.
    pub(super) is_hosted: bool,
    pub(super) lang: Lang,
}

/// The controls of a closed question stay focusable, so that answering does not lose the focus.
#[component]
pub(super) fn AnswerForm(props: &AnswerFormProps) -> Html {
    let AnswerFormProps { index, field, precedes_open, is_hosted, lang } = props;
    let dispatch = use_dispatch();
    let draft = use_state(|| field.draft.clone());
    let index = *index;
    let answer = draft.as_ref().filter(|_| field.is_open).unwrap_or(&field.answer).clone();
    let msg = Message::Answer(index, answer.clone());
    let (question, status) = (format!("question-{index}"), format!("verdict-{index}"));
    let submitted = use_state(|| None::<String>);
    let is_unchecked = !answer.is_empty() && answer.trim() != field.answer && *draft != *submitted;
    let unchecked_id = match (*is_hosted, field.student.is_empty()) {
        (true, _) => "typed-unchecked-hosted",
        (false, false) => "typed-unchecked-assigned",
        (false, true) => "typed-unchecked",
    };
    // Scroll to the verdict: on a phone, it and the next question may be out of view.
    let has_more = field.is_wrong || field.is_right && *precedes_open;
    let verdict = (submitted.is_some() && has_more).then(|| (status.clone(), field.status.clone()));
    use_effect_with(verdict, |verdict| {
        verdict.iter().for_each(|(id, _)| browser::scroll_to(id, false))
    });
    let sent_answer = answer.clone();
    let onsubmit = dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        submitted.set(Some(sent_answer.clone()));
        msg.clone()
    });
    let oninput = dispatch.reform(move |event: InputEvent| {
        draft.set(Some(value(&event)));
        Message::DraftAnswer(index, value(&event))
    });
    let choice = |(label, choice): &(String, String)| {
        let checked = *choice == answer;
        html! {
            <label>
                <input type="radio" name="choice" value={choice.clone()} {checked} disabled={!field.is_open && !checked} oninput={&oninput} />
                <span>{ label }</span>
            </label>
        }
    };
    html! {
        <form class={classes!("answer-form", field.is_right.then_some("is-right"), field.is_wrong.then_some("is-wrong"))} {onsubmit}>
            <p id={question.clone()}><RichText text={field.question.clone()} /></p>
            if field.choices.is_empty() {
                <input type="text" value={answer.clone()} readonly={!field.is_open} oninput={&oninput}
                    aria-labelledby={question} aria-describedby={status.clone()} aria-invalid={field.is_wrong.then_some("true")}
                    autocomplete="off" autocapitalize="off" spellcheck="false" />
            } else {
                <div class="choices" role="radiogroup" aria-labelledby={question} aria-describedby={status.clone()}>
                    { for field.choices.iter().map(choice) }
                </div>
            }
            <button class="btn" aria-disabled={(!field.is_open).then_some("true")} aria-describedby={status.clone()}>{ word(*lang, "typed-check") }</button>
            <p id={status} role="status">if field.is_right { <IconView icon={Icon::Check} /> }{ &field.status }if is_unchecked { { " " }{ word(*lang, unchecked_id) } }</p>
        </form>
    }
}
