//! The playback buttons and the clock that shows the simulated time.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use yew::prelude::*;

/// Properties of [`Transport`].
#[derive(Properties, PartialEq)]
pub struct TransportProps {
    /// Whether the simulation is playing.
    pub playing: bool,
    /// What the Next button sends.
    #[prop_or(Message::Playback(PlaybackMessage::Next))]
    pub next: Message,
    /// The language.
    pub lang: Lang,
}

/// The buttons that go to the start, play or pause, and go to the next chapter.
#[component]
pub fn Transport(TransportProps { playing, next, lang }: &TransportProps) -> Html {
    let dispatch = use_dispatch();
    let button = |class: &'static str, icon: Icon, id: &str, msg: Message| {
        let label = word(*lang, id);
        let solid = if class == "play" { "solid" } else { "" };
        let paused = (class == "play" && !*playing).then_some("");
        let onclick = dispatch.reform(move |_: MouseEvent| msg.clone());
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
            { button("next", Icon::Next, "go-next", next.clone()) }
        </div>
    }
}

/// Properties of [`Clock`].
#[derive(Properties, PartialEq)]
pub struct ClockProps {
    /// The formatted time, such as `00:16.099`.
    pub clock: AttrValue,
    /// A description of the playback speed.
    pub speed_text: AttrValue,
    /// Whether the playhead is in the past. A button that returns to the present then replaces `speed_text`.
    pub is_in_past: bool,
    /// The language.
    pub lang: Lang,
}

/// The clock and the playback speed.
#[component]
pub fn Clock(ClockProps { clock, speed_text: pace, is_in_past: past, lang }: &ClockProps) -> Html {
    let dispatch = use_dispatch();
    html! {
        <div class="clock" role="timer" aria-label={word(*lang, "virtual-time")}>
            <b>{ clock }</b>
            if *past {
                <button class="link" onclick={dispatch.reform(|_: MouseEvent| Message::Playback(PlaybackMessage::Now))}>{ word(*lang, "go-now") }</button>
            } else {
                <span>{ pace }</span>
            }
        </div>
    }
}
