//! The Hand out tab of the teacher's dialog: the assignment form, its link, and the editor for the teacher's own
//! exercises.

use super::{ClassroomDialogProps, send};
use crate::scorm_download::ScormDownload;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::copy_status::CopyStatus;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::input;
use slotlab_ui_kit::manual::ManualPage;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::author::AuthorMessage;
use slotlab_ui_protocol::messages::classroom::{
    ClassroomMessage, ExerciseEditorMessage, HandOutMessage,
};
use slotlab_ui_protocol::messages::{Message, ShareMessage};
use slotlab_ui_protocol::view::classroom::{AssignmentForm, ClassroomView, HandOutView};
use slotlab_ui_protocol::view::presentation::{PresentationMessage, Subject};
use slotlab_ui_protocol::view::qr::QrCodeView;
use slotlab_ui_protocol::view::teacher::ExerciseGroup;
use yew::prelude::*;

const SHARED: Message = Message::Classroom(ClassroomMessage::HandOut(HandOutMessage::Shared));

/// The section.
pub(super) fn section(
    props: &ClassroomDialogProps,
    copy_status: &CopyStatus,
    dispatch: &Callback<Message>,
) -> Html {
    let ClassroomDialogProps { classroom, hand_out, .. } = props;
    let lang = props.lang;
    let say = |id: &str| word(lang, id);
    html! {
        <div class="desk-top">
            <section>
                if let Some(form) = &classroom.assignment { <AssignmentFields form={form.clone()} scoring={classroom.scoring.clone()} groups={classroom.groups.clone()} {hand_out} {lang} /> }
            </section>
            <section class="ways">
                if let Some(address) = &classroom.link {
                    <h3>{ say("classroom-link") }</h3>
                    { link(address, classroom.qr_code.as_ref(), copy_status, lang, dispatch) }
                    { for classroom.link_note.iter().chain(&classroom.link_warning).map(|description| html! { <p class="sec">{ description }</p> }) }
                    { link_alternatives(props, dispatch) }
                } else {
                    <p class="sec">{ say("teacher-no-link") }</p>
                }
            </section>
            <section class="desk-own">
                <h3>{ say("hand-out-own") }</h3>
                { choice(classroom, lang, dispatch) }
                <p class="row-of">
                    <button class="btn" onclick={dispatch.reform(|_: MouseEvent| Message::Author(AuthorMessage::Open))}>{ say("author-make") }</button>
                </p>
                <p class="sec">{ say("classroom-own-says") }</p>
            </section>
        </div>
    }
}

/// The alternatives to the link: presenting the exercise, and downloading it as a SCORM package.
fn link_alternatives(props: &ClassroomDialogProps, dispatch: &Callback<Message>) -> Html {
    let (classroom, lang) = (&props.classroom, props.lang);
    let (title, present) = match &classroom.assignment {
        Some(form) => (
            form.saved.get(form.index).unwrap_or(&form.title),
            Some(Message::Presentation(PresentationMessage::Start(Subject::Assignment(
                form.index,
            )))),
        ),
        None => (&classroom.title, classroom.present.clone()),
    };
    html! {
        <>
            if let Some(present) = present {
                <p class="row-of">
                    <button class="btn" onclick={dispatch.reform(move |_| present.clone())}>{ word(lang, "present-begin") }</button>
                </p>
                <p class="sec">{ word(lang, "present-says") }</p>
            }
            <ScormDownload title={title.clone()} run={classroom.handout.clone()} scorm={&props.scorm} {lang} on_saved={dispatch.reform(|()| SHARED)} />
        </>
    }
}

fn choice(classroom: &ClassroomView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let say = |id: &str| word(lang, id);
    let on_choose = dispatch
        .reform(|event: Event| Message::Classroom(ClassroomMessage::Choose(input::value(&event))));
    let edit = |msg: ExerciseEditorMessage| send(dispatch, ClassroomMessage::Editor(msg));
    let is_none_chosen = classroom.exercises.iter().all(|(.., chosen)| !chosen);
    let options =
        classroom.exercises.iter().map(|(key, title, chosen)| super::option(key, title, *chosen));
    html! {
        <>
            <select class="field" onchange={on_choose} aria-label={say("classroom-exercise")}>
                <option value="" selected={is_none_chosen} disabled=true>{ say("classroom-exercise") }</option>
                { for options }
            </select>
            if let Some((text, error)) = &classroom.editor {
                { editor(text, error.as_deref(), lang, dispatch) }
            } else if classroom.is_own {
                <p class="row-of">
                    <button class="btn" id="exercise-edit" onclick={edit(ExerciseEditorMessage::Open)}>{ say("editor-open") }</button>
                    <button class="btn" onclick={edit(ExerciseEditorMessage::Download)}>{ say("editor-download") }</button>
                    <button class="btn" onclick={edit(ExerciseEditorMessage::Copy)}>{ say("editor-duplicate") }</button>
                    <button class="btn bare" onclick={send(dispatch, ClassroomMessage::Remove)}>{ say("classroom-remove") }</button>
                </p>
            } else if !is_none_chosen {
                <p class="row-of"><button class="btn" onclick={edit(ExerciseEditorMessage::Copy)}>{ say("editor-copy") }</button></p>
            }
        </>
    }
}

fn editor(text: &str, error: Option<&str>, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let say = |id: &str| word(lang, id);
    let edit = |msg: ExerciseEditorMessage| send(dispatch, ClassroomMessage::Editor(msg));
    let on_text = dispatch.reform(|text| {
        Message::Classroom(ClassroomMessage::Editor(ExerciseEditorMessage::Text(text)))
    });
    let help = say("editor-help");
    html! {
        <>
            { super::file_editor::field(&say("editor-text"), text, error.map_or(Ok(help.as_str()), Err), &on_text) }
            { ManualPage::LessonFormat.link(lang) }
            <p class="row-of">
                <button class="btn pri" disabled={error.is_some()} aria-describedby={error.map(|_| "exercise-help")} onclick={edit(ExerciseEditorMessage::Save)}>{ say("editor-save") }</button>
                <button class="btn" onclick={edit(ExerciseEditorMessage::Cancel)}>{ say("editor-cancel") }</button>
            </p>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct AssignmentFieldsProps {
    form: AssignmentForm,
    #[prop_or_default]
    scoring: Option<String>,
    groups: Vec<ExerciseGroup>,
    hand_out: Shared<HandOutView>,
    lang: Lang,
}

#[component]
fn AssignmentFields(props: &AssignmentFieldsProps) -> Html {
    let AssignmentFieldsProps { form, scoring, groups, hand_out, lang } = props;
    let dispatch = use_dispatch();
    let say = |id: &str| word(*lang, id);
    let withholds = hand_out.withholds_solutions;
    let effect_id = if withholds { "hand-out-withheld" } else { "hand-out-not-withheld" };
    let to_message = |msg: HandOutMessage| Message::Classroom(ClassroomMessage::HandOut(msg));
    let open = dispatch.reform(move |event: Event| {
        to_message(HandOutMessage::Assignment(input::value(&event).parse().unwrap_or(usize::MAX)))
    });
    let title = dispatch
        .reform(move |event: InputEvent| to_message(HandOutMessage::Title(input::value(&event))));
    let is_new = form.index == form.saved.len();
    let saved = form.saved.iter().enumerate();
    let saved = saved.map(|(nth, title)| super::option(&nth.to_string(), title, nth == form.index));
    html! {
        <>
            <p class="row-of desk-assignments">
                <select class="field" onchange={open} hidden={form.saved.is_empty()} aria-label={say("hand-out-which")}>
                    { for saved.chain(is_new.then(|| super::option("", &say("hand-out-new"), true))) }
                </select>
                if !is_new { <button class="btn" onclick={send(&dispatch, ClassroomMessage::HandOut(HandOutMessage::Assignment(form.saved.len())))}>{ say("hand-out-new") }</button> }
                <button class="btn" onclick={send(&dispatch, ClassroomMessage::HandOut(HandOutMessage::Course))}>{ say("course-assign") }</button>
            </p>
            <input class="field" id="hand-out-title" value={form.title.clone()} oninput={title} maxlength="80" autocomplete="off"
                aria-label={say("hand-out-title")} placeholder={say("hand-out-title")} />
            <p role="status" class="sec" id="hand-out-fixed">if form.is_fixed { { say("hand-out-fixed") } }</p>
            if !is_new {
                <p class="row-of">
                    <button class="btn" onclick={send(&dispatch, ClassroomMessage::HandOut(HandOutMessage::Duplicate))}>{ say("hand-out-duplicate") }</button>
                    <button class="btn bare" onclick={send(&dispatch, ClassroomMessage::HandOut(HandOutMessage::Delete))}>{ say("hand-out-delete") }</button>
                </p>
            }
            <Exercises form={form.clone()} groups={groups.clone()} {hand_out} lang={*lang} />
            if form.is_full && !form.is_fixed { <p class="sec" id="hand-out-full">{ say("hand-out-full") }</p> }
            <p role="status" class="sec">{ &form.summary }</p>
            <label class="desk-option">
                <input type="checkbox" checked={withholds} disabled={form.is_fixed} aria-describedby="hand-out-solutions"
                    onchange={dispatch.reform(move |_: Event| to_message(HandOutMessage::WithholdSolutions(!withholds)))} />
                { say("hand-out-withhold") }
            </label>
            <p class="sec" id="hand-out-solutions">{ say(effect_id) }</p>
            if let Some(scoring) = scoring { <p class="sec">{ scoring }</p> }
        </>
    }
}

/// A checkbox for each exercise, folded by chapter.
#[component]
fn Exercises(props: &AssignmentFieldsProps) -> Html {
    let AssignmentFieldsProps { form, groups, hand_out, lang, .. } = props;
    let dispatch = use_dispatch();
    let exercise = |(key, title, is_included): &(String, String, bool)| {
        let toggle =
            Message::Classroom(ClassroomMessage::HandOut(HandOutMessage::Toggle(key.clone())));
        let disabled = form.is_fixed || (form.is_full && !is_included);
        let reason = if form.is_fixed { "hand-out-fixed" } else { "hand-out-full" };
        html! {
            <label key={key.clone()}>
                <input type="checkbox" checked={*is_included} {disabled} aria-describedby={disabled.then_some(reason)}
                    onchange={dispatch.reform(move |_: Event| toggle.clone())} />
                { title }
                if hand_out.individual.contains(key) { { " " }<small>{ word(*lang, "hand-out-individual") }</small> }
            </label>
        }
    };
    let ticked_count = |group: &ExerciseGroup| group.exercises.iter().filter(|it| it.2).count();
    // Initially open the groups that have a ticked exercise, or else the first. Ticking later opens or closes nothing.
    let initially_open = use_memo((form.index, groups.len()), |_| {
        let open: Vec<_> = groups.iter().filter(|it| 0 < ticked_count(it)).collect();
        let first = groups.first().filter(|_| open.is_empty());
        open.into_iter().chain(first).map(|it| it.title.clone()).collect::<Vec<_>>()
    });
    html! {
        <div class="desk-ticks" role="group" aria-label={word(*lang, "hand-out-exercises")}>
            for group in groups {
                <details key={format!("{} {}", form.index, group.title)} open={initially_open.contains(&group.title)}>
                    <summary>{ &group.title }{ " " }<small>{ format!("{}/{}", ticked_count(group), group.exercises.len()) }</small></summary>
                    <div>{ for group.exercises.iter().map(exercise) }</div>
                </details>
            }
        </div>
    }
}

fn link(
    link: &str,
    code: Option<&QrCodeView>,
    copy_status: &CopyStatus,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    let description = copy_status.message_for(link, "share-code-copied").unwrap_or("share-copy");
    let message = Message::Share(ShareMessage::Copy(link.to_owned()));
    let (on_shared, on_copy) = (dispatch.reform(|()| SHARED), dispatch.clone());
    let copy = move |_: MouseEvent| {
        on_copy.emit(message.clone());
        on_copy.emit(SHARED);
    };
    html! {
        <>
            <p class="row-of snippet">
                <input class="field mono" readonly=true value={link.to_owned()} aria-label={word(lang, "classroom-link")}
                    oncopy={on_shared.reform(|_| ())} ondragstart={on_shared.reform(|_| ())} oncontextmenu={on_shared.reform(|_| ())} />
                <button class="btn pri" onclick={copy}>{ word(lang, description) }</button>
            </p>
            if let Some(QrCodeView { side, path }) = code {
                <details class="qr" key={link} ontoggle={on_shared.reform(|_| ())}>
                    <summary>{ word(lang, "classroom-code") }</summary>
                    <svg viewBox={format!("0 0 {side} {side}")} role="img" aria-label={word(lang, "classroom-code-says")} shape-rendering="crispEdges">
                        <path class="paper" d={format!("M0 0h{side}v{side}h-{side}z")} /><path d={path.clone()} />
                    </svg>
                </details>
            }
        </>
    }
}
