//! The Grade tab of the teacher's dialog, in workflow order: add hand-ins, resolve open questions, save the grades.
//!
//! Everything else is in collapsed sections.

use super::prompts::Prompts;
use super::roster::{self, RosterPanel};
use super::wrong_answers::WrongAnswers;
use super::{ClassroomDialogProps, details, fold, gradebook};
use crate::choose::ChooseFiles;
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::msg::Message;
use slotlab_protocol::msg::classroom::{ClassroomMsg, GradebookMsg};
use slotlab_protocol::view::classroom::progress;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

pub(super) fn section(
    props: &ClassroomDialogProps,
    on_msg: &Callback<Message>,
    dispatch: &Callback<Message>,
) -> Html {
    let ClassroomDialogProps { desk: classroom, teacher, roster, feedback, .. } = props;
    let (lang, prompts) = (props.lang, teacher.iter().flat_map(|it| &it.prompts));
    let (book, say) = (&classroom.gradebook, |id: &str| word(lang, id));
    let (settled, open): (Vec<_>, Vec<_>) = prompts.cloned().partition(|it| it.is_settled);
    let has_hand_ins = !book.columns.is_empty();
    html! {
        <div class={classes!("grade", book.rows.is_empty().then_some("is-empty"))}>
            <HandInInputs {lang} {on_msg} />
            <div id="marks" tabindex="-1">
                <p role="status" class="account" aria-busy={classroom.progress.is_some().to_string()}>{ &book.account }</p>
                if let Some((done, of)) = classroom.progress {
                    <p class="grade-progress">
                        <progress max={of.to_string()} value={done.to_string()} aria-labelledby="grade-progress" />
                        <span id="grade-progress">{ progress(lang, (done, of)) }</span>
                    </p>
                }
                if !(open.is_empty() && book.problems.is_empty()) { <h3>{ say("teacher-attention") }</h3> }
                <div role="alert">{ roster::lines(&book.warnings, "desk-warning") }</div>
                <Prompts id="open-prompts" prompts={open} {lang} {dispatch} />
                if !book.problems.is_empty() { { gradebook::problems(&book.problems, lang, on_msg) } }
                { roster::problems(roster) }
                if let Some(export) = &roster.export {
                    { roster::save(export, lang, on_msg) }
                } else if has_hand_ins {
                    <p class="grade-save">{ say("teacher-needs-roster") }</p>
                }
                if teacher.iter().any(|it| it.saves_backup) { { backup_note(lang, on_msg) } }
            </div>
            { gradebook::section(book, lang, on_msg, dispatch) }
            if !settled.is_empty() {
                { fold(say("teacher-settled"), html! { <Prompts id="settled-prompts" prompts={settled} {lang} {dispatch} /> }) }
            }
            if let Some(export) = &roster.export { { roster::options(export, lang, on_msg) } }
            <RosterPanel view={roster} text={book.roster.clone()} {lang} {on_msg} />
            if has_hand_ins {
                { fold(say("teacher-feedback"), html! { <WrongAnswers {feedback} {lang} {on_msg} /> }) }
                { fold(say("gradebook-details"), details::section(classroom, lang, on_msg)) }
            }
            { gradebook::settings(book, lang, on_msg) }
        </div>
    }
}

/// Explains the second download, and offers it alone for a browser that blocks it.
fn backup_note(lang: Lang, on_msg: &Callback<Message>) -> Html {
    let onclick = super::send(on_msg, ClassroomMsg::Gradebook(GradebookMsg::Backup));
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
    on_msg: Callback<Message>,
}

/// The inputs for hand-ins: a drop zone, a file chooser, and a field for pasted text.
#[component]
fn HandInInputs(HandInInputsProps { lang, on_msg }: &HandInInputsProps) -> Html {
    let field = use_node_ref();
    let say = |id: &str| word(*lang, id);
    let add = {
        let (field, on_msg) = (field.clone(), on_msg.clone());
        Callback::from(move |_: MouseEvent| {
            if let Some(field) = field.cast::<HtmlTextAreaElement>() {
                on_msg.emit(Message::Desk(ClassroomMsg::Take(field.value())));
                field.set_value("");
            }
        })
    };
    html! {
        <div class="collect">
            <h3>{ say("teacher-drop") }</h3>
            <p>{ say("teacher-drop-what") }</p>
            <ChooseFiles label={say("desk-files")} multiple=true {on_msg} />
            <div>
                <textarea class="field" ref={field} rows="1" spellcheck="false" autocomplete="off" autocapitalize="off"
                    aria-label={say("desk-paste")} aria-describedby="desk-note" placeholder={say("teacher-paste")} />
                <button class="btn" onclick={add}>{ say("desk-add") }</button>
            </div>
            <p class="sec" id="desk-note">{ say("desk-note") }</p>
        </div>
    }
}
