//! The question whether to save a change that lowers grades. It opens above any other dialog.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::browser;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::{trap_focus, use_focus};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::view::teacher::{GradeChangeRow, GradeChangesView};
use yew::prelude::*;

/// Properties of [`GradeChangesDialog`].
#[derive(Properties, PartialEq)]
pub struct GradeChangesProps {
    /// What to show.
    pub question: GradeChangesView,
    /// The language.
    pub lang: Lang,
}

/// The dialog. Its list takes the focus, so that a key that was meant for the page behind it presses no button.
#[component]
pub fn GradeChangesDialog(GradeChangesProps { question, lang }: &GradeChangesProps) -> Html {
    let dispatch = use_dispatch();
    let (list, say) = (use_node_ref(), |id: &str| word(*lang, id));
    use_focus(&list);
    // The button that made the change may be gone.
    use_effect_with((), |()| {
        || {
            if !browser::focus_matches(".desk *, .feedback *") {
                browser::focus("teacher-panel");
            }
        }
    });
    let (message, on_confirm) = (question.confirm.clone(), dispatch.clone());
    // The second click of a double click on the page behind it is no answer.
    let confirm = move |event: MouseEvent| {
        if event.detail() < 2 {
            on_confirm.emit(message.clone());
        }
    };
    html! {
        <div class="dialog">
            <section class="grade-changes" role="alertdialog" aria-modal="true" aria-labelledby="grade-changes-title"
                aria-describedby="grade-changes-summary" tabindex="-1"
                onkeydown={Callback::from(|event: KeyboardEvent| trap_focus(&event))}>
                <h2 id="grade-changes-title">{ say("grade-changes-title") }</h2>
                <p id="grade-changes-summary">{ &question.summary }</p>
                <div ref={list} role="region" tabindex="0" aria-label={say("grade-changes-list")}>
                    { for question.gradebooks.iter().map(|(title, rows)| table(title, rows, *lang)) }
                </div>
                <p class="row-of">
                    <button class="btn pri" onclick={dispatch.reform(|_| Message::Classroom(ClassroomMessage::CancelChange))}>{ say("grade-changes-cancel") }</button>
                    <button class="btn" onclick={confirm}>{ say("grade-changes-confirm") }</button>
                </p>
            </section>
        </div>
    }
}

fn table(title: &str, rows: &[GradeChangeRow], lang: Lang) -> Html {
    let heads =
        ["grade-name", "grade-changes-grade", "grade-changes-before", "grade-changes-after"];
    html! {
        <table>
            if !title.is_empty() { <caption>{ title }</caption> }
            <thead><tr>{ for heads.map(|id| html! { <th scope="col">{ word(lang, id) }</th> }) }</tr></thead>
            <tbody>
                for row in rows {
                    <tr><th scope="row">{ &row.student }</th><td>{ &row.grade }</td><td>{ &row.before }</td><td><b>{ &row.after }</b></td></tr>
                }
            </tbody>
        </table>
    }
}
