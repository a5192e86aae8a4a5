//! Draws the application's writes as a row of small marks below the timeline's track, with a legend beside it.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::non_empty::non_empty;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::view::writes::{FlaggedWrites, WriteFlag, WriteResult, WritesRow};
use yew::prelude::*;

/// The row's distance from the top of the track, in pixels.
const ROW_Y: f64 = 60.0;

/// The marks, inside the track's `svg`.
pub(super) fn ticks(writes: &WritesRow, width: f64) -> Html {
    writes
        .ticks
        .iter()
        .map(|(x, result)| {
            let x = format!("{:.3}%", x / width.max(1.0) * 100.0);
            html! { <svg {x} y={ROW_Y.to_string()} overflow="visible">{ shape(*result) }</svg> }
        })
        .collect()
}

/// The mark for a write's outcome, centred on the origin.
fn shape(result: WriteResult) -> Html {
    match result {
        WriteResult::Acknowledged => html! { <path class="w" d="M0-4V4" /> },
        WriteResult::Redirected => html! { <path class="w" d="M-3-4V1H3M0-2 3 1 0 4" /> },
        WriteResult::Refused => html! { <path class="w refused" d="M-5-5H5V5H-5ZM-2.5 2.5l5-5" /> },
        WriteResult::Unanswered => {
            html! { <path class="w unanswered" d="M-2.6-2.4a2.6 2.6 0 1 1 3.9 2.2C.4.4 0 1 0 1.9M0 4.6v.1" /> }
        }
        WriteResult::Lost => html! { <path class="w lost" d="M-5-4H5L0 5Z" /> },
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct FlaggedTicksProps {
    pub(super) flagged: Shared<FlaggedWrites>,
    pub(super) width: f64,
}

/// The marks of flagged writes, such as those applied twice. They are drawn over the outcome marks.
#[component]
pub(super) fn FlaggedTicks(FlaggedTicksProps { flagged, width }: &FlaggedTicksProps) -> Html {
    let tick = |(x, flag): &(f64, WriteFlag)| {
        let x = format!("{:.3}%", x / width.max(1.0) * 100.0);
        html! { <svg {x} y={ROW_Y.to_string()} overflow="visible">{ flag_shape(*flag) }</svg> }
    };
    non_empty(flagged.ticks.iter().map(tick).collect())
}

fn flag_shape(flag: WriteFlag) -> Html {
    let d = match flag {
        WriteFlag::AppliedTwice => "M-2-6H6V2H-2ZM-6-2H2V6H-6Z",
        WriteFlag::FailedButApplied => "M0-7 7 0 0 7-7 0ZM0-3V0M0 3v.1",
        _ => "M-4-5H4L-4 5H4Z",
    };
    html! { <path class="w flagged" {d} /> }
}

/// Properties of [`WritesLegend`].
#[derive(Properties, PartialEq)]
pub(crate) struct WritesLegendProps {
    /// The writes and their counts by outcome.
    pub(crate) writes: WritesRow,
    /// The writes that are flagged, such as those applied twice.
    pub(crate) flagged: Shared<FlaggedWrites>,
    /// The language.
    pub(crate) lang: Lang,
}

/// The legend: the number of writes with each outcome.
#[component]
pub(crate) fn WritesLegend(
    WritesLegendProps { writes, flagged, lang }: &WritesLegendProps,
) -> Html {
    html! {
        <div class="legend-of-writes">
            <b>{ word(*lang, "writes") }</b>
            { for writes.legend.iter().map(|(result, text)| html! {
                <span><svg viewBox="-6 -7 12 14" aria-hidden="true">{ shape(*result) }</svg>{ text }</span>
            }) }
            { for flagged.legend.iter().map(|(flag, text)| html! {
                <span><svg viewBox="-6 -7 12 14" aria-hidden="true">{ flag_shape(*flag) }</svg>{ text }</span>
            }) }
        </div>
    }
}
