//! A question on the wall: hands are counted for each choice, and what happened is marked once it is shown.

use crate::class::moment;
use crate::icon::{Icon, IconView};
use crate::input;
use crate::term::RichText;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::class::ClassMsg;
use slotlab_protocol::say::{Lang, text, word};
use slotlab_protocol::view::class::{Counted, MomentLink};
use slotlab_protocol::view::rich::Rich;
use yew::prelude::*;

/// Properties of [`CountedView`].
#[derive(Properties, PartialEq)]
pub struct CountedProps {
    /// The question.
    pub question: Rich,
    /// What can be guessed.
    pub choices: Vec<Counted>,
    /// Whether hands can be counted now.
    pub counts: bool,
    /// Whether what happened is none of the choices.
    pub other: bool,
    /// How it came about, as far as it is shown.
    pub moments: Vec<MomentLink>,
    /// Why nobody took over, if nobody did.
    pub cause: String,
    /// The language.
    pub lang: Lang,
    /// Where it sends what whoever leads did.
    pub on_msg: Callback<Msg>,
}

/// The question. What happened is solid, what did not is hatched; both carry their number.
#[component]
pub fn CountedView(props: &CountedProps) -> Html {
    let CountedProps { question, choices, counts, other, moments, cause, lang, on_msg } = props;
    let most = choices.iter().map(|own| own.hands).max().unwrap_or(0).max(1);
    html! {
        <>
            <div class="bars hands" role="group" aria-label={question.to_text()}>
                <p class="asks"><RichText text={question.clone()} /></p>
                <ul>{ for choices.iter().enumerate().map(|(nth, own)| choice(nth, own, most, *counts, *lang, on_msg)) }</ul>
                if *other { <p class="was">{ word(*lang, "lesson-other") }</p> }
                if *counts { <p class="note">{ word(*lang, "present-hands-note") }</p> }
            </div>
            if !moments.is_empty() {
                <ol class="moments" id="how">{ for moments.iter().map(|one| moment(one, on_msg)) }</ol>
            }
            if !cause.is_empty() { <p class="stuck">{ cause }</p> }
        </>
    }
}

fn choice(
    nth: usize,
    own: &Counted,
    most: u32,
    counts: bool,
    lang: Lang,
    on_msg: &Callback<Msg>,
) -> Html {
    let happened = own.happened == Some(true);
    // With every digit: the next key may be the remote control's.
    let counted = on_msg.reform(move |event: InputEvent| {
        Msg::Class(ClassMsg::Hands(nth, input::value(&event).parse().unwrap_or(0)))
    });
    let hands = if own.hands == 0 { String::new() } else { own.hands.to_string() };
    let label = text(lang, "present-hands", &[("choice", own.text.to_text().into())]);
    html! {
        <li key={nth} class={happened.then_some("was")}>
            <span><RichText text={own.text.clone()} />if happened {
                <small>{ " " }<IconView icon={Icon::Check} />{ word(lang, "desk-happened") }</small>
            }</span>
            <meter max={most.to_string()} value={own.hands.to_string()} aria-hidden="true" />
            if counts {
                <input class="field" type="number" min="0" max="999" inputmode="numeric" placeholder="0" value={hands}
                    aria-label={label} oninput={counted} />
            } else { <b>{ own.hands }</b> }
        </li>
    }
}
