//! The controls around the narration: the client's side of a partition, the narration's pace, and the button that
//! leaves a "What if" run.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::buttons::{button, segment};
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use slotlab_ui_protocol::page::NarrationPace;
use slotlab_ui_protocol::view::button::Button;
use yew::prelude::*;

/// Names the "What if" run that is being watched, with a button to go back. Not inlined: the first screen does not need
/// it.
#[inline(never)]
pub(crate) fn watching((title, back): &(String, Button), dispatch: &Callback<Message>) -> Html {
    html! { <div class="watching"><p>{ title }</p>{ button(back, dispatch) }</div> }
}

/// The switch for the client's side of a partition, if there is one.
pub fn side_switch(choices: &[Button], lang: Lang, dispatch: &Callback<Message>) -> Html {
    html! {
        if !choices.is_empty() {
            <div class="client-side" role="group" aria-labelledby="client-side">
                <span id="client-side">{ word(lang, "hint-side") }</span>
                <div class="seg">{ for choices.iter().map(|side| segment(side, dispatch)) }</div>
            </div>
        }
    }
}

/// Links to the other paces.
pub fn pace_buttons(pace: NarrationPace, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let paces = [
        (NarrationPace::Step, "pace-step"),
        (NarrationPace::Read, "pace-read"),
        (NarrationPace::Quick, "pace-quick"),
    ];
    let link = |(other, label): (NarrationPace, &str)| {
        html! {
            <button class="link quiet" onclick={dispatch.reform(move |_| Message::Playback(PlaybackMessage::Pace(other)))}>{ word(lang, label) }</button>
        }
    };
    html! {
        <p class="pace">
            { for paces.into_iter().filter(|(other, _)| *other != pace).map(link) }
        </p>
    }
}
