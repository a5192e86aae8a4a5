//! The screen of every lesson: a header, the text column, one picture, and the controls that the part declares.

mod controls;
mod header;
mod picture;
mod remote;
mod slide;

use crate::layout::{ScreenProps, dialog, inspector};
use crate::opening::OpeningDialog;
use crate::rail::RailView;
use crate::shared::Shared;
use crate::status::Notice;
use crate::term;
use slotlab_protocol::internal::presentation::{PresentationView, SlideContent};
use slotlab_protocol::page::{Dialog, Panel, Topic};
use slotlab_protocol::view::class::{ClassView, TaskView};
use slotlab_protocol::view::lesson::LessonScreenView;
use slotlab_protocol::view::moment::Moment;
use slotlab_protocol::view::outline::Outline;
use slotlab_ui_kit::internal::{Parts, use_dispatch};
use slotlab_ui_story::class::ClassPanel;
use slotlab_ui_story::class::internal::ColumnSlots;
use yew::prelude::*;

/// Whether this screen is shown. "Why?" can lead from a lesson to a topic of the playground.
pub(super) fn is_open(parts: &Parts) -> bool {
    parts.class.is_some() && matches!(parts.navigation.topic, Topic::Failover | Topic::WhatIf)
}

#[inline(never)]
pub(super) fn layout(
    ScreenProps { parts, acts, places, on_msg, replacements, .. }: &ScreenProps,
) -> Html {
    html! { <LessonScreen parts={parts.clone()} {acts} places={places.clone()} {on_msg} replacements={replacements.clone()} /> }
}

#[component]
fn LessonScreen(props: &ScreenProps) -> Html {
    let dispatch = use_dispatch(&props.on_msg);
    let ScreenProps { parts, on_msg, .. } = props;
    controls::use_reveal_panel(parts);
    let is_presenting = parts.presentation.is_some();
    use_effect(move || _ = is_presenting.then(remote::fit_text));
    let Some(class) = &*parts.class else { return Html::from("") };
    let Outline { lang, open, .. } = *parts.outline;
    html! {
        <div class={classes(parts, class, &parts.lesson)} onpointermove={Callback::from(term::remember)}>
            { header::view(parts, class, on_msg, &dispatch) }
            if is_presenting { <remote::Remote dispatch={&dispatch} /> }
            if let Some(PresentationView { content: SlideContent::Text(text), slide: index, .. }) = &*parts.presentation {
                { slide::view(text, *index, class, lang, &dispatch) }
            } else {
                <ContextProvider<Shared<Moment>> context={&parts.moment}>
                    <ContextProvider<ColumnSlots> context={controls::slots(parts, on_msg)}>
                        <ClassPanel class={class.clone()} telling={&parts.telling} {lang} {on_msg} />
                    </ContextProvider<ColumnSlots>>
                </ContextProvider<Shared<Moment>>>
                { picture::view(props, class, &parts.lesson, &dispatch) }
            }
            if open.has(Panel::Files) { <RailView open=true rail={&parts.rail} guest={&parts.guest} {lang} {on_msg} /> }
            if open.has(Panel::Node) { { inspector(props) } }
            <Notice notice={&parts.notice} {lang} {on_msg} />
            if parts.outline.dialog == Some(Dialog::More) {
                <header::LessonMenu parts={parts.clone()} {on_msg} />
            } else {
                { dialog(props) }
            }
            if let Some(opening) = &*parts.opening {
                <OpeningDialog key={opening.title.clone()} opening={opening.clone()} {lang} {on_msg} />
            }
        </div>
    }
}

fn classes(parts: &Parts, class: &ClassView, screen: &LessonScreenView) -> Classes {
    classes!(
        "lesson-screen",
        match class.body {
            TaskView::Read => "is-reading",
            TaskView::Ask { .. } | TaskView::Counted { counts: true, .. } => "is-asking",
            TaskView::Watch { .. } => "is-watching",
            TaskView::Seen { .. } | TaskView::Counted { .. } => "is-answered",
            TaskView::Work { solved: false, .. } => "is-working",
            TaskView::Work { .. } => "is-solved",
        },
        super::option_classes(*parts.screen),
        parts.outline.on_wall.then_some("on-wall"),
        parts.diagram.is_some().then_some("has-diagram"),
        parts.what_if.is_some().then_some("has-report"),
        parts.lesson_controls.iter().any(|it| it.pins_task).then_some("pins-task"),
        super::has_board(parts).then_some("has-board"),
        parts.data.headline.is_some().then_some("has-data"),
        screen.has_prompt.then_some("has-prompt"),
        screen.has_slots.then_some("has-slots"),
        screen.has_all_controls.then_some("has-all-controls"),
    )
}
