//! The roster: its file or text, a preview in which the columns are corrected, and its export with scores.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::file_chooser::ChooseFiles;
use slotlab_ui_kit::input;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::classroom::{ClassroomMessage, GradebookMessage};
use slotlab_ui_protocol::messages::roster::{RosterChoice, RosterMessage};
use slotlab_ui_protocol::messages::{Message, ProjectMessage};
use slotlab_ui_protocol::view::roster::{RosterExportView, RosterSelect, RosterView};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct RosterPanelProps {
    /// The roster as it was pasted or read.
    pub(super) text: String,
    pub(super) view: Shared<RosterView>,
    pub(super) lang: Lang,
}

#[component]
pub(super) fn RosterPanel(RosterPanelProps { text, view, lang }: &RosterPanelProps) -> Html {
    let dispatch = use_dispatch();
    let say = |id: &str| word(*lang, id);
    // It opens for an error, and only the teacher closes it.
    let details = use_node_ref();
    use_effect_with((!view.errors.is_empty(), details.clone()), |(opens, details)| {
        if let Some(details) = details.cast::<web_sys::Element>().filter(|_| *opens) {
            _ = details.set_attribute("open", "");
        }
    });
    let on_book = dispatch.reform(|msg| Message::Classroom(ClassroomMessage::Gradebook(msg)));
    let send = sender(&dispatch);
    let on_file = send.filter_reform(|msg| match msg {
        Message::Project(ProjectMessage::Uploads(sheets)) => Some(RosterMessage::Files(sheets)),
        _ => None,
    });
    let on_file = Callback::from(move |msg: Message| _ = on_file.emit(msg));
    let oninput =
        on_book.reform(|event: InputEvent| GradebookMessage::Roster(input::value(&event)));
    html! {
        <details class="desk-more roster" ref={details}>
            <summary id="roster-title">{ say("roster-title") }</summary>
            <div>
                <p class="sec" id="roster-help">{ say("roster-help") }</p>
                <p class="row-of"><ChooseFiles label={say("roster-file")} on_upload={on_file} /></p>
                <textarea class="field" id="gradebook-roster" rows="4" wrap="off" value={text.clone()} {oninput}
                    onblur={dispatch.reform(|_| Message::Classroom(ClassroomMessage::EndTyping))}
                    spellcheck="false" aria-labelledby="roster-title" aria-describedby="roster-help" />
                <div role="status">{ lines(&view.summary, "sec") }</div>
                <div class="roster-fields">{ selects("roster-read", &view.selects, &send) }</div>
                if !view.students.is_empty() { { preview(view, *lang) } }
            </div>
        </details>
    }
}

fn sender(dispatch: &Callback<Message>) -> Callback<RosterMessage> {
    dispatch.reform(|msg| {
        Message::Classroom(ClassroomMessage::Gradebook(GradebookMessage::RosterTable(msg)))
    })
}

pub(super) fn problems(view: &RosterView) -> Html {
    html! {
        <div id="roster-status" role="status" tabindex="-1">
            { lines(&view.errors, "desk-warning") }
            { lines(&view.warnings, "desk-warning") }
        </div>
    }
}

pub(super) fn lines(lines: &[String], class: &'static str) -> Html {
    lines.iter().map(|line| html! { <p {class}>{ line }</p> }).collect()
}

fn selects(prefix: &str, selects: &[RosterSelect], send: &Callback<RosterMessage>) -> Html {
    let field = |(index, select): (usize, &RosterSelect)| {
        let (id, choices, send) =
            (format!("{prefix}-{index}"), select.options.clone(), send.clone());
        let onchange = move |event: Event| {
            let chosen = input::value(&event).parse().ok().and_then(|it: usize| choices.get(it));
            if let Some((_, choice)) = chosen {
                send.emit(RosterMessage::Choose(choice.clone()));
            }
        };
        let options = select.options.iter().enumerate();
        let options =
            options.map(|(nth, it)| super::option(&nth.to_string(), &it.0, nth == select.selected));
        html! {
            <div>
                <label for={id.clone()}>{ &select.label }</label>
                <select class="field" {id} {onchange}>{ for options }</select>
            </div>
        }
    };
    selects.iter().enumerate().map(field).collect()
}

fn preview(view: &RosterView, lang: Lang) -> Html {
    let row = |cells: &[String; 3]| html! { <tr>{ for cells.iter().map(|it| html! { <td>{ it }</td> }) }</tr> };
    html! {
        <table>
            <caption class="sec">{ word(lang, "roster-preview") }</caption>
            <thead><tr>{ for view.headers.iter().map(|it| html! { <th scope="col">{ it }</th> }) }</tr></thead>
            <tbody>{ for view.students.iter().map(row) }</tbody>
        </table>
    }
}

/// The export section: questions that the roster leaves open, then the download button with a note on what it writes.
pub(super) fn save(view: &RosterExportView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let send = sender(dispatch);
    html! {
        <div class="grade-save">
            if view.asks_points || !view.questions.is_empty() {
                <div class="roster-fields">
                    { selects("roster-ask", &view.questions, &send) }
                    if view.asks_points { { points(view, lang, &send) } }
                </div>
            }
            <button class="btn pri" disabled={view.export_error.is_some()} aria-describedby="roster-writes"
                onclick={send.reform(|_| RosterMessage::Download)}>{ word(lang, "roster-download") }</button>
            <div>
                <p id="roster-writes" role="status">{ view.export_error.as_ref().unwrap_or(&view.target_summary) }</p>
                if view.export_error.is_none() { <p class="sec">{ &view.help }</p> }
            </div>
        </div>
    }
}

/// The collapsed section for overriding the export options that were derived from the roster.
pub(super) fn options(view: &RosterExportView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let send = sender(dispatch);
    let fields = html! {
        <div class="roster-fields">
            { selects("roster-write", &view.selects, &send) }
            if !view.asks_points { { points(view, lang, &send) } }
        </div>
    };
    super::collapsible(word(lang, "teacher-options"), fields)
}

fn points(view: &RosterExportView, lang: Lang, send: &Callback<RosterMessage>) -> Html {
    let oninput = send
        .reform(|it: InputEvent| RosterMessage::Choose(RosterChoice::Points(input::value(&it))));
    html! {
        <div>
            <label for="roster-points">{ word(lang, "roster-points") }</label>
            <input class="field" id="roster-points" inputmode="decimal" maxlength="8" autocomplete="off"
                value={view.points.clone()} placeholder={view.default_points.clone()} {oninput} />
        </div>
    }
}
