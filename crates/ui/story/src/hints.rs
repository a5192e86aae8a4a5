//! What stands around the narration: notes above it, and below it the buttons that set its pace.

use crate::term::RichText;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::page::NarrationPace;
use slotlab_protocol::say::{Lang, word};
use slotlab_protocol::view::hints::Hints;
use slotlab_protocol::view::partition::Choice;
use slotlab_ui_kit::choice::{button, segment};
use yew::prelude::*;

/// Lost writes, and notes on the cluster.
pub(crate) fn notes(hints: &Hints) -> Html {
    html! {
        <div class="cluster-notes">
            if let Some(text) = &hints.lost_writes { <p class="lost" role="alert"><RichText text={text.clone()} /></p> }
            { for hints.notes.iter().map(|text| html! { <p role="status"><RichText text={text.clone()} /></p> }) }
        </div>
    }
}

/// Which run of the topic "What if" this is, and the way back. Not inlined: the first screen does not need it.
#[inline(never)]
pub(crate) fn watching((title, back): &(String, Choice), on_msg: &Callback<Msg>) -> Html {
    html! { <div class="watching"><p>{ title }</p>{ button(back, on_msg) }</div> }
}

/// The client's side of a partition, if there is one.
pub fn client_side(hints: &Hints, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    html! {
        if !hints.sides.is_empty() {
            <div class={classes!("client-side", hints.write.is_some().then_some("can-write"))} role="group" aria-labelledby="client-side">
                <span id="client-side">{ word(lang, "hint-side") }</span>
                <div class="seg">{ for hints.sides.iter().map(|side| segment(side, on_msg)) }</div>
                { for hints.write.iter().map(|write| button(write, on_msg)) }
            </div>
        }
    }
}

/// Links to the other paces, and Next where there is no main button.
pub(crate) fn pace_buttons(
    pace: NarrationPace,
    has_next: bool,
    lang: Lang,
    on_msg: &Callback<Msg>,
) -> Html {
    let paces = [
        (NarrationPace::Step, "pace-step"),
        (NarrationPace::Read, "pace-read"),
        (NarrationPace::Quick, "pace-quick"),
    ];
    let link = |(other, label): (NarrationPace, &str)| {
        html! {
            <button class="link quiet" onclick={on_msg.reform(move |_| Msg::Pace(other))}>{ word(lang, label) }</button>
        }
    };
    html! {
        <p class="pace">
            if has_next && pace != NarrationPace::Quick {
                <button class={classes!("btn", (pace == NarrationPace::Step).then_some("pri"))}
                    onclick={on_msg.reform(|_| Msg::Continue)}>{ word(lang, "pace-next") }</button>
            }
            { for paces.into_iter().filter(|(other, _)| *other != pace).map(link) }
        </p>
    }
}
