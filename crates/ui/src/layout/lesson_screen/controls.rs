//! The playground's panels and the clock in a lesson's column.

use crate::layout::bar::{Bar, PANEL_ID, tab_id};
use crate::layout::has_board;
use crate::shared::Shared;
use slotlab_protocol::internal::Message;
use slotlab_protocol::internal::bar::ControlTab;
use slotlab_protocol::internal::lesson_controls::LessonControlsMessage;
use slotlab_protocol::internal::screen::ScreenOptions;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::say::{Lang, word};
use slotlab_protocol::view::moment::Moment;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::internal::{Parts, use_dispatch};
use slotlab_ui_kit::partition::PartitionNoteView;
use slotlab_ui_panels::internal::{FailuresPanel, KeysPanel, NodesPanel};
use slotlab_ui_story::class::client_side;
use slotlab_ui_story::class::internal::ColumnSlots;
use yew::prelude::*;

pub(super) fn slots(parts: &Parts, on_msg: &Callback<Msg>) -> ColumnSlots {
    let Some(view) = &*parts.lesson_controls else { return ColumnSlots::default() };
    let lang = parts.outline.lang;
    ColumnSlots {
        controls: parts.bar.open.map(|tab| panel(parts, tab, on_msg)).unwrap_or_default(),
        presented: (*parts.presentation).as_ref().map(|it| it.content.clone()),
        clock: html! {
            if view.has_clock && !has_board(parts) { <LessonClock is_playing={parts.transport.playing} {lang} {on_msg} /> }
        },
    }
}

/// Scrolls to the Failures panel when it opens a choice, which would otherwise be below the column's edge.
#[hook]
pub(super) fn use_reveal_panel(parts: &Parts) {
    let open = parts.failures_panel.as_ref().map(|it| [!it.nodes.is_empty(), parts.stage.drawing]);
    use_effect_with(open, |open| {
        if open.is_some_and(|it| it.contains(&true)) {
            crate::browser::scroll_to(PANEL_ID, true);
        }
    });
}

fn panel(parts: &Parts, open: ControlTab, on_msg: &Callback<Msg>) -> Html {
    let ScreenOptions { tabs, sections, .. } = *parts.screen;
    let (lang, has_tabs) = (parts.outline.lang, 1 < tabs.iter().count());
    let panel = match open {
        ControlTab::Nodes => {
            html! { <NodesPanel view={&parts.nodes_panel} has_results=true {sections} {lang} {on_msg} /> }
        }
        ControlTab::Keys => {
            html! { <KeysPanel view={&parts.keys_panel} has_list=true {sections} {lang} {on_msg} /> }
        }
        ControlTab::Failures => html! {
            <FailuresPanel view={&parts.failures_panel} has_lists=true {sections} {lang} {on_msg}>
                { partition(parts, on_msg) }
            </FailuresPanel>
        },
    };
    html! {
        <div class="task-panel">
            if has_tabs { <Bar {tabs} open={Some(open)} {lang} {on_msg} /> }
            <div id={PANEL_ID} role={has_tabs.then_some("tabpanel")} aria-labelledby={has_tabs.then(|| tab_id(open))}>{ panel }</div>
        </div>
    }
}

/// The client's side of a partition, and the note that completes a drawn one.
pub(super) fn partition(parts: &Parts, on_msg: &Callback<Msg>) -> Html {
    html! {
        <div class="lesson-partition">
            { client_side(&parts.hints, parts.outline.lang, on_msg) }
            if let Some(note) = parts.partition.as_ref().filter(|it| it.drawing) { <PartitionNoteView note={note.clone()} {on_msg} /> }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct LessonClockProps {
    is_playing: bool,
    lang: Lang,
    on_msg: Callback<Msg>,
}

/// It reads the time from a context, so that a frame does not render the whole column.
#[component]
fn LessonClock(LessonClockProps { is_playing, lang, on_msg }: &LessonClockProps) -> Html {
    let moment = use_context::<Shared<Moment>>().unwrap_or_default();
    let dispatch = use_dispatch(on_msg);
    let button = |class: &'static str, icon: Icon, id: &str, message: Message| {
        let (label, onclick) =
            (word(*lang, id), dispatch.reform(move |_: MouseEvent| message.clone()));
        html! { <button class={classes!("ib", class)} aria-label={label.clone()} title={label} {onclick}><IconView {icon} /></button> }
    };
    let (icon, toggle) =
        if *is_playing { (Icon::Pause, "go-pause") } else { (Icon::Play, "go-play") };
    html! {
        <div class="lesson-clock" role="group" aria-label={word(*lang, "transport")}>
            { button("toggle-time", icon, toggle, Msg::TogglePlay.into()) }
            { button("step-time", Icon::Next, "lesson-skip-ahead", Message::LessonControls(LessonControlsMessage::Step)) }
            <p role="timer" aria-label={word(*lang, "virtual-time")}><b>{ &moment.clock }</b><small>{ &moment.pace }</small></p>
        </div>
    }
}
