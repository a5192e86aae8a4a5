//! The dialog that turns the current moment of a run into an exercise.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dialog::DialogFrame;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::use_focus;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::author::{AuthorMessage, DraftCheck};
use slotlab_ui_protocol::view::author::AuthorView;
use slotlab_ui_protocol::view::classroom::HandOutView;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The placeholder for a check's condition, which is the same in every language.
const EXAMPLE: &str = "state == ok";

/// Properties of [`AuthorDialog`].
#[derive(Properties, PartialEq)]
pub struct AuthorDialogProps {
    /// The draft of the exercise.
    pub author: AuthorView,
    /// Has the reason why the draft cannot be handed out.
    pub hand_out: Shared<HandOutView>,
    /// The language.
    pub lang: Lang,
}

/// The dialog. The title takes the focus.
#[component]
pub fn AuthorDialog(AuthorDialogProps { author, hand_out, lang }: &AuthorDialogProps) -> Html {
    let dispatch = use_dispatch();
    let first = use_node_ref();
    use_focus(&first);
    let say = |id: &str| word(*lang, id);
    let AuthorView {
        validations: results,
        start_text: start_description,
        can_hand_out: is_valid,
        ..
    } = author;
    let title = dispatch
        .reform(|event: InputEvent| Message::Author(AuthorMessage::Title(input::value(&event))));
    let task = dispatch.reform(|event: InputEvent| {
        let field = event.target_dyn_into::<HtmlTextAreaElement>();
        Message::Author(AuthorMessage::Task(field.map(|field| field.value()).unwrap_or_default()))
    });
    html! {
        <DialogFrame name="author" title={say("author-title")} lang={*lang}>
            <div class="author-two">
                <section>
                    <label for="author-name">{ say("author-name") }</label>
                    <input class="field" id="author-name" ref={first} value={author.title.clone()} oninput={title} autocomplete="off" />
                    <label for="author-task">{ say("author-task") }</label>
                    <textarea class="field" id="author-task" rows="4" value={author.task.clone()} oninput={task} />
                    <h3>{ say("author-checks") }</h3>
                    <ul class="author-checks">{ for author.checks.iter().enumerate().map(|(nth, own)| check(nth, nth + 1 == author.checks.len(), own, *lang, &dispatch)) }</ul>
                    <button class="btn" id="author-other" onclick={send(&dispatch, AuthorMessage::Add(DraftCheck::default()))}>{ say("author-other") }</button>
                </section>
                <section>
                    <ul class="lights" role="status">{ for results.iter().map(|(holds, text)| html! {
                        <li class={holds.then_some("holds")}><span class="n">if *holds { <IconView icon={Icon::Check} /> }</span><span>{ text }</span></li>
                    }) }</ul>
                    <h3>{ say("author-offers") }</h3>
                    <ul class="author-offers">{ for author.suggestions.iter().map(|own| html! {
                        <li key={own.condition.clone()}><button onclick={send(&dispatch, AuthorMessage::Add(own.clone()))}>
                            <IconView icon={Icon::Plus} /><span>{ &own.description }</span><code>{ &own.condition }</code>
                        </button></li>
                    }) }</ul>
                </section>
            </div>
            <p class="sec">{ start_description }</p>
            <p class="row-of">
                <button class="btn pri" disabled={!is_valid} aria-describedby="author-error" onclick={send(&dispatch, AuthorMessage::HandOut)}>{ say("classroom-hand-out") }</button>
                <button class="btn" disabled={!is_valid} aria-describedby="author-error" onclick={send(&dispatch, AuthorMessage::Save)}>{ say("share-save") }</button>
                <button class="btn" onclick={send(&dispatch, AuthorMessage::NewDraft)}>{ say("author-anew") }</button>
                <span class="sec" id="author-error">{ &hand_out.draft_error }</span>
            </p>
        </DialogFrame>
    }
}

fn send(dispatch: &Callback<Message>, msg: AuthorMessage) -> Callback<MouseEvent> {
    dispatch.reform(move |_: MouseEvent| Message::Author(msg.clone()))
}

fn check(
    nth: usize,
    is_last: bool,
    (draft, description): &(DraftCheck, String),
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    let word = |id: &str| word(lang, id);
    let kind = if draft.is_invariant { "lesson-stay" } else { "lesson-must" };
    let on_change = |to_message: fn(usize, String) -> AuthorMessage| {
        dispatch
            .reform(move |event: InputEvent| Message::Author(to_message(nth, input::value(&event))))
    };
    html! {
        <li key={nth}>
            <small>{ word(kind) }</small>
            <input class="field" id={is_last.then_some("last-check")} value={draft.description.clone()} oninput={on_change(AuthorMessage::SetDescription)} aria-label={word("author-says")} placeholder={word("author-says")} />
            <input class="field mono" value={draft.condition.clone()} oninput={on_change(AuthorMessage::SetCondition)} aria-label={word("author-asks")} placeholder={EXAMPLE}
                spellcheck="false" autocapitalize="off" autocomplete="off" />
            <small role="status">{ description }</small>
            <button class="ib" aria-label={word("author-drop")} onclick={send(dispatch, AuthorMessage::RemoveCheck(nth))}><IconView icon={Icon::Trash} /></button>
        </li>
    }
}
