//! A student's task with its checks and first mistake, in the feedback dialog and beside the run.

use crate::icon::{Icon, IconView};
use crate::input::on_press;
use crate::term::RichText;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::feedback::TaskFeedback;
use slotlab_ui_protocol::view::rich::Rich;
use yew::prelude::*;

/// The task.
#[inline(never)]
pub fn task_card(task: &TaskFeedback, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let check = |(text, holds): &(Rich, bool)| {
        let label = if *holds { "feedback-met" } else { "feedback-not-met" };
        html! {
            <li class={holds.then_some("holds")}>
                <span class="n" role="img" aria-label={word(lang, label)}>
                    <IconView icon={if *holds { Icon::Check } else { Icon::Cross }} />
                </span>
                <span><RichText text={text.clone()} /></span>
            </li>
        }
    };
    html! {
        <div class="task-feedback" role="group" aria-label={task.title.clone()}>
            <b>{ &task.title }</b>
            { for task.paragraphs.iter().map(|text| html! { <p><RichText text={text.clone()} /></p> }) }
            <p class="sec">{ word(lang, "feedback-checks") }</p>
            <ul class="tasks">{ for task.checks.iter().map(check) }</ul>
            if let Some(mistake) = &task.mistake { <p class="first-mistake">{ mistake }</p> }
            { for task.notes.iter().map(|note| html! { <p class="sec">{ note }</p> }) }
            if !task.buttons.is_empty() { { button_row(&task.buttons, dispatch) } }
        </div>
    }
}

/// Buttons in a row that wraps.
pub fn button_row(buttons: &[Button], dispatch: &Callback<Message>) -> Html {
    let button = |it: &Button| {
        html! { <button class="btn" onclick={on_press(dispatch, it)}>{ &it.label }</button> }
    };
    html! { <p class="feedback-buttons">{ for buttons.iter().map(button) }</p> }
}
