//! The gradebook: its scores, the inputs that were not graded, its settings, and what can be restored.

use super::send;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::classroom::{ClassroomMessage, GradebookMessage};
use slotlab_ui_protocol::messages::feedback::FeedbackMessage;
use slotlab_ui_protocol::messages::submitters::SubmittersMessage;
use slotlab_ui_protocol::view::gradebook::{GradebookView, StudentRow};
use yew::prelude::*;

fn gradebook_message(msg: GradebookMessage) -> Message {
    Message::Classroom(ClassroomMessage::Gradebook(msg))
}

fn click(dispatch: &Callback<Message>, msg: GradebookMessage) -> Callback<MouseEvent> {
    send(dispatch, ClassroomMessage::Gradebook(msg))
}

/// The section.
pub(super) fn section(book: &GradebookView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let say = |id: &str| word(lang, id);
    let open = dispatch.reform(|event: Event| {
        gradebook_message(GradebookMessage::Open(input::value(&event).parse().unwrap_or_default()))
    });
    let books =
        book.books.iter().map(|(id, name, is_open)| super::option(&id.to_string(), name, *is_open));
    html! {
        <>
            <div class="desk-says">
                <h3 id="gradebook">{ say("gradebook") }</h3>
                if 1 < book.books.len() || !book.title.is_empty() {
                    <select class="field" onchange={open} aria-labelledby="gradebook">{ for books }</select>
                }
                <p role="status">{ &book.summary }</p>
                if !book.csv.is_empty() {
                    <button class="btn" onclick={click(dispatch, GradebookMessage::Download(book.csv.clone()))}>{ say("gradebook-csv") }</button>
                }
            </div>
            <div class="gradebook">
                if let Some(description) = &book.deleted { { restore("gradebook-restore", description, click(dispatch, GradebookMessage::Restore), lang) } }
                if !book.rows.is_empty() {
                    { table(book, lang, dispatch) }
                    <p class="sec">{ say("gradebook-scale") }</p>
                }
            </div>
        </>
    }
}

/// A button that restores something deleted. `id` is both its element ID and the message ID of its label.
pub(super) fn restore(
    id: &'static str,
    description: &str,
    onclick: Callback<MouseEvent>,
    lang: Lang,
) -> Html {
    let description_id = format!("{id}-says");
    html! {
        <p class="row-of taken">
            <button class="btn" {id} aria-describedby={description_id.clone()} {onclick}>{ word(lang, id) }</button>
            <span class="sec" id={description_id}>{ description }</span>
        </p>
    }
}

pub(super) fn problems(lines: &[String], lang: Lang, dispatch: &Callback<Message>) -> Html {
    html! {
        <div class="problems">
            <ul tabindex="0" aria-label={word(lang, "account-problems")}>{ for lines.iter().map(|line| html! { <li>{ line }</li> }) }</ul>
            <button class="btn bare" onclick={click(dispatch, GradebookMessage::DismissProblems)}>{ word(lang, "account-dismiss") }</button>
        </div>
    }
}

pub(super) fn settings(book: &GradebookView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let say = |id: &str| word(lang, id);
    let on_typed = |to_message: fn(String) -> GradebookMessage| {
        dispatch
            .reform(move |event: InputEvent| gradebook_message(to_message(input::value(&event))))
    };
    html! {
        <details class="desk-more">
            <summary>{ say("gradebook-settings") }</summary>
            <div>
                <label for="gradebook-title">{ say("gradebook-title") }</label>
                <input class="field" id="gradebook-title" value={book.title.clone()} oninput={on_typed(GradebookMessage::Rename)} maxlength="80" autocomplete="off" />
                if !book.books.is_empty() {
                    <p class="row-of">
                        <button class="btn" onclick={click(dispatch, GradebookMessage::New)}>{ say("gradebook-new") }</button>
                        <button class="btn bare" onclick={click(dispatch, GradebookMessage::Delete)}>{ say("gradebook-delete") }</button>
                    </p>
                }
            </div>
        </details>
    }
}

fn table(book: &GradebookView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let say = |id: &str| word(lang, id);
    let labels = ["feedback-open", "gradebook-remove"].map(say);
    html! {
        <div class="scores" role="region" tabindex="0" aria-labelledby="gradebook">
            <table>
                <thead><tr>
                    <th scope="col">{ say("grade-name") }</th>
                    { for book.columns.iter().map(|column| html! { <th scope="col" class="score">{ &column.title }</th> }) }
                    <th scope="col" class="score average">{ say("gradebook-total") }</th>
                    <th scope="col">{ say("grade-notes") }</th>
                    <td /><td />
                </tr></thead>
                <tbody>{ for book.rows.iter().enumerate().map(|(index, student)| row(index, student, &labels, dispatch)) }</tbody>
            </table>
        </div>
    }
}

fn row(
    index: usize,
    student: &StudentRow,
    [feedback, remove]: &[String; 2],
    dispatch: &Callback<Message>,
) -> Html {
    let score = |(score, points): (&Result<usize, String>, &Option<String>)| match score {
        Ok(score) => html! {
            <td class="score">{ score }if let Some(points) = points { { " " }<small class="points">{ points }</small> }</td>
        },
        Err(reason) => html! { <td class="score sec">{ reason }</td> },
    };
    let [open, label] = [feedback, remove]
        .map(|action| format!("{action}: {} {}", student.name, student.id).trim_end().to_owned());
    html! {
        <tr>
            <th scope="row">
                { &student.name }
                if !student.id.is_empty() { { " " }<small class="id">{ &student.id }</small> }
            </th>
            { for student.scores.iter().zip(&student.points).map(score) }
            <td class="score average"><b>{ student.total.map(|total| total.to_string()).unwrap_or_default() }</b></td>
            <td class="notes">{ &student.notes }</td>
            <td><button class="btn bare" aria-label={open} onclick={dispatch.reform(move |_| Message::Feedback(FeedbackMessage::Edit(index)))}>{ feedback }</button></td>
            <td>if !student.handed_in_as.is_empty() {
                <button class="ib" title={label.clone()} aria-label={label} onclick={dispatch.reform(move |_| Message::Submitters(SubmittersMessage::RemoveRow(index)))}>
                    <IconView icon={Icon::Trash} />
                </button>
            }</td>
        </tr>
    }
}
