//! A lesson's picture, with its caption above it and its moments or its prompt below.

use crate::console::ConsoleView;
use crate::layout::{ScreenProps, has_board, lab_actions, stage};
use crate::status::Status;
use crate::timeline::TimelineRow;
use slotlab_protocol::internal::{Message, Navigation};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::lesson::LessonMsg;
use slotlab_protocol::page::{Panel, StageKind, Topic};
use slotlab_protocol::say::{Lang, word};
use slotlab_protocol::view::class::{ClassView, MomentLink, TaskView};
use slotlab_protocol::view::lesson::LessonScreenView;
use slotlab_protocol::view::partition::Choice;
use slotlab_ui_kit::choice::ChoiceSelect;
use slotlab_ui_kit::focus::step_among;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::internal::Parts;
use slotlab_ui_panels::internal::PinStrip;
use slotlab_ui_stage::controls::RingControls;
use slotlab_ui_stage::what_if::WhatIfPanel;
use yew::prelude::*;

pub(super) fn view(
    props: &ScreenProps,
    class: &ClassView,
    screen: &LessonScreenView,
    dispatch: &Callback<Message>,
) -> Html {
    let ScreenProps { parts, places, on_msg, .. } = props;
    let lang = parts.outline.lang;
    if has_board(parts) {
        return html! { <div class="lesson-picture"><div class="lesson-stage">{ stage(parts, props.acts, places, on_msg) }</div></div> };
    }
    let hops = parts.diagram.as_ref().and_then(|it| it.steps());
    let has_hops = hops.is_some_and(|it| !it.steps.is_empty());
    let is_prediction =
        matches!(class.body, TaskView::Ask { .. } | TaskView::Watch { .. } | TaskView::Seen { .. });
    let controls = RingControls::new(screen.has_nodes || parts.stage.drawing, screen.has_slots);
    let is_exercise = matches!(class.body, TaskView::Work { .. });
    let has_tools = screen.has_views || screen.has_files || parts.what_if.is_some();
    html! {
        <div class="lesson-picture">
            if has_tools || (is_exercise && hops.is_none()) || parts.diagram.is_none() {
                <section class={classes!("lesson-caption", has_tools.then_some("has-tools"))} aria-label={word(lang, "lesson-caption")}>
                    { caption(parts, &class.body, screen) }{ tools(parts, screen, on_msg) }
                </section>
            }
            <div class="lesson-stage">
                <ContextProvider<RingControls> context={controls}>{ stage(parts, props.acts, places, on_msg) }</ContextProvider<RingControls>>
                if parts.what_if.is_some() { <WhatIfPanel view={&parts.what_if} task={None::<String>} {lang} {on_msg} /> }
            </div>
            <PinStrip {lang} {on_msg} />
            { lab_actions(parts, on_msg) }
            if screen.has_partition && parts.failures_panel.is_none() { { super::controls::partition(parts, on_msg) } }
            if is_prediction && !has_hops && !screen.has_prompt {
                <section class="moment-strip" aria-label={word(lang, "lesson-how")} onkeydown={|event: KeyboardEvent| step_among(&event, ".moment-strip .btn", false)}>
                    if matches!(class.body, TaskView::Seen { .. }) { { moments(&screen.moments, lang, on_msg, dispatch) } }
                </section>
            }
            if screen.has_timeline {
                <div class="time-area"><TimelineRow timeline={&parts.timeline} transport={*parts.transport} moment={&parts.moment} {lang} track={places.track.clone()} {on_msg} /></div>
            }
            if screen.has_prompt || parts.console.open { <ConsoleView console={&parts.console} {lang} {on_msg} /> }
        </div>
    }
}

/// What is happening. It is empty while a question is open.
fn caption(parts: &Parts, task: &TaskView, screen: &LessonScreenView) -> Html {
    let is_open = matches!(task, TaskView::Ask { .. } | TaskView::Counted { counts: true, .. });
    if is_open || parts.what_if.is_some() {
        return html! { <p /> };
    }
    let is_in_column = matches!(task, TaskView::Watch { .. })
        && parts.lesson_controls.iter().any(|it| it.narrates);
    html! {
        <>
            <p>if let Some(telling) = parts.telling.as_ref().filter(|_| !is_in_column) {
                <b>{ &telling.title }</b>
            } else if let Some(it) = parts.data.headline.as_ref().filter(|_| parts.diagram.is_none()) {
                <b>{ &it.lead }</b>{ " " }<span>{ &it.rest }</span>
            } else if parts.diagram.is_none() && screen.has_outage {
                <b>{ &parts.top.state }</b>{ " " }<span>{ &parts.top.detail }</span>
            }</p>
            <div class="vh"><Status caption={&parts.caption} /></div>
        </>
    }
}

fn tools(parts: &Parts, screen: &LessonScreenView, on_msg: &Callback<Msg>) -> Html {
    let lang = parts.outline.lang;
    if parts.what_if.is_some() {
        return html! {
            <button class="btn" onclick={on_msg.reform(|_| Msg::Topic(Topic::Failover))}>
                <IconView icon={Icon::Cross} />{ word(lang, "lesson-close-report") }
            </button>
        };
    }
    let choice = |&view: &StageKind| Choice {
        label: word(lang, view.label()),
        msg: Some(Msg::from(Navigation::View(view))),
        on: view == parts.navigation.view,
    };
    html! {
        <>
            if screen.has_views { <ChoiceSelect label={word(lang, "views")} choices={StageKind::ALL.iter().map(choice).collect::<Vec<_>>()} {on_msg} /> }
            if screen.has_files {
                <button class="btn" aria-pressed={parts.outline.open.has(Panel::Files).to_string()} onclick={on_msg.reform(|_| Msg::Panel(Panel::Files))}>
                    <IconView icon={Icon::File} />{ word(lang, "files") }
                </button>
            }
        </>
    }
}

fn moments(
    moments: &[MomentLink],
    lang: Lang,
    on_msg: &Callback<Msg>,
    dispatch: &Callback<Message>,
) -> Html {
    let moment = |it: &MomentLink| {
        let msg = it.msg.clone();
        html! {
            <button class="btn moment" aria-pressed={it.is_current.to_string()} title={it.text.clone()} onclick={on_msg.reform(move |_| msg.clone())}>
                <span>{ &it.text }</span><small>{ &it.time }</small>
            </button>
        }
    };
    html! {
        <>
            <button class="btn replay-part" onclick={dispatch.reform(|_| Message::Lesson(LessonMsg::Replay))}>
                <IconView icon={Icon::Play} /><span>{ word(lang, "lesson-replay") }</span>
            </button>
            { for moments.iter().map(moment) }
        </>
    }
}
