//! Renders a lesson's step: its card, and the playback row that it gets in place of a timeline.

use super::{ScreenProps, card, has_board};
use slotlab_common::i18n::word;
use slotlab_ui_kit::browser;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::step_among;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::view_parts::Parts;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::view::card::{CardMessage, CardPlacement};
use slotlab_ui_protocol::view::lesson_controls::LessonControlsMessage;
use slotlab_ui_protocol::view::lesson_part::{LessonPartView, MomentLink, TaskView};
use slotlab_ui_story::lesson::step_card::StepCard;
use slotlab_ui_story::transport::{Clock, Transport};
use yew::prelude::*;

/// The CSS classes that divide the space between the step's picture and its text.
#[inline(never)]
pub(super) fn classes(parts: &Parts, lesson_part: &LessonPartView) -> Classes {
    classes!(
        "has-step",
        match lesson_part.body {
            TaskView::Read => "is-reading",
            TaskView::Predict { .. } | TaskView::Poll { can_count: true, .. } => "is-asking",
            TaskView::Watch { .. } => "is-watching",
            TaskView::Outcome { .. } | TaskView::Poll { .. } => "is-answered",
            TaskView::Exercise { solved: false, .. } => "is-working",
            TaskView::Exercise { .. } => "is-solved",
        },
        parts.lesson_controls.iter().any(|it| it.pins_task).then_some("pins-task"),
        has_board(parts).then_some("has-board"),
        (!parts.screen.is_self_study && parts.presentation.is_none()).then_some("is-graded"),
        (parts.screen.has_prompt && !parts.screen.has_bar()).then_some("prompt-only"),
    )
}

/// The step's card. It stays mounted but hidden while another panel fills the column, so that its fields keep their
/// text.
#[component]
pub(super) fn Step(ScreenProps { parts, .. }: &ScreenProps) -> Html {
    let dispatch = use_dispatch();
    let (lang, run_card) = (parts.outline.lang, (*parts.main_card).as_ref());
    let event = run_card.filter(|it| it.placement == CardPlacement::InStep);
    // While a prediction plays, scroll to each new event, which is shown after the question.
    let is_watching = parts.lesson_part.iter().any(|it| matches!(it.body, TaskView::Watch { .. }));
    let news = event.filter(|_| is_watching).map(|it| it.title.clone());
    use_effect_with(news, |news| {
        if news.is_some() {
            browser::scroll_to(card::EVENT_ID, false);
        }
    });
    let Some(class) = (*parts.lesson_part).clone() else { return Html::from("") };
    let event = event.map(|it| card::event(it, parts, &dispatch)).unwrap_or_default();
    let has_details = run_card.is_some_and(|it| it.has_details_link);
    let details_link = html! { if has_details { { card::details_link(false, lang, &dispatch) } } };
    let onclick = dispatch.reform(|_| Message::Card(CardMessage::ShowDetails(true)));
    let run_link = html! { if has_details { <button class="link" {onclick}>{ word(lang, "play-run-details") }</button> } };
    let presented = (*parts.presentation).as_ref().map(|it| it.content.clone());
    html! {
        <StepCard part={class} lesson={&parts.lesson} controls={&parts.lesson_controls} input={&parts.lesson_input} design={&parts.design}
            challenges={&parts.challenges} is_hosted={parts.scorm.is_hosted} {event} {details_link} {run_link} {presented} {lang} />
    }
}

/// The step's playback row: Play and the clock, or the key moments of a finished prediction. An open prediction
/// reserves the row, so that the picture does not move.
#[component]
pub(super) fn StepTime(ScreenProps { parts, .. }: &ScreenProps) -> Html {
    let dispatch = use_dispatch();
    let Some(class) = &*parts.lesson_part else { return Html::from("") };
    let (lang, moment) = (parts.outline.lang, &parts.moment);
    let has_clock = parts.lesson_controls.iter().any(|it| it.has_clock);
    // Here Next advances one second and pauses if no chapter is ahead.
    let next = Message::LessonControls(LessonControlsMessage::Step);
    let (css_class, content) = match class.body {
        _ if has_board(parts) => return Html::from(""),
        _ if has_clock => (
            "time no-track",
            html! {
                <>
                    <Transport playing={parts.transport.playing} {next} {lang} />
                    <Clock clock={moment.clock.clone()} speed_text={moment.speed_text.clone()} is_in_past=false {lang} />
                </>
            },
        ),
        TaskView::Outcome { .. } => ("time moment-strip", moments(parts, &dispatch)),
        TaskView::Predict { .. } => ("time is-reserved", Html::default()),
        _ => return Html::from(""),
    };
    let label = word(lang, if has_clock { "timeline" } else { "lesson-how" });
    html! {
        <div class="time-area">
            <section class={css_class} aria-label={label} onkeydown={|event: KeyboardEvent| step_among(&event, ".moment-strip .btn", false)}>{ content }</section>
        </div>
    }
}

/// The Replay button and one button per moment. The moments are omitted if a request diagram has its own buttons for
/// the hops.
fn moments(parts: &Parts, dispatch: &Callback<Message>) -> Html {
    let has_hops = parts.diagram.iter().filter_map(|it| it.steps()).any(|it| !it.steps.is_empty());
    let moment = |it: &MomentLink| {
        let msg = it.msg.clone();
        html! {
            <button class="btn moment" aria-pressed={it.is_current.to_string()} title={it.text.clone()} onclick={dispatch.reform(move |_| msg.clone())}>
                <span>{ &it.text }</span><small>{ &it.time }</small>
            </button>
        }
    };
    html! {
        <>
            <button class="btn replay-part" onclick={dispatch.reform(|_| LessonScreenMessage::Replay.into())}>
                <IconView icon={Icon::Play} /><span>{ word(parts.outline.lang, "lesson-replay") }</span>
            </button>
            { for parts.lesson.moments.iter().filter(|_| !has_hops).map(moment) }
        </>
    }
}
