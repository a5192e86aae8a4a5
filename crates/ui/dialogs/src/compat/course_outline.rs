//! The course's chapters, above the library.

use crate::icon::{Icon, IconView};
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::internal::Message;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::class::ClassMsg;
use slotlab_protocol::msg::course::CourseMsg;
use slotlab_protocol::view::course::{CourseOutline, OutlineChapter};
use slotlab_protocol::view::map::{LessonCard, LessonStatus};
use slotlab_ui_kit::course_bars::course_bars;
use slotlab_ui_kit::internal::ControlIcon;
use yew::prelude::*;

pub(crate) fn send(msg: Msg, on_msg: &Callback<Msg>) -> Callback<MouseEvent> {
    on_msg.reform(move |_: MouseEvent| msg.clone())
}

/// Focuses the library's search field, and scrolls it to the top.
pub(crate) fn show_library(search: &NodeRef) {
    crate::focus::focus_element(search.cast());
    search.cast::<web_sys::Element>().iter().for_each(web_sys::Element::scroll_into_view);
}

/// The outline. `main` is its main button, and `search` the library's search field.
pub(crate) fn outline_view(
    (outline, progress): (&CourseOutline, &[(usize, usize)]),
    (main, search): (&NodeRef, &NodeRef),
    lang: Lang,
    on_msg: &Callback<Msg>,
    dispatch: &Callback<Message>,
) -> Html {
    let (search, field) = (search.clone(), search.clone());
    // Typing or pasting an error message goes to the search, although the main button has the focus.
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let (key, is_shortcut) = (event.key(), event.ctrl_key() || event.meta_key());
        if key == "v" || !is_shortcut && key.trim().chars().count() == 1 {
            event.stop_propagation();
            crate::focus::focus_element(field.cast());
        }
    });
    let to_library = Callback::from(move |_: MouseEvent| show_library(&search));
    let chapters = outline.chapters.iter().enumerate();
    html! {
        <div class="course-outline" {onkeydown}>
            <div class="course-summary">
                <h3>{ &outline.title }</h3>
                <p id="course-text">{ &outline.text }</p>
                <p class="course-count"><b>{ &outline.done }</b><span>{ &outline.time_left }</span></p>
                { course_bars(progress) }
            </div>
            <ol>{ for chapters.map(|(nth, chapter)| chapter_view(nth, chapter, lang, on_msg, dispatch)) }</ol>
            <div class="course-links">
                <button class="btn" onclick={send(CourseMsg::Challenges.into(), on_msg)}>{ ControlIcon::Star.view() }{ word(lang, "challenges-offer") }</button>
                if let Some(button) = &outline.ending {
                    <button class="btn bare" onclick={send(button.msg.clone(), on_msg)}><IconView icon={Icon::Check} />{ &button.label }</button>
                }
                <button class="btn bare course-to-library" onclick={to_library}><IconView icon={Icon::Book} />{ word(lang, "course-to-library") }</button>
            </div>
            if let Some(button) = &outline.main {
                <button class="btn pri" ref={main} aria-describedby="course-text" onclick={send(button.msg.clone(), on_msg)}>{ &button.label }</button>
            }
        </div>
    }
}

fn chapter_view(
    nth: usize,
    chapter: &OutlineChapter,
    lang: Lang,
    on_msg: &Callback<Msg>,
    dispatch: &Callback<Message>,
) -> Html {
    let step = chapter.step;
    html! {
        <li>
            <button class={classes!("course-chapter", chapter.is_done.then_some("done"))} aria-current={chapter.is_current.then_some("step")}
                onclick={dispatch.reform(move |_| Message::Course(CourseMsg::Step(nth, step)))}>
                <span class="course-number">if chapter.is_done { <IconView icon={Icon::Check} /> } else { { nth + 1 } }</span>
                <span><b>{ &chapter.title }</b><small>{ &chapter.detail }</small></span>
                <small>{ &chapter.status }</small>
            </button>
            if !chapter.library.is_empty() { <RelatedLessons chapter={chapter.clone()} {lang} {on_msg} /> }
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct RelatedLessonsProps {
    chapter: OutlineChapter,
    lang: Lang,
    on_msg: Callback<Msg>,
}

/// A chapter's lessons in the library, collapsed at first.
#[component]
fn RelatedLessons(RelatedLessonsProps { chapter, lang, on_msg }: &RelatedLessonsProps) -> Html {
    let state = use_state(|| false);
    let (is_open, label) = (*state, word(*lang, "course-related"));
    html! {
        <>
            <button class="btn bare course-related" aria-expanded={is_open.to_string()} aria-label={format!("{label}: {}", chapter.title)}
                onclick={Callback::from(move |_: MouseEvent| state.set(!is_open))}>
                <span>{ &label }</span><IconView icon={if is_open { Icon::Up } else { Icon::Down }} />
            </button>
            if is_open { <ul>{ for chapter.library.iter().map(|card| card_view(card, on_msg)) }</ul> }
        </>
    }
}

pub(super) fn enter(id: &str, on_msg: &Callback<Msg>) -> Callback<MouseEvent> {
    send(Msg::Class(ClassMsg::Enter(id.to_owned())), on_msg)
}

pub(super) fn card_view(card: &LessonCard, on_msg: &Callback<Msg>) -> Html {
    let (class, icon) = match card.stands {
        LessonStatus::New => ("new", None),
        LessonStatus::Open => ("half", None),
        LessonStatus::Done => ("done", Some(Icon::Check)),
        LessonStatus::Skipped => ("skipped", Some(Icon::Skim)),
    };
    html! {
        <li key={card.id.clone()}>
            <button class={classes!("lesson-card", class, card.is_found.then_some("found"))} onclick={enter(&card.id, on_msg)}>
                <span class="n">if let Some(icon) = icon { <IconView {icon} /> }</span>
                <b>{ &card.title }</b><small>{ &card.says }</small>
            </button>
        </li>
    }
}
