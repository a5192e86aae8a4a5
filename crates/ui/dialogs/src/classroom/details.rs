//! The hand-ins for one exercise: what each student did, and what the class predicted.

use super::send;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::view::classroom::ClassroomView;
use slotlab_ui_protocol::view::gradebook::ScoreColumn;
use slotlab_ui_protocol::view::grades::{GradeOutcome, GradeRow, PredictionBars};
use yew::prelude::*;

/// The section, for a gradebook that has columns.
pub(super) fn section(classroom: &ClassroomView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let say = |id: &str| word(lang, id);
    let on_choose = dispatch
        .reform(|event: Event| Message::Classroom(ClassroomMessage::Choose(input::value(&event))));
    let columns = &classroom.gradebook.columns;
    let option = |it: &ScoreColumn| Some(super::option(it.key.as_ref()?, &it.title, it.is_chosen));
    let unlisted_option =
        columns.iter().all(|it| !it.is_chosen).then(|| super::option("", &classroom.title, true));
    html! {
        <>
            <div class="desk-says">
                <select class="field" onchange={on_choose} aria-label={say("gradebook-details")}>{ for unlisted_option.into_iter().chain(columns.iter().filter_map(option)) }</select>
                <p>{ &classroom.summary }</p>
                if !classroom.csv.is_empty() {
                    <button class="btn" onclick={send(dispatch, ClassroomMessage::Save(classroom.csv.clone()))}>{ say("classroom-csv") }</button>
                    <button class="btn bare" onclick={send(dispatch, ClassroomMessage::Clear)}>{ say("classroom-clear") }</button>
                }
            </div>
            if !classroom.rows.is_empty() {
                <div class="desk-class">
                    { table(classroom, lang, dispatch) }
                    <aside>
                        if !classroom.bars.is_empty() {
                            <h3>{ say("classroom-predicted") }</h3>
                            { for classroom.bars.iter().map(|predictions| bars(predictions, lang)) }
                            <p class="sec">{ say("classroom-never-marked") }</p>
                        }
                        <p class="sec">{ say("classroom-proves") }</p>
                    </aside>
                </div>
            }
        </>
    }
}

fn table(classroom: &ClassroomView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let header_cell = |(nth, (title, sorted)): (usize, &(String, Option<bool>))| {
        let order =
            sorted.map(|is_descending| if is_descending { "descending" } else { "ascending" });
        html! {
            <th scope="col" aria-sort={order}><button onclick={send(dispatch, ClassroomMessage::Sort(nth))}>
                { title }if let Some(is_descending) = sorted { <IconView icon={if *is_descending { Icon::Up } else { Icon::Down }} /> }
            </button></th>
        }
    };
    html! {
        <table>
            <thead><tr>{ for classroom.columns.iter().enumerate().map(header_cell) }<td /></tr></thead>
            <tbody>{ for classroom.rows.iter().map(|row| row_view(row, &classroom.columns, lang, dispatch)) }</tbody>
        </table>
    }
}

fn row_view(
    row: &GradeRow,
    columns: &[(String, Option<bool>)],
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    let (class, icon) = match row.outcome {
        GradeOutcome::Solved => ("is-solved", Icon::Check),
        GradeOutcome::Unsolved => ("not-yet", Icon::BrokenLink),
        GradeOutcome::Refused => ("refused", Icon::Stop),
    };
    let class = classes!(class, (!row.notes.is_empty()).then_some("noted"));
    let checks = row.checks.iter().map(|(description, holds)| {
        let mark = if *holds { "✓" } else { "–" };
        format!("{mark} {description}")
    });
    let checks = checks.collect::<Vec<_>>().join("\n");
    let cells = row.cells();
    let cell = |(nth, text): (usize, &String)| {
        // Where a row is shown as a card, each cell is labelled with its column's name. A refused hand-in needs no
        // labels.
        let column = columns.get(nth).filter(|_| row.outcome != GradeOutcome::Refused);
        let title = column.map(|(title, _)| title.clone());
        match nth {
            0 => html! { <th scope="row">{ text }</th> },
            1 => html! {
                <td class="came" data-title={title} title={checks.clone()}><span class="n"><IconView {icon} /></span>{ text }</td>
            },
            _ => {
                html! { <td data-title={title} class={(text.is_empty()).then_some("none")}>{ text }</td> }
            }
        }
    };
    html! {
        <tr key={row.index} {class}>
            { for cells.iter().enumerate().map(cell) }
            <td>if let Some(link) = &row.link {
                <button class="btn bare" aria-label={format!("{}: {}", word(lang, "classroom-watch"), row.name)}
                    onclick={send(dispatch, ClassroomMessage::Watch(link.clone()))}>{ word(lang, "classroom-watch") }</button>
            }</td>
        </tr>
    }
}

/// A bar chart of the predictions. The choice that happened is solid, the others are hatched, and each shows its count.
fn bars(predictions: &PredictionBars, lang: Lang) -> Html {
    let max_count =
        predictions.choices.iter().map(|(_, count, _)| *count).max().unwrap_or(0).max(1);
    html! {
        <div class="bars">
            <b>{ &predictions.question }</b>
            <ul>{ for predictions.choices.iter().map(|(description, count, happened)| html! {
                <li class={(*happened != 0).then_some("was")}>
                    <span>{ description }if *happened != 0 { <small>{ " " }<IconView icon={Icon::Check} />{ word(lang, "classroom-happened") }</small> }</span>
                    <meter max={max_count.to_string()} value={count.to_string()} aria-hidden="true" /><b>{ count }</b>
                </li>
            }) }</ul>
        </div>
    }
}
