//! Lays out a figure: the picture, its caption, and the author's buttons or the controls of a replay.

use super::{ScreenProps, stage};
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::value;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::figure::FigureMessage;
use slotlab_ui_protocol::view::figure::{BUTTON_IDS, FigureView, PLAY_ID, Player};
use slotlab_ui_stage::controls::RingControls;
use yew::prelude::*;

#[component]
pub(super) fn FigureScreen(
    ScreenProps { parts, action_count: acts, refs: places, .. }: &ScreenProps,
) -> Html {
    let send = use_dispatch().reform(Message::Figure);
    let Some(figure) = &*parts.figure else { return Html::from("") };
    let (lang, caption) = (parts.outline.lang, &figure.caption);
    // A screen reader could not keep up with the chapters of a replay.
    let is_quiet = parts.transport.playing;
    html! {
        <div class={classes!("app", "figure", parts.diagram.is_some().then_some("has-diagram"))}>
            <div class="figure-picture" role="img" aria-label={figure.description.clone()}>
                <div inert=true>
                    <ContextProvider<RingControls> context={RingControls::new(false, false)}>{ stage(parts, *acts, places) }</ContextProvider<RingControls>>
                </div>
            </div>
            <div class="figure-caption">
                <p class="figure-task" aria-hidden="true">{ &figure.task }</p>
                <p class={classes!(caption.is_error.then_some("wrn"))} role="status" aria-busy={is_quiet.to_string()}>
                    <b>{ &caption.title }</b>{ " " }<span>{ &caption.text }</span>
                </p>
            </div>
            if let Some(it) = &figure.player { { player(it, &caption.title, lang, &send) } }
            if !figure.buttons.is_empty() { { buttons(figure, lang, &send) } }
        </div>
    }
}

fn buttons(figure: &FigureView, lang: Lang, send: &Callback<FigureMessage>) -> Html {
    let button = |(index, (label, id)): (usize, (&String, &'static str))| {
        html! { <button {id} class="btn" onclick={send.reform(move |_| FigureMessage::Press(index))}>{ label }</button> }
    };
    let restart_label = word(lang, "figure-again");
    html! {
        <div class="figure-buttons">
            { for figure.buttons.iter().zip(BUTTON_IDS).enumerate().map(button) }
            if let Some(is_needed) = figure.restart {
                // It keeps its place and the focus when there is nothing to take back.
                <button class={classes!("btn", "figure-again", (!is_needed).then_some("is-idle"))} aria-label={restart_label.clone()} title={restart_label}
                    tabindex={if is_needed { "0" } else { "-1" }} onclick={send.reform(|_| FigureMessage::Restart)}><IconView icon={Icon::Undo} /></button>
            }
        </div>
    }
}

fn player(player: &Player, phase: &str, lang: Lang, send: &Callback<FigureMessage>) -> Html {
    let (icon, label) =
        if player.is_playing { (Icon::Pause, "figure-pause") } else { (Icon::Play, "figure-play") };
    let oninput =
        send.reform(|it: InputEvent| FigureMessage::Seek(value(&it).parse().unwrap_or(0)));
    html! {
        <div class="figure-player">
            <button id={PLAY_ID} class="btn" onclick={send.reform(|_| FigureMessage::TogglePlay)}><IconView {icon} /><span>{ word(lang, label) }</span></button>
            <button class="btn" onclick={send.reform(|_| FigureMessage::Restart)}><IconView icon={Icon::Undo} /><span>{ word(lang, "figure-again") }</span></button>
            <div class="figure-scrubber">
                <ol aria-hidden="true">{ for player.phases.iter().map(|it| html! { <li>{ it }</li> }) }</ol>
                <input type="range" max={player.length.to_string()} value={player.position.to_string()} {oninput}
                    aria-label={word(lang, "figure-position")} aria-valuetext={(!phase.is_empty()).then(|| phase.to_owned())} />
            </div>
        </div>
    }
}
