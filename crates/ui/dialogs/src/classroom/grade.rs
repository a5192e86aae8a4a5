//! The Grade tab of the teacher's dialog, in workflow order: add hand-ins, resolve open questions, save the grades.
//!
//! Everything else is in collapsed sections.

use super::prompts::Prompts;
use super::roster::{self, RosterPanel};
use super::wrong_answers::WrongAnswers;
use super::{ClassroomDialogProps, collapsible, details, gradebook};
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::file_chooser::ChooseFiles;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::classroom::{ClassroomMessage, GradebookMessage};
use slotlab_ui_protocol::view::classroom::progress;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

pub(super) fn section(props: &ClassroomDialogProps, dispatch: &Callback<Message>) -> Html {
    let ClassroomDialogProps { classroom, roster, feedback, .. } = props;
    let (lang, prompts) = (props.lang, classroom.prompts.iter());
    let (book, say) = (&classroom.gradebook, |id: &str| word(lang, id));
    let (settled, open): (Vec<_>, Vec<_>) = prompts.cloned().partition(|it| it.is_settled);
    let has_hand_ins = !book.columns.is_empty();
    html! {
        <div class={classes!("grade", book.rows.is_empty().then_some("is-empty"))}>
            <HandInInputs {lang} />
            <div id="marks" tabindex="-1">
                <p role="status" class="account" aria-busy={classroom.progress.is_some().to_string()}>{ &book.input_summary }</p>
                if let Some((done, total)) = classroom.progress {
                    <p class="grade-progress">
                        <progress max={total.to_string()} value={done.to_string()} aria-labelledby="grade-progress" />
                        <span id="grade-progress">{ progress(lang, (done, total)) }</span>
                    </p>
                }
                if !(open.is_empty() && book.problems.is_empty()) { <h3>{ say("teacher-attention") }</h3> }
                <div role="alert">{ roster::lines(&book.warnings, "desk-warning") }</div>
                <Prompts id="open-prompts" prompts={open} {lang} />
                if !book.problems.is_empty() { { gradebook::problems(&book.problems, lang, dispatch) } }
                { roster::problems(roster) }
                if let Some(export) = &roster.export {
                    { roster::save(export, lang, dispatch) }
                } else if has_hand_ins {
                    <p class="grade-save">{ say("teacher-needs-roster") }</p>
                }
                if classroom.saves_backup { { backup_note(lang, dispatch) } }
            </div>
            { gradebook::section(book, lang, dispatch) }
            if !settled.is_empty() {
                { collapsible(say("teacher-settled"), html! { <Prompts id="settled-prompts" prompts={settled} {lang} /> }) }
            }
            if let Some(export) = &roster.export { { roster::options(export, lang, dispatch) } }
            <RosterPanel view={roster} text={book.roster.clone()} {lang} />
            if has_hand_ins {
                { collapsible(say("teacher-feedback"), html! { <WrongAnswers {feedback} {lang} /> }) }
                { collapsible(say("gradebook-details"), details::section(classroom, lang, dispatch)) }
            }
            { gradebook::settings(book, lang, dispatch) }
        </div>
    }
}

/// Explains the second download, and offers it alone for a browser that blocks it.
fn backup_note(lang: Lang, dispatch: &Callback<Message>) -> Html {
    let onclick = super::send(dispatch, ClassroomMessage::Gradebook(GradebookMessage::Backup));
    html! {
        <p class="row-of grade-backup">
            <span class="sec" id="grade-backup">{ word(lang, "gradebook-backup-says") }</span>
            <button class="btn bare" aria-describedby="grade-backup" {onclick}>{ word(lang, "gradebook-backup") }</button>
        </p>
    }
}

#[derive(Properties, PartialEq)]
struct HandInInputsProps {
    lang: Lang,
}

/// The inputs for hand-ins: a drop zone, a file chooser, and a field for pasted text.
#[component]
fn HandInInputs(HandInInputsProps { lang }: &HandInInputsProps) -> Html {
    let dispatch = use_dispatch();
    let field = use_node_ref();
    let say = |id: &str| word(*lang, id);
    let add = {
        let (field, dispatch) = (field.clone(), dispatch.clone());
        Callback::from(move |_: MouseEvent| {
            if let Some(field) = field.cast::<HtmlTextAreaElement>() {
                dispatch.emit(Message::Classroom(ClassroomMessage::ImportText(field.value())));
                field.set_value("");
            }
        })
    };
    html! {
        <div class="collect">
            <h3>{ say("teacher-drop") }</h3>
            <p>{ say("teacher-drop-what") }</p>
            <ChooseFiles label={say("classroom-files")} multiple=true />
            <div>
                <textarea class="field" ref={field} rows="1" spellcheck="false" autocomplete="off" autocapitalize="off"
                    aria-label={say("classroom-paste")} aria-describedby="classroom-note" placeholder={say("teacher-paste")} />
                <button class="btn" onclick={add}>{ say("classroom-add") }</button>
            </div>
            <p class="sec" id="classroom-note">{ say("classroom-note") }</p>
        </div>
    }
}
