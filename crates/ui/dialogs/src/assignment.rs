//! The dialog that lists the exercises of an assignment, each with its state and a button that opens it.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dialog::DialogFrame;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::use_focus;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::on_press;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};
use slotlab_ui_protocol::view::exercise::{ExerciseList, ExerciseRow};
use slotlab_ui_protocol::view::scorm_package::ScormView;
use yew::prelude::*;

/// Properties of [`AssignmentDialog`].
#[derive(Properties, PartialEq)]
pub(crate) struct AssignmentDialogProps {
    pub(crate) title: String,
    pub(crate) list: ExerciseList,
    pub(crate) scorm: Shared<ScormView>,
    pub(crate) lang: Lang,
}

/// The list. The first unfinished exercise takes the focus; without one, the hand-in does.
#[component]
pub(crate) fn AssignmentDialog(props: &AssignmentDialogProps) -> Html {
    let AssignmentDialogProps { title, list, scorm, lang } = props;
    let dispatch = use_dispatch();
    let (next, hand_in, close) = (use_node_ref(), use_node_ref(), use_node_ref());
    let first_unfinished =
        list.exercises.iter().position(|row| !row.is_solved && row.open.is_some());
    let is_hosted = scorm.is_hosted;
    let fallback_focus = if list.can_hand_in && !is_hosted { &hand_in } else { &close };
    use_focus(if first_unfinished.is_some() { &next } else { fallback_focus });
    let say = |id: &str| word(*lang, id);
    let note = say(hosted_note(scorm).unwrap_or("assignment-note"));
    html! {
        <DialogFrame name="offer" title={title.clone()} lang={*lang} {close}>
            <div class="assignment">
                <p class="student">
                    <span>{ &list.student }</span>
                    if !is_hosted {
                        <button class="btn bare" onclick={send(AssignmentMessage::ChangeName, &dispatch)}>{ say("assignment-change-name") }</button>
                    }
                </p>
                { exercises(&list.exercises, first_unfinished.map(|nth| (nth, &next)), &dispatch) }
                { warnings(&list.warnings) }
                <p class="sec">{ note }</p>
                <p class="row-of">
                    if list.can_hand_in {
                        <button class={classes!("btn", if is_hosted { Some("bare") } else { first_unfinished.is_none().then_some("pri") })} ref={hand_in}
                            onclick={send(AssignmentMessage::HandIn, &dispatch)}>{ say("hand-in") }</button>
                    }
                    if !is_hosted {
                        <button class="btn bare" onclick={send(AssignmentMessage::Leave, &dispatch)}>{ say("assignment-close") }</button>
                    }
                </p>
            </div>
        </DialogFrame>
    }
}

pub(crate) fn send(msg: AssignmentMessage, dispatch: &Callback<Message>) -> Callback<MouseEvent> {
    dispatch.reform(move |_| Message::Lessons(LessonsMessage::Assignment(msg)))
}

/// Renders the rows. `main` is the index of the row whose button is highlighted, and the node ref for that button.
pub(crate) fn exercises(
    rows: &[ExerciseRow],
    main: Option<(usize, &NodeRef)>,
    dispatch: &Callback<Message>,
) -> Html {
    let row = |(nth, row): (usize, &ExerciseRow)| {
        let node = main.filter(|(main, _)| *main == nth).map(|(_, node)| node.clone());
        let state_id = format!("exercise-state-{nth}");
        html! {
            <li class={row.is_solved.then_some("holds")}>
                <span class="n" aria-hidden="true">if row.is_solved { <IconView icon={Icon::Check} /> } else { { nth + 1 } }</span>
                <span>{ &row.title }<small id={state_id.clone()}>{ &row.state }</small></span>
                if let Some(open) = &row.open {
                    <button class={classes!("btn", node.is_some().then_some("pri"))} ref={node.clone().unwrap_or_default()}
                        aria-label={format!("{}: {}", open.label, row.title)} aria-describedby={state_id}
                        onclick={on_press(dispatch, open)}>{ open.label.clone() }</button>
                }
            </li>
        }
    };
    html! { <ol class="tasks exercises">{ for rows.iter().enumerate().map(row) }</ol> }
}

pub(crate) fn warnings(all: &[String]) -> Html {
    html! {
        if !all.is_empty() {
            <div class="work-warnings" role="alert">{ for all.iter().map(|text| html! { <p>{ text }</p> }) }</div>
        }
    }
}

/// The id of the message that says whether the hosting page saves the work, if there is such a page.
pub(crate) fn hosted_note(scorm: &ScormView) -> Option<&'static str> {
    if scorm.is_read_only {
        Some("scorm-read-only-note")
    } else {
        scorm.is_hosted.then_some("scorm-assignment-note")
    }
}
