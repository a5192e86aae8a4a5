//! One student's feedback. The teacher sees it with fields for the comment and the scores, and with its link.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::copy_status::{CopyStatus, use_copy_status};
use slotlab_ui_kit::dialog::DialogFrame;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::use_focus;
use slotlab_ui_kit::input;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::task_feedback::{button_row, task_card};
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::messages::feedback::{FeedbackMessage, MAX_COMMENT_CHARS};
use slotlab_ui_protocol::messages::{Message, ShareMessage};
use slotlab_ui_protocol::view::feedback::{
    ExerciseFeedback, FeedbackEditor, FeedbackReport, FeedbackView,
};
use yew::prelude::*;

/// Properties of [`FeedbackDialog`].
#[derive(Properties, PartialEq)]
pub struct FeedbackProps {
    /// The feedback for one student and for the class.
    pub feedback: Shared<FeedbackView>,
    /// The language.
    pub lang: Lang,
}

/// The open feedback, if there is any.
#[component]
pub fn FeedbackDialog(FeedbackProps { feedback, lang }: &FeedbackProps) -> Html {
    let Some(report) = &feedback.report else { return Html::from("") };
    html! { <ReportDialog key={report.title.clone()} report={report.clone()} lang={*lang} /> }
}

#[derive(Properties, PartialEq)]
struct ReportProps {
    report: FeedbackReport,
    lang: Lang,
}

#[component]
fn ReportDialog(ReportProps { report, lang }: &ReportProps) -> Html {
    let dispatch = use_dispatch();
    let (first, copied) = (use_node_ref(), use_copy_status());
    use_focus(&first);
    let lang = *lang;
    let comment = dispatch.reform(|event: InputEvent| {
        Message::Feedback(FeedbackMessage::Comment(input::value(&event)))
    });
    // Each list has its own fragment. Otherwise a new note would recreate the field before it, which loses the focus.
    let exercise = |(index, it): (usize, &ExerciseFeedback)| {
        html! {
            <div class="exercise-feedback" role="group" aria-label={it.title.clone()}>
                <h3><span>{ &it.title }</span>{ " " }<span>{ &it.score }</span></h3>
                if report.editor.is_some() { { override_field(index, it, lang, &dispatch) } }
                <>{ for it.notes.iter().map(|note| html! { <p class="sec">{ note }</p> }) }</>
                <>{ for it.tasks.iter().map(|task| task_card(task, lang, &dispatch)) }</>
                if !it.questions.is_empty() { <h4>{ word(lang, "feedback-unscored") }</h4> }
                <>{ for it.questions.iter().map(|(question, answer)| html! { <p>{ question }{ " " }<b>{ answer }</b></p> }) }</>
            </div>
        }
    };
    html! {
        <DialogFrame name="feedback" title={report.title.clone()} {lang}>
            <p class="feedback-total" role="status" tabindex="-1" ref={first}>{ &report.summary }</p>
            if let Some(editor) = &report.editor {
                <label for="feedback-comment">{ word(lang, "feedback-comment") }</label>
                <textarea class="field" id="feedback-comment" rows="3" maxlength={MAX_COMMENT_CHARS.to_string()}
                    value={report.comment.clone()} oninput={comment} />
                { link(editor, &copied, lang, &dispatch) }
                { button_row(&editor.buttons, &dispatch) }
            } else if !report.comment.is_empty() {
                <h3>{ word(lang, "feedback-comment") }</h3>
                <blockquote>{ &report.comment }</blockquote>
            }
            <>{ for report.exercises.iter().enumerate().map(exercise) }</>
        </DialogFrame>
    }
}

fn link(
    editor: &FeedbackEditor,
    copy_status: &CopyStatus,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    let status =
        editor.link.as_ref().and_then(|it| copy_status.message_for(it, "share-code-copied"));
    let label = status.unwrap_or("share-copy");
    let copy = |link: String| {
        dispatch.reform(move |_: MouseEvent| Message::Share(ShareMessage::Copy(link.clone())))
    };
    html! {
        <>
            if let Some(link) = &editor.link {
                <label for="feedback-link">{ word(lang, "feedback-link") }</label>
                <p class="feedback-buttons">
                    <input class="field mono" id="feedback-link" readonly=true value={link.clone()} />
                    <button class="btn pri" onclick={copy(link.clone())}>{ word(lang, label) }</button>
                </p>
            }
            <>{ for editor.notes.iter().map(|note| html! { <p class="sec">{ note }</p> }) }</>
        </>
    }
}

fn override_field(
    index: usize,
    exercise: &ExerciseFeedback,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    let oninput = dispatch.reform(move |event: InputEvent| {
        Message::Feedback(FeedbackMessage::Score(index, input::value(&event)))
    });
    let end = dispatch.reform(|()| Message::Classroom(ClassroomMessage::EndTyping));
    let (onblur, onchange) = (end.reform(|_| ()), end.reform(|_| ()));
    let (id, error) = (format!("override-{index}"), format!("override-error-{index}"));
    html! {
        <p class="score-override">
            <label for={id.clone()}>{ word(lang, "feedback-override") }</label>
            <input class="field" {id} inputmode="numeric" autocomplete="off" value={exercise.override_text.clone()} {oninput} {onblur} {onchange}
                aria-invalid={exercise.override_error.as_ref().map(|_| "true")} aria-describedby={error.clone()} />
            <span id={error} role="alert">{ exercise.override_error.as_deref().unwrap_or_default() }</span>
        </p>
    }
}
