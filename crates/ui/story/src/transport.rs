//! The playback buttons and the clock that shows the simulated time.

use crate::icon::{Icon, IconView};
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::msg::{Message, PlaybackMessage};
use yew::prelude::*;

/// Properties of [`Transport`].
#[derive(Properties, PartialEq)]
pub struct TransportProps {
    /// Whether the simulation is playing.
    pub playing: bool,
    /// The language.
    pub lang: Lang,
    /// Receives the user's actions.
    pub on_msg: Callback<Message>,
}

/// The buttons that go to the start, play or pause, and go to the next chapter.
#[component]
pub fn Transport(TransportProps { playing, lang, on_msg }: &TransportProps) -> Html {
    let button = |class: &'static str, icon: Icon, id: &str, msg: Message| {
        let label = word(*lang, id);
        let solid = if class == "play" { "solid" } else { "" };
        let paused = (class == "play" && !*playing).then_some("");
        let onclick = on_msg.reform(move |_: MouseEvent| msg.clone());
        html! {
            <button {class} data-paused={paused} aria-label={label.clone()} title={label} {onclick}>
                <IconView {icon} class={solid} />
            </button>
        }
    };
    let (icon, play) = if *playing { (Icon::Pause, "go-pause") } else { (Icon::Play, "go-play") };
    html! {
        <div class="transport" role="group" aria-label={word(*lang, "transport")}>
            { button("first", Icon::Start, "go-start", Message::Playback(PlaybackMessage::Start)) }
            { button("play", icon, play, Message::Playback(PlaybackMessage::TogglePlay)) }
            { button("next", Icon::Next, "go-next", Message::Playback(PlaybackMessage::Next)) }
        </div>
    }
}

/// Properties of [`Clock`].
#[derive(Properties, PartialEq)]
pub struct ClockProps {
    /// The formatted time, such as `00:16.099`.
    pub clock: AttrValue,
    /// A description of the playback speed.
    pub pace: AttrValue,
    /// Whether the playhead is in the past. A button that returns to the present then replaces `pace`.
    pub past: bool,
    /// The language.
    pub lang: Lang,
    /// Receives the user's actions.
    pub on_msg: Callback<Message>,
}

/// The clock and the playback speed.
#[component]
pub fn Clock(ClockProps { clock, pace, past, lang, on_msg }: &ClockProps) -> Html {
    html! {
        <div class="clock" role="timer" aria-label={word(*lang, "virtual-time")}>
            <b>{ clock }</b>
            if *past {
                <button class="link" onclick={on_msg.reform(|_: MouseEvent| Message::Playback(PlaybackMessage::Now))}>{ word(*lang, "go-now") }</button>
            } else {
                <span>{ pace }</span>
            }
        </div>
    }
}
