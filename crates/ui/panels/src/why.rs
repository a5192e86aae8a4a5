//! The button "Why?" beside a line of output or a row of the Node panel.

use slotlab_common::i18n::word;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::term::Glossary;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::why::{Question, has_explanation};
use slotlab_ui_protocol::view::console::ConsoleLine;
use slotlab_ui_protocol::view::tip::TIP_CLASS;
use yew::prelude::*;

/// The number of characters of the line in the button's label, so that a screen reader can distinguish the buttons.
const ARIA_LABEL_CHARS: usize = 64;

/// The button for a printed line, if that has an explanation.
pub(crate) fn button_for_line(line: &ConsoleLine) -> Html {
    let text = line.text();
    if line.class == TIP_CLASS {
        return html! { <WhyButton question={Question::Tip(text, line.at)} /> };
    }
    if line.class == "cmd" || !has_explanation(&text) {
        return html! {};
    }
    html! { <WhyButton question={Question::Line(text, line.at)} /> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct WhyButtonProps {
    pub(crate) question: Question,
}

/// The "Why?" button. Its label is inserted by CSS, so that it is not copied with the output.
#[component]
pub(crate) fn WhyButton(WhyButtonProps { question }: &WhyButtonProps) -> Html {
    let dispatch = use_dispatch();
    let Some(Glossary { lang, .. }) = use_context::<Glossary>() else {
        return Html::from("");
    };
    let (Question::Line(subject, _) | Question::Peer(subject) | Question::Tip(subject, _)) =
        question;
    let label = word(lang, "ask-why");
    let spoken = format!("{label} {}", subject.chars().take(ARIA_LABEL_CHARS).collect::<String>());
    let question = question.clone();
    let onclick = dispatch.reform(move |_| Message::Why(Some(question.clone())));
    html! { <button class="ask-why" data-label={label} aria-label={spoken} {onclick} /> }
}
