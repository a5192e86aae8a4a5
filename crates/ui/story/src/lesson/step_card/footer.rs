//! The buttons at the foot of a step's card.

use super::StepCardProps;
use slotlab_common::i18n::word;
use slotlab_ui_kit::design_editor::TestButton;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::filter_messages;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::lesson_part::TaskView;
use yew::prelude::*;

/// The main button comes first, so that Tab leads to it from the answers.
pub(super) fn view(props: &StepCardProps, dispatch: &Callback<Message>) -> Html {
    let StepCardProps { part, lesson, controls, design, lang, .. } = props;
    let back = part.back_button.as_ref();
    let label = back.map_or_else(|| word(*lang, "lesson-previous"), |it| it.label.clone());
    let is_one_row = controls.iter().any(|it| it.pins_task);
    let next_skips_task = controls.iter().any(|it| it.next_skips_task);
    let button = |button: &Button, id: Option<&'static str>, class: &'static str| {
        let short_text = short_label(props, button, next_skips_task).filter(|_| is_one_row);
        html! {
            <button {id} {class} aria-label={short_text.as_ref().map(|_| button.label.clone())} aria-disabled={button.message.is_none().then_some("true")}
                onclick={press(Some(button), dispatch)}><span>{ short_text.as_ref().unwrap_or(&button.label) }</span></button>
        }
    };
    // The single-row footer has no room for the restart button, which is also in the More menu.
    let is_working = matches!(part.body, TaskView::Exercise { solved: false, .. });
    let fits = |it: &&Button| {
        !(is_one_row
            && is_working
            && matches!(it.message, Some(Message::Lessons(LessonsMessage::GoToPart(_)))))
    };
    let time_button = lesson.time_button.as_ref().filter(|_| controls.is_none());
    html! {
        <div class="on" id="next-step">
            if is_working && design.iter().any(|it| it.test.is_some()) { <TestButton {design} lang={*lang} /> }
            if controls.iter().any(|it| it.awaits_play) {
                <button class="btn" id="step-play" onclick={dispatch.reform(|_| Message::Playback(PlaybackMessage::TogglePlay))}><IconView icon={Icon::Play} />{ word(*lang, "play-go-on") }</button>
            }
            if let Some(main) = &part.main_button { { button(main, Some("lesson-main"), "btn pri") } }
            <button class="btn previous" aria-label={label.clone()} title={label} onclick={press(back, dispatch)}
                aria-disabled={back.is_none().then_some("true")} aria-description={back.is_none().then(|| word(*lang, "disabled-first-step"))}>
                <IconView icon={Icon::Down} />
            </button>
            <div class="other-ways">
                if let Some(it) = time_button { { button(it, None, "btn bare time-button") } }
                <>{ for part.secondary_buttons.iter().filter(fits).map(|it| button(it, None, "btn bare")) }</>
            </div>
        </div>
    }
}

fn short_label(
    StepCardProps { part: class, lang, .. }: &StepCardProps,
    button: &Button,
    next_skips_task: bool,
) -> Option<String> {
    let TaskView::Exercise { hints, solved: false, .. } = &class.body else { return None };
    match button.message.as_ref()? {
        Message::Lessons(LessonsMessage::Hint) => {
            hints.iter().find(|it| it.is_next).map(|it| it.title.clone())
        }
        Message::Lessons(LessonsMessage::Next) if next_skips_task => Some(word(*lang, "play-skip")),
        _ => None,
    }
}

fn press(button: Option<&Button>, dispatch: &Callback<Message>) -> Callback<MouseEvent> {
    let msg = button.and_then(|it| it.message.clone());
    filter_messages(dispatch, move |_: MouseEvent| msg.clone())
}
