//! The list of questions for the teacher about hand-ins: which student each belongs to, and whether it counts.

use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::{browser, input};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::teacher::Prompt;
use yew::prelude::*;

/// The number of prompts listed at first. The list is limited because each prompt may offer the whole roster.
const SHORT_LIST_LENGTH: usize = 4;

#[derive(Properties, PartialEq)]
pub(super) struct PromptsProps {
    pub(super) id: &'static str,
    pub(super) prompts: Vec<Prompt>,
    pub(super) lang: Lang,
}

/// The list. It takes the focus from a row that is answered, and stays when it is empty.
#[component]
pub(super) fn Prompts(PromptsProps { id, prompts, lang }: &PromptsProps) -> Html {
    let dispatch = use_dispatch();
    let (id, shown) = (*id, use_state_eq(|| SHORT_LIST_LENGTH));
    let on_answer = dispatch.reform(move |message| {
        browser::focus(id);
        message
    });
    let rows = prompts.iter().take(*shown).enumerate().map(|(index, prompt)| {
        // A selection must not pass to the row that moves up.
        html! {
            <Row key={format!("{index} {}", prompt.text)} id={format!("{id}-{index}")} prompt={prompt.clone()}
                lang={*lang} on_answer={on_answer.clone()} />
        }
    });
    let setter = shown.setter();
    let onclick = move |_| {
        browser::focus(id);
        setter.set(usize::MAX);
    };
    html! {
        <div class="prompts" {id} tabindex="-1">
            <ul>{ for rows }</ul>
            if *shown < prompts.len() {
                <button class="btn bare" {onclick}>{ text(*lang, "teacher-show-all", &[("count", prompts.len().into())]) }</button>
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    id: String,
    prompt: Prompt,
    lang: Lang,
    on_answer: Callback<Message>,
}

/// A drop-down list needs confirming, because an arrow key already changes its value.
#[component]
fn Row(RowProps { id, prompt, lang, on_answer }: &RowProps) -> Html {
    let selection = use_state_eq(|| None::<Button>);
    let button = |label: &str, message: Option<Message>| {
        let (disabled, on_answer) = (message.is_none(), on_answer.clone());
        // The second click of a double click would answer for the next student.
        let onclick = move |event: MouseEvent| {
            if let Some(message) = message.clone().filter(|_| event.detail() < 2) {
                on_answer.emit(message);
            }
        };
        html! { <button class="btn" aria-describedby={id.clone()} {disabled} {onclick}>{ label }</button> }
    };
    let chosen = prompt.choices.iter().position(|it| Some(it) == selection.as_ref());
    let shown = chosen.or_else(|| prompt.choices.iter().position(|it| it.is_on));
    let options = prompt.choices.iter().enumerate();
    let options =
        options.map(|(nth, it)| super::option(&nth.to_string(), &it.label, shown == Some(nth)));
    let placeholder = shown.is_none().then(|| super::option("", "", true));
    let (choices, setter) = (prompt.choices.clone(), selection.setter());
    let onchange = move |event: Event| {
        setter
            .set(input::value(&event).parse().ok().and_then(|it: usize| choices.get(it).cloned()));
    };
    html! {
        <li>
            <p id={id.clone()}>{ &prompt.text }</p>
            if prompt.select_label.is_empty() {
                { for prompt.choices.iter().map(|it| button(&it.label, it.message.clone())) }
            } else {
                <label for={format!("{id}-choice")}>{ &prompt.select_label }</label>
                <select class="field" id={format!("{id}-choice")} aria-describedby={id.clone()} {onchange}>
                    { for placeholder.into_iter().chain(options) }
                </select>
                { button(&word(*lang, "teacher-confirm"), shown.and_then(|it| prompt.choices[it].message.clone())) }
                if chosen.is_some_and(|it| !prompt.choices[it].is_on) {
                    <p class="desk-warning" role="alert">{ word(*lang, "teacher-unconfirmed") }</p>
                }
            }
        </li>
    }
}
