//! The banners at the top of the text column: an embedding article's task, a notice about a shared lab, and buttons to
//! go back.

use crate::challenge_links::ChallengeLinks;
use crate::hints::watching;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::buttons::button;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::non_empty::non_empty;
use slotlab_ui_kit::view_parts::Parts;
use slotlab_ui_protocol::messages::author::AuthorMessage;
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;
use yew::prelude::*;

/// Properties of [`Banners`].
#[derive(Properties, PartialEq)]
pub struct BannersProps {
    /// The view of every part of the screen.
    pub parts: Parts,
}

/// The banners.
#[component]
pub fn Banners(BannersProps { parts }: &BannersProps) -> Html {
    let dispatch = use_dispatch();
    let (outline, lang) = (&parts.outline, parts.outline.lang);
    let task = outline.article.as_ref().map(|it| &it.task).filter(|it| !it.is_empty());
    let watched = parts.hints.watching.as_ref().filter(|_| parts.hashing.is_none());
    non_empty(html! {
        <>
            if let Some(task) = task { <p class="task">{ task }</p> }
            { guest_banner(parts, &dispatch) }
            { for parts.feedback.watched.iter().map(|it| slotlab_ui_kit::task_feedback::task_card(it, lang, &dispatch)) }
            { for watched.map(|it| watching(it, &dispatch)) }
            if outline.has_assignment { { back_to_assignment(lang, &dispatch) } }
            if parts.lesson.can_return { { return_button(lang, &dispatch) } }
            if outline.has_draft {
                <p><button class="btn" onclick={dispatch.reform(|_| Message::Author(AuthorMessage::Open))}>{ word(lang, "author-back") }</button></p>
            }
            if let Some(offer) = &parts.offers.on_new_version { <p class="version-offer">{ button(offer, &dispatch) }</p> }
        </>
    })
}

/// Not inlined, so that it stays out of the code that the first screen needs.
#[inline(never)]
fn back_to_assignment(lang: Lang, dispatch: &Callback<Message>) -> Html {
    let onclick =
        dispatch.reform(|_| Message::Lessons(LessonsMessage::Assignment(AssignmentMessage::List)));
    html! { <p class="to-assignment"><button class="btn" {onclick}>{ word(lang, "assignment-back") }</button></p> }
}

/// A notice that another person's lab is open, with a button that returns to the user's own.
fn guest_banner(parts: &Parts, dispatch: &Callback<Message>) -> Html {
    let (shared_run, lang) = (&*parts.shared_run, parts.outline.lang);
    let Some((card, description)) =
        shared_run.as_ref().and_then(|card| Some((card, card.greeting.as_ref()?)))
    else {
        return html! {};
    };
    html! {
        <div class="greeting" role="status">
            <p>{ description }</p>
            <ChallengeLinks challenges={&parts.challenges} />
            if card.is_hand_in {
                <button class="btn" onclick={dispatch.reform(|_: MouseEvent| Message::Page(PageMessage::Dialog(Some(Dialog::Classroom))))}>{ word(lang, "shared-run-to-classroom") }</button>
            }
            if let Some(back) = card.return_message.clone() {
                <button class="btn" onclick={dispatch.reform(move |_: MouseEvent| back.clone())}>{ word(lang, "shared-run-back") }</button>
            }
            <button class="ib" aria-label={word(lang, "close")} title={word(lang, "close")}
                onclick={dispatch.reform(|_: MouseEvent| Message::Page(PageMessage::DismissGreeting))}><IconView icon={Icon::Cross} /></button>
        </div>
    }
}

/// The button that returns to the lesson from a lab made by "Open in playground".
#[inline(never)]
fn return_button(lang: Lang, dispatch: &Callback<Message>) -> Html {
    let onclick = dispatch.reform(|_| Message::LessonScreen(LessonScreenMessage::Return));
    html! { <p class="to-lesson"><button class="btn" {onclick}><IconView icon={Icon::Left} />{ word(lang, "lesson-return") }</button></p> }
}
