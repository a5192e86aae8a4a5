//! The banners at the top of the text column: an embedding article's task, a notice about a shared lab, and buttons to
//! go back.

use crate::challenge_links::ChallengeLinks;
use crate::hints::watching;
use crate::icon::{Icon, IconView};
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::msg::author::AuthorMsg;
use slotlab_protocol::msg::class::{AssignmentMsg, ClassMsg};
use slotlab_protocol::msg::lesson::LessonMsg;
use slotlab_protocol::msg::{Message, PageMessage};
use slotlab_protocol::page::Dialog;
use slotlab_protocol::view::hints::Hints;
use slotlab_protocol::view::share::GuestCard;
use slotlab_ui_kit::choice::button;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::non_empty::non_empty;
use slotlab_ui_kit::view_parts::{ContextParts, Parts, use_context_parts};
use yew::prelude::*;

/// Properties of [`Banners`].
#[derive(Properties, PartialEq)]
pub struct BannersProps {
    pub parts: Parts,
    pub on_msg: Callback<Message>,
}

/// The banners.
#[component]
pub fn Banners(BannersProps { parts, on_msg }: &BannersProps) -> Html {
    let (context, dispatch, outline) = (use_context_parts(), use_dispatch(on_msg), &parts.outline);
    let source = BannerSource {
        task: outline.article.as_ref().map(|it| it.task.as_str()),
        guest: &parts.guest,
        hints: parts.hashing.is_none().then_some(&*parts.hints),
        has_assignment: outline.has_assignment,
        is_drafting: outline.drafting,
        lang: outline.lang,
    };
    non_empty(source.view(&context, on_msg, &dispatch))
}

pub(crate) struct BannerSource<'a> {
    pub(crate) task: Option<&'a str>,
    pub(crate) guest: &'a Option<GuestCard>,
    pub(crate) hints: Option<&'a Hints>,
    pub(crate) has_assignment: bool,
    pub(crate) is_drafting: bool,
    pub(crate) lang: Lang,
}

impl BannerSource<'_> {
    pub(crate) fn view(
        &self,
        context: &ContextParts,
        on_msg: &Callback<Message>,
        dispatch: &Callback<Message>,
    ) -> Html {
        let lang = self.lang;
        html! {
            <>
                if let Some(task) = self.task.filter(|task| !task.is_empty()) { <p class="task">{ task }</p> }
                { guest_banner(self.guest, lang, on_msg) }
                { for context.feedback.watched.iter().map(|it| slotlab_ui_kit::task_feedback::task_card(it, lang, on_msg)) }
                { for self.hints.and_then(|hints| hints.watching.as_ref()).map(|it| watching(it, on_msg)) }
                if self.has_assignment { { back_to_assignment(lang, on_msg) } }
                if context.lesson.can_return { { return_button(lang, dispatch) } }
                if self.is_drafting {
                    <p><button class="btn" onclick={on_msg.reform(|_| Message::Author(AuthorMsg::Open))}>{ word(lang, "author-back") }</button></p>
                }
                if let Some(offer) = &context.offers.on_new_version { <p class="version-offer">{ button(offer, on_msg) }</p> }
            </>
        }
    }
}

/// Not inlined, so that it stays out of the code that the first screen needs.
#[inline(never)]
fn back_to_assignment(lang: Lang, on_msg: &Callback<Message>) -> Html {
    let onclick = on_msg.reform(|_| Message::Class(ClassMsg::Assignment(AssignmentMsg::List)));
    html! { <p class="to-assignment"><button class="btn" {onclick}>{ word(lang, "assignment-back") }</button></p> }
}

/// A notice that another person's lab is open, with a button that returns to the user's own.
fn guest_banner(guest: &Option<GuestCard>, lang: Lang, on_msg: &Callback<Message>) -> Html {
    let Some((card, says)) = guest.as_ref().and_then(|card| Some((card, card.greeting.as_ref()?)))
    else {
        return html! {};
    };
    html! {
        <div class="greeting" role="status">
            <p>{ says }</p>
            <ChallengeLinks {on_msg} />
            if card.is_hand_in {
                <button class="btn" onclick={on_msg.reform(|_: MouseEvent| Message::Page(PageMessage::Dialog(Some(Dialog::Desk))))}>{ word(lang, "guest-to-desk") }</button>
            }
            if let Some(back) = card.back.clone() {
                <button class="btn" onclick={on_msg.reform(move |_: MouseEvent| back.clone())}>{ word(lang, "guest-back") }</button>
            }
            <button class="ib" aria-label={word(lang, "close")} title={word(lang, "close")}
                onclick={on_msg.reform(|_: MouseEvent| Message::Page(PageMessage::Greeted))}><IconView icon={Icon::Cross} /></button>
        </div>
    }
}

/// The button that returns to the lesson from a lab made by "Open in playground".
#[inline(never)]
fn return_button(lang: Lang, dispatch: &Callback<Message>) -> Html {
    let onclick = dispatch.reform(|_| Message::Lesson(LessonMsg::Return));
    html! { <p class="to-lesson"><button class="btn" {onclick}><IconView icon={Icon::Left} />{ word(lang, "lesson-return") }</button></p> }
}
