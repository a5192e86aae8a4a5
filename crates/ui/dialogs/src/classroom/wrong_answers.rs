//! The class's most common wrong answers, and the downloads of those and of the feedback links.

use crate::feedback::FeedbackProps;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::input;
use slotlab_ui_kit::input::on_press;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::feedback::FeedbackMessage;
use slotlab_ui_protocol::view::feedback::WrongAnswerRow;
use yew::prelude::*;

#[component]
pub(super) fn WrongAnswers(FeedbackProps { feedback, lang }: &FeedbackProps) -> Html {
    let dispatch = use_dispatch();
    let Some(class) = &feedback.class else { return Html::from("") };
    let say = |id: &str| word(*lang, id);
    let send =
        |msg: FeedbackMessage| dispatch.reform(move |_: MouseEvent| Message::Feedback(msg.clone()));
    let choose = dispatch.reform(|event: Event| {
        Message::Feedback(FeedbackMessage::Assignment(input::value(&event).parse().ok()))
    });
    let all = super::option("", &say("feedback-all-exercises"), class.assignment.is_none());
    let assignments = class.assignments.iter().map(|(index, title)| {
        super::option(&index.to_string(), title, class.assignment == Some(*index))
    });
    html! {
        <div class="class-feedback">
            <div class="feedback-buttons">
                <h3>{ say("feedback-open") }</h3>
                if !class.assignments.is_empty() {
                    <select class="field" onchange={choose} aria-label={say("feedback-scope")}>{ for std::iter::once(all).chain(assignments) }</select>
                }
                <button class="btn" disabled={class.export_error.is_some()} aria-describedby="feedback-obstacle"
                    onclick={send(FeedbackMessage::SaveLinks)}>{ say("feedback-save-links") }</button>
                if !class.wrong_answers.is_empty() {
                    <button class="btn" onclick={send(FeedbackMessage::SaveWrongAnswers)}>{ say("feedback-save-wrong-answers") }</button>
                }
                <span class="sec" id="feedback-obstacle">{ class.export_error.as_deref().unwrap_or_default() }</span>
            </div>
            <h4 id="wrong-answers">{ say("feedback-wrong-answers") }</h4>
            <p class="sec">{ &class.summary }</p>
            <ol aria-labelledby="wrong-answers">{ for class.wrong_answers.iter().map(|it| row(it, *lang, &dispatch)) }</ol>
        </div>
    }
}

fn row(row: &WrongAnswerRow, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let args = [("count", row.students.len().into()), ("of", row.handed_in.into())];
    html! {
        <li>
            <details>
                <summary>{ text(lang, "feedback-students", &args) }</summary>
                { row.students.join(", ") }
            </details>
            <div>
                <p class="sec">{ &row.exercise }{ " · " }{ &row.part }</p>
                <p>{ &row.question }</p>
                <p class="first-mistake">{ &row.answer }</p>
            </div>
            if let Some(button) = &row.present {
                <button class="btn" aria-label={format!("{}: {}", button.label, row.part)}
                    onclick={on_press(dispatch, button)}>{ &button.label }</button>
            }
        </li>
    }
}
