//! The released Lessons dialog: the course, and below it the library of all lessons with the learner's progress and a
//! search that also accepts error messages.

use super::course_outline::{card_view, enter, outline_view, send, show_library};
use crate::choose::ChooseFiles;
use crate::dialog::DialogFrame;
use crate::focus::{focus_element, use_field_focus};
use crate::input;
use crate::learn::LearnPage;
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::msg::class::ClassMsg;
use slotlab_protocol::msg::{Msg, drill};
use slotlab_protocol::page::Dialog;
use slotlab_protocol::view::map::{LessonStatus, Map, MapChapter};
use slotlab_ui_kit::internal::{use_context_parts, use_dispatch};
use yew::prelude::*;

/// Properties of [`MapView`].
#[derive(Properties, PartialEq)]
pub struct MapViewProps {
    /// What to show.
    pub map: Map,
    /// The language.
    pub lang: Lang,
    /// Receives the learner's actions.
    pub on_msg: Callback<Msg>,
}

/// The dialog Lessons, or the part of the Learn page that takes its place.
#[component]
pub fn MapView(MapViewProps { map, lang, on_msg }: &MapViewProps) -> Html {
    let parts = use_context_parts();
    let has_part = parts.learn.iter().any(|it| it.shows_challenges || it.ending.is_some());
    if has_part || parts.challenges.iter().any(|it| it.dialog.is_some()) {
        return html! { <LearnPage lang={*lang} {on_msg} /> };
    }
    html! { <Library map={map.clone()} lang={*lang} {on_msg} /> }
}

/// The course's main button takes the focus once it is there.
#[component]
fn Library(MapViewProps { map, lang, on_msg }: &MapViewProps) -> Html {
    let dispatch = use_dispatch(on_msg);
    let (search, close) = (use_node_ref(), use_node_ref());
    let (main, course) = (use_node_ref(), use_context_parts().course);
    use_field_focus(&close, &close);
    let first = if map.wanted.is_empty() { main.clone() } else { search.clone() };
    use_effect_with(course.outline.is_some(), move |_| focus_element(first.cast()));
    // The results are below the field, which is below the outline.
    use_effect_with((map.wanted.is_empty(), search.clone()), |(is_empty, search)| {
        if !is_empty {
            show_library(search);
        }
    });
    let say = |id: &str| word(*lang, id);
    let oninput =
        on_msg.reform(|event: InputEvent| Msg::Class(ClassMsg::Search(input::value(&event))));
    html! {
        <DialogFrame name="map" title={say("lesson-title")} lang={*lang} {close} {on_msg}>
            if let Some(outline) = &course.outline { { outline_view((outline, &course.progress), (&main, &search), *lang, on_msg, &dispatch) } }
            <h3 class="course-library">{ say("course-library") }</h3>
            <div class="map-top">
                <div class="map-search">
                    <label for="map-search">{ say("map-what") }</label>
                    <input id="map-search" type="search" ref={search} value={map.wanted.clone()} {oninput} autocomplete="off" />
                    <p role="status" class="sec">{ &map.says }</p>
                    if map.failed {
                        <button class="btn" onclick={on_msg.reform(|_: MouseEvent| Msg::Class(ClassMsg::Fetch))}>{ say("map-again") }</button>
                    }
                    if let Some(found) = course.outline.as_ref().and_then(|it| it.found.as_ref()) {
                        <button class="lesson-card found" onclick={send(found.msg.clone(), on_msg)}>
                            <span class="n" /><b>{ &found.label }</b><small>{ say("course-offer-detail") }</small>
                        </button>
                    }
                    if !map.found.is_empty() { <ul>{ for map.found.iter().map(|card| card_view(card, on_msg)) }</ul> }
                </div>
                if let Some(resume) = &map.resume {
                    <div class="map-on">
                        <p class="sec">{ &map.done }</p>
                        <b>{ &resume.title }</b>
                        if resume.stands == LessonStatus::Skipped { <p class="sec">{ &resume.says }</p> }
                        <button class="btn" onclick={enter(&resume.id, on_msg)}>
                            { say(if resume.stands == LessonStatus::New { "map-begin" } else { "map-go-on" }) }
                        </button>
                    </div>
                }
            </div>
            <p class="row-of">
                <button class="btn" onclick={on_msg.reform(|_: MouseEvent| Msg::Dialog(Some(Dialog::Desk)))}>{ say("desk-open") }</button>
                <button class="btn" onclick={on_msg.reform(|_: MouseEvent| Msg::Drill(drill::DrillMsg::Begin(None)))}>{ say("drill-open") }</button>
                <button class="btn" onclick={on_msg.reform(|_: MouseEvent| Msg::Class(ClassMsg::SaveProgress))}>{ say("map-save") }</button>
                <ChooseFiles label={say("map-load")} accept=".json,application/json" {on_msg} />
                <span role="status">{ &map.came }</span>
            </p>
            <div class="chapters-all">{ for map.chapters.iter().map(|chapter| chapter_view(chapter, on_msg)) }</div>
        </DialogFrame>
    }
}

fn chapter_view(chapter: &MapChapter, on_msg: &Callback<Msg>) -> Html {
    let (done, of) = (chapter.done, chapter.lessons.len());
    html! {
        <section key={chapter.title.clone()}>
            <h3>{ &chapter.title }</h3>
            <p class="sec">{ &chapter.says }</p>
            <p class="bar"><progress max={of.to_string()} value={done.to_string()} aria-label={chapter.title.clone()} />{ format!("{done}/{of}") }</p>
            <ul>{ for chapter.lessons.iter().map(|card| card_view(card, on_msg)) }</ul>
        </section>
    }
}
