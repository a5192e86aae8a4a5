//! The tab Teach: the list of classes, or one class's plan or editor.

use super::{class_plan, file_editor};
use slotlab_common::i18n::Lang;
use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::file_chooser::ChooseFiles;
use slotlab_ui_kit::input;
use slotlab_ui_kit::manual::ManualPage;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::classroom::ExerciseEditorMessage;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::classes::{
    ClassCard, ClassEditor, ClassList, ClassesMessage, ClassesView,
};
use web_sys::HtmlTextAreaElement;
use web_sys::wasm_bindgen::JsCast;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct TeachTabProps {
    pub(super) view: Shared<Option<ClassesView>>,
    pub(super) lang: Lang,
}

#[component]
pub(super) fn TeachTab(TeachTabProps { view, lang }: &TeachTabProps) -> Html {
    let dispatch = use_dispatch();
    let Some(view) = &**view else { return Html::from("") };
    let content = match view {
        ClassesView::List(classes) => list(classes, &dispatch),
        ClassesView::Editor(edited) => editor(edited, *lang, &dispatch),
        ClassesView::Plan(plan) => html! {
            <>
                <p class="row-of" id="classes" tabindex="-1">
                    <button class="btn pri" onclick={|_| _ = web_sys::window().map(|it| it.print())}>{ &plan.print_label }</button>
                    { buttons(&plan.buttons, false) }
                </p>
                { class_plan::plan(plan) }
            </>
        },
    };
    html! { <div class="classes">{ content }</div> }
}

fn list(list: &ClassList, dispatch: &Callback<Message>) -> Html {
    html! {
        <>
            <div class="class-status" id="classes" tabindex="-1">
                <p role="status">{ &list.status }</p>
                if let Some(Button { label, message: Some(message), .. }) = list.restore.clone() {
                    <button class="btn" id="class-restore" onclick={dispatch.reform(move |_| message.clone())}>{ label }</button>
                }
            </div>
            <div class="class-cards">{ for list.cards.iter().map(card) }</div>
            <p class="row-of"><ChooseFiles label={list.open_label.clone()} multiple=true /></p>
        </>
    }
}

fn card(card: &ClassCard) -> Html {
    let (Ok(summary) | Err(summary)) = &card.summary;
    let class = if card.summary.is_ok() { "class-summary" } else { "desk-warning" };
    html! {
        <div class="class-card" key={card.id.clone()} role="group" aria-label={card.title.clone()}>
            <h3>{ &card.title }</h3>
            <p {class}>{ summary }</p>
            <p>{ class_plan::rich(&card.intro) }</p>
            <p class="row-of">{ buttons(&card.buttons, true) }</p>
        </div>
    }
}

fn editor(editor: &ClassEditor, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let id = editor.id.clone();
    let on_text = dispatch.reform(move |text| {
        Message::Classes(ClassesMessage::Editor(id.clone(), ExerciseEditorMessage::Text(text)))
    });
    let search = dispatch.reform(|event: InputEvent| {
        Message::Classes(ClassesMessage::FindSteps(input::value(&event)))
    });
    html! {
        <div class="class-editor">
            <div>
                { file_editor::field(&editor.label, &editor.text, editor.summary.as_deref().map_err(String::as_str), &on_text) }
                { ManualPage::ClassFormat.link(lang) }
                <p class="row-of">
                    { buttons(&editor.buttons, true) }
                    if let Some((label, start, end)) = editor.error_line.clone() {
                        <button class="btn" onclick={move |_| select(start, end)}>{ label }</button>
                    }
                </p>
                <p class="sec">{ &editor.help }</p>
            </div>
            <div>
                <input class="field" type="search" value={editor.search.clone()} oninput={search} autocomplete="off" autocapitalize="off"
                    aria-label={editor.search_label.clone()} placeholder={editor.search_label.clone()} />
                <p class="sec" id="class-found" role="status">{ &editor.match_count }</p>
                <ul tabindex="0" aria-labelledby="class-found">
                    { for editor.names.iter().map(|(name, description)| html! { <li><code>{ name }</code>{ " " }{ description }</li> }) }
                </ul>
            </div>
        </div>
    }
}

/// Focuses the editor's text field and selects the range from `start` to `end`.
fn select(start: u32, end: u32) {
    let field = web_sys::window().and_then(|it| it.document()?.get_element_by_id("exercise-text"));
    let Some(field) = field.and_then(|it| it.dyn_into::<HtmlTextAreaElement>().ok()) else {
        return;
    };
    _ = field.set_selection_range(start, start);
    _ = field.focus();
    _ = field.set_selection_range(start, end);
}

fn buttons(buttons: &[Button], has_main: bool) -> Html {
    let button = |(nth, button): (usize, &Button)| {
        let class = classes!("btn", (has_main && nth == 0).then_some("pri"));
        html! { <ActionButton button={button.clone()} {class} /> }
    };
    buttons.iter().enumerate().map(button).collect()
}
