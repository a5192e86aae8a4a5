//! A question in presentation mode: lettered choices, the show-of-hands counts of both votes, and the right choice once
//! it is revealed.

use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input;
use slotlab_ui_kit::term::RichText;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::view::lesson_part::{MomentLink, PollChoice, TaskView};
use slotlab_ui_protocol::view::presentation::{VoteChoice, VoteView, letter};
use slotlab_ui_protocol::view::rich::Rich;
use yew::prelude::*;

/// Properties of [`PollView`].
#[derive(Properties, PartialEq)]
pub(crate) struct PollProps {
    /// The question.
    pub(crate) question: Rich,
    /// The choices and their vote counts.
    pub(crate) choices: Vec<PollChoice>,
    /// Whether the vote counts can be edited now.
    pub(crate) can_count: bool,
    /// Whether the outcome matches none of the choices.
    pub(crate) is_other_outcome: bool,
    /// Links to the moments that led to the outcome, as far as they are revealed.
    pub(crate) moments: Vec<MomentLink>,
    /// The reason why no failover happened; otherwise empty.
    pub(crate) cause: String,
    /// The language.
    pub(crate) lang: Lang,
}

/// The question with one vote.
#[component]
pub(crate) fn PollView(props: &PollProps) -> Html {
    let PollProps { question, choices, can_count: counts, is_other_outcome, moments, cause, lang } =
        props;
    let dispatch = use_dispatch();
    let choice = |(index, it): (usize, &PollChoice)| VoteChoice {
        letter: letter(index),
        text: it.text.clone(),
        counts: vec![it.votes],
        verdict: (it.is_outcome == Some(true)).then(|| word(*lang, "classroom-happened")),
    };
    let view = VoteView {
        question: question.clone(),
        instruction: if *counts {
            Rich::from_markup(&word(*lang, "present-hands-note"))
        } else {
            Rich::default()
        },
        columns: vec![String::new()],
        open_column: counts.then_some(0),
        choices: choices.iter().enumerate().map(choice).collect(),
    };
    html! { <>{ vote(&view, *lang, &dispatch) }{ outcome(*is_other_outcome, moments, cause, *lang, &dispatch) }</> }
}

/// The question with both votes.
pub(super) fn view(
    view: &VoteView,
    task: &TaskView,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    html! {
        <>
            { vote(view, lang, dispatch) }
            if let TaskView::Poll { is_other_outcome, moments, cause, .. } = task { { outcome(*is_other_outcome, moments, cause, lang, dispatch) } }
        </>
    }
}

fn outcome(
    is_other: bool,
    moments: &[MomentLink],
    cause: &str,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    html! {
        <>
            if is_other { <p class="solved">{ word(lang, "lesson-other") }</p> }
            if !moments.is_empty() { <ol class="moments" id="how">{ for moments.iter().map(|it| moment(it, dispatch)) }</ol> }
            if !cause.is_empty() { <p class="stuck">{ cause }</p> }
        </>
    }
}

fn vote(view: &VoteView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let row = |(index, choice): (usize, &VoteChoice)| {
        html! {
            <tr class={choice.verdict.as_ref().map(|_| "was")}>
                <td class="letter"><b>{ &choice.letter }</b></td>
                <th scope="row">
                    <RichText text={choice.text.clone()} />
                    if let Some(verdict) = &choice.verdict { { " " }<small><IconView icon={Icon::Check} />{ verdict }</small> }
                </th>
                { for (0..choice.counts.len()).map(|column| count(view, index, column, lang, dispatch)) }
            </tr>
        }
    };
    html! {
        <>
            <table class="hands" aria-labelledby="vote-question">
                <thead><tr>
                    <td colspan="2"><h3 id="vote-question"><RichText text={view.question.clone()} /></h3></td>
                    { for view.columns.iter().map(|it| html! { <th scope="col">{ it }</th> }) }
                </tr></thead>
                <tbody>{ for view.choices.iter().enumerate().map(row) }</tbody>
            </table>
            if !view.instruction.0.is_empty() { <p class="vote-instruction"><RichText text={view.instruction.clone()} /></p> }
        </>
    }
}

fn count(
    view: &VoteView,
    index: usize,
    column: usize,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    let votes = view.choices[index].counts[column];
    if view.open_column != Some(column) {
        let max_votes = view
            .choices
            .iter()
            .flat_map(|it| &it.counts)
            .fold(1, |max_votes: u32, it| max_votes.max(*it));
        return html! { <td class="votes">{ votes }<meter max={max_votes.to_string()} value={votes.to_string()} aria-hidden="true" /></td> };
    }
    // Send the count on every input event, because the next key may come from the remote control.
    let oninput = dispatch.reform(move |event: InputEvent| {
        Message::Lessons(LessonsMessage::SetVoteCount(
            index,
            input::value(&event).parse().unwrap_or(0),
        ))
    });
    let label =
        text(lang, "present-hands", &[("choice", view.choices[index].text.to_text().into())]);
    let value = if votes == 0 { String::new() } else { votes.to_string() };
    html! { <td class="votes"><input type="number" min="0" max="999" inputmode="numeric" {value} aria-label={label} {oninput} /></td> }
}

fn moment(moment: &MomentLink, dispatch: &Callback<Message>) -> Html {
    let msg = moment.msg.clone();
    html! {
        <li key={format!("{} {}", moment.time, moment.text)}>
            <button aria-current={moment.is_current.then_some("true")} onclick={dispatch.reform(move |_: MouseEvent| msg.clone())}>
                <span class="mono">{ &moment.time }</span>
                if moment.is_code { <code>{ &moment.text }</code> } else { <span>{ &moment.text }</span> }
            </button>
        </li>
    }
}
