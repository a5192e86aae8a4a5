//! A practice question, its answers, and the button for the next one.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::term::RichText;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::drill::DrillMessage;
use slotlab_ui_protocol::view::drill::{DrillChoice, DrillView};
use yew::prelude::*;

pub(crate) fn view(drill: &DrillView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let say = |id: &str| word(lang, id);
    let send = |msg: &Message| {
        let msg = msg.clone();
        dispatch.reform(move |_: MouseEvent| msg.clone())
    };
    html! {
        <>
            <p class="seg" role="group" aria-label={say("drill-topics")}>
                { for drill.topics.iter().map(|(label, msg, on)| html! {
                    <button aria-pressed={on.to_string()} onclick={send(msg)}>{ label }</button>
                }) }
            </p>
            if !drill.material.is_empty() { <pre class="drill-shown" tabindex="0">{ &drill.material }</pre> }
            <p class="drill-asks"><RichText text={drill.question.clone()} /></p>
            <ul class="drill-choices">{ for drill.choices.iter().map(|choice| html! {
                <li key={choice.text.clone()}>{ choice_view(choice, send(&choice.msg)) }</li>
            }) }</ul>
            <div role="status" id="drill-verdict">
                if !drill.verdict.is_empty() {
                    <p><b>{ &drill.verdict }</b>{ " " }<RichText text={drill.explanation.clone()} /></p>
                }
            </div>
            <p class="row-of">
                if !drill.verdict.is_empty() {
                    <button class="btn pri" onclick={dispatch.reform(|_: MouseEvent| Message::Drill(DrillMessage::Next))}>{ say("drill-next") }</button>
                }
                <span class="sec">{ &drill.score }</span>
            </p>
        </>
    }
}

/// An answer button. Once the question is answered, the right answer has a tick and a wrongly chosen one a cross.
fn choice_view(choice: &DrillChoice, onclick: Callback<MouseEvent>) -> Html {
    let (class, icon) = match (choice.is_right, choice.is_chosen) {
        (Some(true), _) => ("right", Some(Icon::Check)),
        (Some(false), true) => ("wrong", Some(Icon::Cross)),
        _ => ("", None),
    };
    let is_answered = choice.is_right.is_some();
    html! {
        <button {class} aria-disabled={is_answered.to_string()} aria-describedby="drill-verdict" aria-pressed={choice.is_chosen.to_string()} {onclick}>
            <span class="n">if let Some(icon) = icon { <IconView {icon} /> }</span><code>{ &choice.text }</code>
        </button>
    }
}
