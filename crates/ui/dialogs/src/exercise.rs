//! A student's dialogs for an exercise that was handed out: one asks for their name, and one shows their hand-in.

use crate::assignment::{AssignmentDialog, exercises, hosted_note, send, warnings};
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::copy_status::use_copy_status;
use slotlab_ui_kit::dialog::DialogFrame;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::use_focus;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};
use slotlab_ui_protocol::messages::{Message, ShareMessage};
use slotlab_ui_protocol::view::exercise::{ExerciseOffer, HandInTask, HandInView};
use slotlab_ui_protocol::view::scorm_package::ScormView;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Properties of [`OfferDialog`].
#[derive(Properties, PartialEq)]
pub struct OfferDialogProps {
    /// The exercise or assignment that was opened.
    pub offer: ExerciseOffer,
    /// Whether a learning platform hosts the page and saves the work.
    pub scorm: Shared<ScormView>,
    /// The language.
    pub lang: Lang,
}

/// Asks for the name; for an assignment, lists its exercises once the name is known.
#[component]
pub fn OfferDialog(OfferDialogProps { offer, scorm, lang }: &OfferDialogProps) -> Html {
    match offer.list.clone() {
        Some(list) => {
            html! { <AssignmentDialog title={offer.title.clone()} {list} {scorm} lang={*lang} /> }
        }
        // The key gives the field the focus when it appears.
        None => {
            html! { <NameDialog key={u8::from(offer.can_begin)} offer={offer.clone()} lang={*lang} /> }
        }
    }
}

#[derive(Properties, PartialEq)]
struct NameDialogProps {
    offer: ExerciseOffer,
    lang: Lang,
}

/// Asks for the name, on which the run depends, or says why nothing can begin. The field takes the focus.
#[component]
fn NameDialog(NameDialogProps { offer, lang }: &NameDialogProps) -> Html {
    let dispatch = use_dispatch();
    let (field, close) = (use_node_ref(), use_node_ref());
    use_focus(if offer.can_begin { &field } else { &close });
    let say = |id: &str| word(*lang, id);
    let begin = if offer.has_saved_work { "exercise-continue" } else { "map-begin" };
    let onsubmit = {
        let (field, dispatch) = (field.clone(), dispatch.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(field) = field.cast::<HtmlInputElement>() {
                dispatch.emit(Message::Lessons(LessonsMessage::Accept(field.value())));
            }
        })
    };
    html! {
        <DialogFrame name="offer" title={offer.title.clone()} lang={*lang} {close}>
            <p class="sec" role={(!offer.can_begin).then_some("alert")}>{ &offer.description }</p>
            if offer.can_retry {
                <p class="row-of"><button class="btn" onclick={dispatch.reform(|_: MouseEvent| Message::Lessons(LessonsMessage::Fetch))}>{ say("map-again") }</button></p>
            }
            if offer.can_begin {
                <form {onsubmit}>
                    <label for="student">{ say("exercise-name") }</label>
                    <input class="field" id="student" ref={field} value={offer.name.clone()} required=true maxlength="80"
                        autocomplete="name" aria-describedby="student-note" />
                    <p class="sec" id="student-note">
                        if offer.is_own_run { { say("exercise-own-run") }{ " " } }
                        { say("exercise-name-note") }
                    </p>
                    <p class="row-of"><button class="btn pri">{ say(begin) }</button></p>
                </form>
            }
        </DialogFrame>
    }
}

/// Properties of [`HandInDialog`].
#[derive(Properties, PartialEq)]
pub struct HandInDialogProps {
    /// The hand-in to show.
    pub hand_in: HandInView,
    /// Whether a learning platform hosts the page and saves the work.
    pub scorm: Shared<ScormView>,
    /// The language.
    pub lang: Lang,
}

/// The dialog that offers the hand-in as a link, a code or a file. The button that copies the link takes the focus.
#[component]
pub fn HandInDialog(HandInDialogProps { hand_in: hand, scorm, lang }: &HandInDialogProps) -> Html {
    let dispatch = use_dispatch();
    let button = use_node_ref();
    use_focus(&button);
    let copied = use_copy_status();
    let say = |id: &str| word(*lang, id);
    let copy = |text: &str| {
        let text = text.to_owned();
        dispatch.reform(move |_: MouseEvent| Message::Share(ShareMessage::Copy(text.clone())))
    };
    let status = copied.message("hand-in-copied").unwrap_or("hand-in-note");
    let is_set = !hand.exercises.is_empty();
    let note = hosted_note(scorm);
    html! {
        <DialogFrame name="hand-in" title={say("hand-in")} lang={*lang}>
            if let Some(id) = note { <p><b>{ say(id) }</b></p> }
            <p>{ &hand.title }</p>
            if is_set {
                { exercises(&hand.exercises, None, &dispatch) }
                <p id="hand-in-summary"><b>{ &hand.summary }</b></p>
            } else {
                <ul class="tasks">{ for hand.tasks.iter().map(|own| task(own, *lang, &dispatch)) }</ul>
            }
            { warnings(&hand.warnings) }
            <p class="sec" role="status">{ say(status) }</p>
            <input class="field mono" readonly=true value={hand.link.clone()} aria-label={say("hand-in-link")} />
            <p class="row-of">
                <button class="btn pri" ref={button} aria-describedby={is_set.then_some("hand-in-summary")} onclick={copy(&hand.link)}>{ say("share-copy") }</button>
                <button class="btn" onclick={copy(&hand.code)}>{ say("hand-in-code") }</button>
                <button class="btn" onclick={dispatch.reform(|_: MouseEvent| Message::Lessons(LessonsMessage::SaveHandIn))}>{ say("share-save") }</button>
                if is_set { <button class="btn bare" onclick={send(AssignmentMessage::List, &dispatch)}>{ say("assignment-list") }</button> }
            </p>
        </DialogFrame>
    }
}

fn task(
    HandInTask { title, return_message: back }: &HandInTask,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    let solved = back.is_none();
    let stands = if solved { "grade-solved" } else { "grade-not-yet" };
    html! {
        <li class={solved.then_some("holds")}>
            <span class="n">if solved { <IconView icon={Icon::Check} /> }</span>
            <span>{ title }</span><small>{ word(lang, stands) }</small>
            if let Some(back) = back.clone() {
                <button class="btn" aria-label={format!("{}: {title}", word(lang, "hand-in-back"))}
                    onclick={dispatch.reform(move |_: MouseEvent| back.clone())}>{ word(lang, "hand-in-back") }</button>
            }
        </li>
    }
}
