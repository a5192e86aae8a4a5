//! Renders a presentation slide that does not show the cluster: text, a QR code and a timer.

use gloo_timers::callback::Interval;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::copy_status::use_copy_status;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::input::on_press;
use slotlab_ui_kit::term::RichText;
use slotlab_ui_protocol::messages::{Message, ShareMessage};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::lesson_part::LessonPartView;
use slotlab_ui_protocol::view::presentation::{
    Countdown, PresentationMessage, SlideLink, TextSlide, TimerAction, TimerView,
};
use slotlab_ui_protocol::view::qr::QrCodeView;
use yew::prelude::*;

const TICK_MS: u32 = 250;

pub(super) fn view(
    slide: &TextSlide,
    index: usize,
    class: &LessonPartView,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    let press = |button: &Button| on_press(dispatch, button);
    html! {
        <main class="slide" aria-labelledby="lesson-title">
            <div class="slide-text" tabindex="0" role="group" aria-labelledby="lesson-title">
                <h2 id="lesson-title" tabindex="-1">{ &slide.title }</h2>
                <>{ for slide.paragraphs.iter().map(|it| html! { <p><RichText text={it.clone()} /></p> }) }</>
                <ul>{ for slide.items.iter().map(|it| html! { <li><RichText text={it.clone()} /></li> }) }</ul>
                if !slide.note.is_empty() { <p class="slide-note">{ &slide.note }</p> }
            </div>
            if let Some(link) = &slide.link { <Link key={index} link={link.clone()} {lang} /> }
            if let Some(timer) = &slide.timer { <Timer timer={timer.clone()} slide={index} /> }
            if let Some(warning) = &slide.warning { <p class="slide-warning" role="note">{ warning }</p> }
            <div class="slide-buttons">
                if let Some(back) = &class.back_button { <button class="btn" onclick={press(back)}>{ &back.label }</button> }
                if let Some(main) = &class.main_button { <button class="btn pri" id="lesson-main" onclick={press(main)}>{ &main.label }</button> }
                if let Some(label) = &slide.resume {
                    <button class="btn" id="resume-presentation" onclick={dispatch.reform(|_| Message::Presentation(PresentationMessage::Resume))}>{ label }</button>
                }
            </div>
        </main>
    }
}

#[derive(Properties, PartialEq)]
struct LinkProps {
    link: SlideLink,
    lang: Lang,
}

#[component]
fn Link(LinkProps { link, lang }: &LinkProps) -> Html {
    let dispatch = use_dispatch();
    let status = use_copy_status().message_for(&link.address, "share-copied");
    let (label, address) = (word(*lang, status.unwrap_or("share-copy")), link.address.clone());
    let copy =
        dispatch.reform(move |_: MouseEvent| Message::Share(ShareMessage::Copy(address.clone())));
    let code = match &link.code {
        Ok(QrCodeView { side, path }) => html! {
            <svg viewBox={format!("0 0 {side} {side}")} role="img" aria-label={word(*lang, "classroom-code-says")} shape-rendering="crispEdges">
                <path d={path.clone()} />
            </svg>
        },
        Err(reason) => html! { <p>{ reason }</p> },
    };
    html! {
        <div class="slide-link">
            { code }
            <a href={link.href.clone()} target="_blank" rel="noopener">{ for link.label.split_inclusive('/').map(|it| html! { <span>{ it }</span> }) }</a>
            <button class="btn" aria-live="polite" onclick={copy}>{ label }</button>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct TimerProps {
    timer: TimerView,
    slide: usize,
}

fn now_ms() -> u64 {
    js_sys::Date::now() as u64
}

/// A countdown. It reads the clock and uses ticks only to redraw, so it stays correct when a hidden tab throttles them.
#[component]
fn Timer(TimerProps { timer, slide }: &TimerProps) -> Html {
    let dispatch = use_dispatch();
    let (slide, redraw) = (*slide, use_force_update());
    let send = dispatch.reform(move |action| {
        Message::Presentation(PresentationMessage::Timer { slide, action, now_ms: now_ms() })
    });
    let (start, leave) = (send.clone(), send.clone());
    use_effect_with(slide, move |_| move || leave.emit(TimerAction::Leave));
    use_effect_with((slide, timer.countdown), move |(_, countdown)| {
        if matches!(countdown, Countdown::New { .. }) {
            start.emit(TimerAction::Run);
        }
        let ticks = Interval::new(TICK_MS, move || redraw.force_update());
        move || drop(ticks)
    });
    let seconds = timer.countdown.left_ms(now_ms()).div_ceil(1000);
    let button = |(label, action): (String, TimerAction)| html! { <button class="btn" onclick={send.reform(move |_: MouseEvent| action)}>{ label }</button> };
    html! {
        <div class={classes!("slide-timer", (seconds == 0).then_some("is-over"))}>
            <b role="timer" aria-label={timer.label.clone()}>{ format!("{}:{:02}", seconds / 60, seconds % 60) }</b>
            <p role="status">if seconds == 0 { { &timer.expired_label } }</p>
            { for timer.buttons.iter().cloned().map(button) }
        </div>
    }
}
