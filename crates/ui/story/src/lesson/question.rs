//! A lesson's questions: open, with answers to select, and answered, with the outcome marked.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::filter_messages;
use slotlab_ui_kit::term::RichText;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::lesson::AnsweredQuestion;
use slotlab_ui_protocol::view::rich::Rich;
use yew::prelude::*;

/// Arrows and digits only select. Enter on an answer presses the main button.
pub(super) fn open(
    question: &Rich,
    choices: &[(Rich, bool)],
    select: fn(usize) -> Message,
    main: Option<&Button>,
    dispatch: &Callback<Message>,
) -> Html {
    let count = choices.len();
    let choice = |(index, (text, is_selected)): (usize, &(Rich, bool))| {
        let submit = main.filter(|_| *is_selected).and_then(|main| main.message.clone());
        let onkeydown = filter_messages(dispatch, move |event: KeyboardEvent| {
            let msg = match event.key().as_str() {
                "Enter" => submit.clone().unwrap_or_else(|| select(index)),
                key => {
                    let index =
                        key.parse::<usize>().ok()?.checked_sub(1).filter(|it| *it < count)?;
                    slotlab_ui_kit::browser::focus_on(&format!(
                        ".choices label:nth-of-type({key}) input"
                    ));
                    select(index)
                }
            };
            if event.key() == "Enter" && submit.is_some() {
                // Move the focus away, because the answers are about to be replaced.
                slotlab_ui_kit::browser::focus("lesson-main");
            }
            event.prevent_default();
            Some(msg)
        });
        html! {
            <label key={index}>
                <input type="radio" name="answer" checked={*is_selected} {onkeydown} onchange={dispatch.reform(move |_: Event| select(index))} />
                <span><RichText text={text.clone()} /></span>
            </label>
        }
    };
    html! {
        <fieldset class="choices">
            <legend><RichText text={question.clone()} /></legend>
            { for choices.iter().enumerate().map(choice) }
        </fieldset>
    }
}

pub(super) fn answered(view: &AnsweredQuestion, lang: Lang) -> Html {
    let choice = |(index, text): (usize, &Rich)| {
        let (is_selected, is_outcome) = (view.selected == Some(index), view.outcome == Some(index));
        let note = match (is_selected, is_outcome) {
            (true, true) => Some("lesson-as-predicted"),
            (true, false) => Some("lesson-your-answer"),
            (false, true) => Some("lesson-happened"),
            (false, false) => None,
        };
        row(text, is_selected, is_outcome, note.map(|id| word(lang, id)))
    };
    html! {
        <div class="answers" id={view.outcome.map(|_| "happened")} tabindex="-1">
            <h3><RichText text={view.question.clone()} /></h3>
            <ul>{ for view.choices.iter().enumerate().map(choice) }</ul>
        </div>
    }
}

/// The answer that was given to a follow-up question, and the explanation.
pub(super) fn explained(
    question: &Rich,
    choices: &[(Rich, bool)],
    (is_right, explanation): &(bool, Rich),
    lang: Lang,
) -> Html {
    let given = choices.iter().filter(|(_, is_selected)| *is_selected);
    let verdict = if *is_right { "lesson-yes" } else { "lesson-no" };
    html! {
        <div class="answers">
            <h3><RichText text={question.clone()} /></h3>
            <ul>{ for given.map(|(text, _)| row(text, true, *is_right, None)) }</ul>
            <p id="why-says" role="status"><b>{ word(lang, verdict) }</b>{ " " }<RichText text={explanation.clone()} /></p>
        </div>
    }
}

fn row(text: &Rich, is_selected: bool, is_right: bool, note: Option<String>) -> Html {
    html! {
        <li class={classes!(is_selected.then_some("selected"), is_right.then_some("was"))}>
            if is_right { <IconView icon={Icon::Check} /> } else { <i /> }
            <span><RichText text={text.clone()} /></span>
            if let Some(note) = note { <small>{ note }</small> }
        </li>
    }
}
