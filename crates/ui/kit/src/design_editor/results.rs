//! The "Test my design" button of the design editor, and the list of tested failures with their results.

use super::DesignProps;
use crate::dispatch::use_dispatch;
use crate::focus::step_among;
use crate::result_row::{ResultMark, result_row};
use slotlab_common::i18n::word;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::design::{DesignMessage, ResultRow};
use yew::prelude::*;

/// The button that starts the test. It is the main button of the footer.
#[component]
pub fn TestButton(DesignProps { design, lang }: &DesignProps) -> Html {
    let onclick = use_dispatch().reform(|_| Message::Design(DesignMessage::Test));
    let Some(test) = design.iter().find_map(|it| it.test.as_ref()) else { return Html::from("") };
    html! {
        <button class="btn pri" id="design-test" aria-busy={test.is_running.to_string()} {onclick}>
            { word(*lang, if test.is_running { "board-testing" } else { "board-test" }) }
        </button>
    }
}

/// Lists each tested failure as pending, passed or failed. Pressing a row plays that failure.
#[component]
pub fn DesignResults(DesignProps { design, lang }: &DesignProps) -> Html {
    let send = use_dispatch().reform(Message::Design);
    let Some(test) = design.iter().find_map(|it| it.test.as_ref()) else { return Html::from("") };
    let tab_stop = test.rows.iter().position(|it| it.is_selected).unwrap_or(0);
    let row = |(index, row): (usize, &ResultRow)| {
        let mark = match row.passed {
            None => ResultMark::Pending,
            Some(true) => ResultMark::Passing,
            Some(false) => ResultMark::Failing,
        };
        html! {
            <button key={index} class="design-result" aria-pressed={row.is_selected.to_string()}
                aria-disabled={row.passed.is_none().to_string()} tabindex={if index == tab_stop { "0" } else { "-1" }}
                id={row.is_selected.then_some("design-played")} onclick={send.reform(move |_| DesignMessage::Play(index))}>
                { result_row(mark, Html::from(&row.label), &row.verdict, Html::default()) }
            </button>
        }
    };
    html! {
        <div class="design-results" id="design-results" tabindex="-1">
            <p>
                <b role="status" aria-busy={test.is_running.to_string()}>{ &test.title }</b>
                if test.rows.iter().any(|it| it.passed.is_some()) {
                    <small>{ word(*lang, "board-select-result") }</small>
                }
            </p>
            <div class="results" onkeydown={|event: KeyboardEvent| step_among(&event, ".design-result", true)}>{ for test.rows.iter().enumerate().map(row) }</div>
            if let Some(note) = &test.note { <small class="design-score">{ note }</small> }
        </div>
    }
}
