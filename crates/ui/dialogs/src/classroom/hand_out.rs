//! What a teacher hands out: one exercise or an assignment, its link, and the editor of an own exercise.

use super::send;
use crate::input;
use crate::packed::Packed;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::author::Draw;
use slotlab_protocol::msg::classroom::{ClassroomMsg, ExerciseEditorMsg, HandOutMsg};
use slotlab_protocol::say::{Lang, word};
use slotlab_protocol::view::classroom::{AssignmentForm, ClassroomView};
use slotlab_protocol::view::qr::Code;
use slotlab_ui_kit::internal::use_context_parts;
use yew::prelude::*;

/// The section. `first` is the control that takes the focus; `copied` is the link that was copied last.
pub(super) fn section(
    classroom: &ClassroomView,
    (first, copied): (&NodeRef, &UseStateHandle<String>),
    lang: Lang,
    on_msg: &Callback<Msg>,
) -> Html {
    let say = |id: &str| word(lang, id);
    let mode = |msg: HandOutMsg| send(on_msg, ClassroomMsg::HandOut(msg));
    let is_set = classroom.assignment.is_some();
    let several =
        classroom.assignment.as_ref().map_or(classroom.last_assignment, |form| form.index);
    html! {
        <section>
            <h3>{ say("desk-hand-out") }</h3>
            <div class="seg" role="group" aria-label={say("hand-out-kind")}>
                <button aria-pressed={(!is_set).to_string()} onclick={mode(HandOutMsg::Single)}>{ say("hand-out-single") }</button>
                <button aria-pressed={is_set.to_string()} onclick={mode(HandOutMsg::Assignment(several))}>{ say("hand-out-several") }</button>
            </div>
            <p class="row-of"><button class="btn" onclick={mode(HandOutMsg::Course)}>{ say("course-assign") }</button></p>
            if let Some(form) = &classroom.assignment {
                <AssignmentFields form={form.clone()} first={first.clone()} {lang} {on_msg} />
            } else {
                { choice(classroom, first, lang, on_msg) }
            }
            if let Some(address) = &classroom.link {
                { link(address, classroom.code.as_ref(), copied, lang, on_msg) }
                { for classroom.link_note.iter().chain(&classroom.only_here).map(|says| html! { <p class="sec">{ says }</p> }) }
                if let Some(present) = classroom.present.clone().filter(|_| !is_set) {
                    <p class="sec">{ say("hand-out-single-solutions") }</p>
                    <p class="row-of">
                        <button class="btn" onclick={on_msg.reform(move |_: MouseEvent| present.clone())}>{ say("present-begin") }</button>
                    </p>
                    <p class="sec">{ say("present-says") }</p>
                    <Packed title={classroom.title.clone()} run={classroom.handout.clone()} {lang} />
                }
            }
            <p class="row-of">
                <button class="btn" onclick={on_msg.reform(|_: MouseEvent| Msg::Author(Draw::Open))}>{ say("author-make") }</button>
            </p>
            <p class="sec">{ say("desk-own-says") }</p>
        </section>
    }
}

fn choice(classroom: &ClassroomView, first: &NodeRef, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    let say = |id: &str| word(lang, id);
    let choose =
        on_msg.reform(|event: Event| Msg::Desk(ClassroomMsg::Choose(input::value(&event))));
    let edit = |msg: ExerciseEditorMsg| send(on_msg, ClassroomMsg::Editor(msg));
    let none = classroom.exercises.iter().all(|(.., chosen)| !chosen);
    let options =
        classroom.exercises.iter().map(|(key, title, chosen)| super::option(key, title, *chosen));
    html! {
        <>
            <select class="field" ref={first} onchange={choose} aria-label={say("desk-exercise")}>
                <option value="" selected={none} disabled=true>{ say("desk-exercise") }</option>
                { for options }
            </select>
            if let Some((text, error)) = &classroom.editor {
                { editor(text, error.as_deref(), lang, on_msg) }
            } else if classroom.is_own {
                <p class="row-of">
                    <button class="btn" id="exercise-edit" onclick={edit(ExerciseEditorMsg::Open)}>{ say("editor-open") }</button>
                    <button class="btn" onclick={edit(ExerciseEditorMsg::Download)}>{ say("editor-download") }</button>
                    <button class="btn" onclick={edit(ExerciseEditorMsg::Copy)}>{ say("editor-duplicate") }</button>
                    <button class="btn bare" onclick={send(on_msg, ClassroomMsg::Remove)}>{ say("desk-remove") }</button>
                </p>
            } else if !none {
                <p class="row-of"><button class="btn" onclick={edit(ExerciseEditorMsg::Copy)}>{ say("editor-copy") }</button></p>
            }
        </>
    }
}

fn editor(text: &str, error: Option<&str>, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    let say = |id: &str| word(lang, id);
    let edit = |msg: ExerciseEditorMsg| send(on_msg, ClassroomMsg::Editor(msg));
    let typed = on_msg.reform(|event: InputEvent| {
        Msg::Desk(ClassroomMsg::Editor(ExerciseEditorMsg::Text(input::value(&event))))
    });
    html! {
        <>
            <textarea class="field mono" id="exercise-text" rows="14" value={text.to_owned()} oninput={typed} spellcheck="false"
                autocapitalize="off" aria-label={say("editor-text")} aria-describedby="exercise-help" aria-invalid={error.is_some().to_string()} />
            <p id="exercise-help" class={classes!("sec", error.map(|_| "desk-warning"))} role="status">
                { error.map_or_else(|| say("editor-help"), str::to_owned) }
            </p>
            <p class="row-of">
                <button class="btn pri" disabled={error.is_some()} aria-describedby={error.map(|_| "exercise-help")} onclick={edit(ExerciseEditorMsg::Save)}>{ say("editor-save") }</button>
                <button class="btn" onclick={edit(ExerciseEditorMsg::Cancel)}>{ say("editor-cancel") }</button>
            </p>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct AssignmentFieldsProps {
    form: AssignmentForm,
    first: NodeRef,
    lang: Lang,
    on_msg: Callback<Msg>,
}

#[component]
fn AssignmentFields(
    AssignmentFieldsProps { form, first, lang, on_msg }: &AssignmentFieldsProps,
) -> Html {
    let say = |id: &str| word(*lang, id);
    let options = use_context_parts().hand_out;
    let withholds = options.withholds_solutions;
    let effect = if withholds { "hand-out-withheld" } else { "hand-out-not-withheld" };
    let change = |msg: HandOutMsg| Msg::Desk(ClassroomMsg::HandOut(msg));
    let open = on_msg.reform(move |event: Event| {
        change(HandOutMsg::Assignment(input::value(&event).parse().unwrap_or(usize::MAX)))
    });
    let title =
        on_msg.reform(move |event: InputEvent| change(HandOutMsg::Title(input::value(&event))));
    let is_new = form.index == form.saved.len();
    let saved = form.saved.iter().enumerate();
    let saved = saved.map(|(nth, title)| super::option(&nth.to_string(), title, nth == form.index));
    let exercise = |(key, title, is_in): &(String, String, bool)| {
        let toggle = change(HandOutMsg::Toggle(key.clone()));
        let disabled = form.is_full && !is_in;
        html! {
            <label key={key.clone()}>
                <input type="checkbox" checked={*is_in} {disabled} aria-describedby={disabled.then_some("hand-out-full")}
                    onchange={on_msg.reform(move |_: Event| toggle.clone())} />
                { title }
                if options.individual.contains(key) { { " " }<small>{ say("hand-out-individual") }</small> }
            </label>
        }
    };
    html! {
        <>
            <p class="row-of snippet" hidden={form.saved.is_empty()}>
                <select class="field" onchange={open} aria-label={say("hand-out-which")}>
                    { for saved.chain(is_new.then(|| super::option("", &say("hand-out-new"), true))) }
                </select>
                <button class="btn" onclick={send(on_msg, ClassroomMsg::HandOut(HandOutMsg::Assignment(form.saved.len())))}>{ say("hand-out-new") }</button>
            </p>
            <input class="field" ref={first} value={form.title.clone()} oninput={title} maxlength="80" autocomplete="off"
                aria-label={say("hand-out-title")} placeholder={say("hand-out-title")} />
            <div class="desk-ticks" role="group" aria-label={say("hand-out-exercises")}>{ for form.exercises.iter().map(exercise) }</div>
            if form.is_full { <p class="sec" id="hand-out-full">{ say("hand-out-full") }</p> }
            <p role="status">{ &form.summary }</p>
            <label class="desk-option">
                <input type="checkbox" checked={withholds} aria-describedby="hand-out-solutions"
                    onchange={on_msg.reform(move |_: Event| change(HandOutMsg::WithholdSolutions(!withholds)))} />
                { say("hand-out-withhold") }
            </label>
            <p class="sec" id="hand-out-solutions">{ say(effect) }</p>
        </>
    }
}

fn link(
    link: &str,
    code: Option<&Code>,
    copied: &UseStateHandle<String>,
    lang: Lang,
    on_msg: &Callback<Msg>,
) -> Html {
    let says = if **copied == link { "share-code-copied" } else { "share-copy" };
    let copy = {
        let (link, copied) = (link.to_owned(), copied.setter());
        on_msg.reform(move |_: MouseEvent| {
            copied.set(link.clone());
            Msg::Copy(link.clone())
        })
    };
    html! {
        <>
            <p class="row-of snippet">
                <input class="field mono" readonly=true value={link.to_owned()} aria-label={word(lang, "desk-link")} />
                <button class="btn" onclick={copy}>{ word(lang, says) }</button>
            </p>
            if let Some(Code { side, path }) = code {
                <details class="qr">
                    <summary>{ word(lang, "desk-code") }</summary>
                    <svg viewBox={format!("0 0 {side} {side}")} role="img" aria-label={word(lang, "desk-code-says")} shape-rendering="crispEdges">
                        <path class="paper" d={format!("M0 0h{side}v{side}h-{side}z")} /><path d={path.clone()} />
                    </svg>
                </details>
            }
        </>
    }
}
