//! The panel that compares a run with its replay under one changed setting, on one time axis with one playhead.

use crate::transport::Transport;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::buttons::{DropDown, buttons};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::value;
use slotlab_ui_kit::non_empty::non_empty;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::application::ReplayMessage;
use slotlab_ui_protocol::view::moment::Moment;
use slotlab_ui_protocol::view::replay::{ComparedRun, DowntimeRow, ReplayView};
use yew::prelude::*;

/// Properties of [`ReplayPanel`].
#[derive(Properties, PartialEq)]
pub struct ReplayPanelProps {
    /// The comparison, if one is open.
    pub view: Shared<Option<ReplayView>>,
    /// Whether the simulation is playing.
    pub playing: bool,
    /// The clock.
    pub moment: Shared<Moment>,
    /// The language.
    pub lang: Lang,
}

/// The comparison, if one is open.
#[component]
pub fn ReplayPanel(props: &ReplayPanelProps) -> Html {
    let dispatch = use_dispatch();
    non_empty(html! { if let Some(view) = &*props.view { { panel(view, props, &dispatch) } } })
}

fn percent(fraction: f64) -> String {
    format!("{:.2}%", fraction * 100.0)
}

#[inline(never)]
fn panel(view: &ReplayView, props: &ReplayPanelProps, dispatch: &Callback<Message>) -> Html {
    let (lang, on_replay) = (props.lang, dispatch.reform(Message::Replay));
    let close = word(lang, "replay-close");
    let seek = on_replay.reform(ReplayMessage::Seek);
    let oninput = move |event: InputEvent| {
        if let Ok(position) = value(&event).parse() {
            seek.emit(position);
        }
    };
    html! {
        <section class="replay" aria-labelledby="replay-title" aria-busy={view.is_computing.to_string()}>
            <div class="replay-head">
                <h2 id="replay-title" tabindex="-1">{ word(lang, "card-replay") }</h2>
                <DropDown label={word(lang, "replay-kind")} choices={view.kinds.clone()} />
                if !view.values.is_empty() { <DropDown label={word(lang, "replay-value")} choices={view.values.clone()} /> }
                <Transport playing={props.playing} {lang} />
                <b role="timer" aria-label={word(lang, "virtual-time")}>{ &props.moment.clock }</b>
                <button class="ib" aria-label={close.clone()} title={close}
                    onclick={on_replay.reform(|_| ReplayMessage::Close)}><IconView icon={Icon::Cross} /></button>
            </div>
            <p class="replay-legend">
                <span>{ if view.is_computing { word(lang, "replay-computing") } else { view.fault.clone() } }</span>
                <b>{ word(lang, "replay-downtime") }</b>
            </p>
            <div class="replay-chart">
                <div role="radiogroup" aria-label={word(lang, "replay-staged")} aria-live="polite">
                    { for view.runs.iter().enumerate().map(|(index, it)| run(it, index == 1, &on_replay)) }
                </div>
                <div class="replay-axis">
                    <svg aria-hidden="true">
                        <pattern id="outage" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                            <rect width="6" height="6" /><path d="M1 0V6" />
                        </pattern>
                        { for view.ticks.iter().map(|(x, label)| html! { <text x={percent(*x)} y="100%">{ label }</text> }) }
                    </svg>
                    <svg class="playhead" aria-hidden="true"><line x1={percent(view.playhead)} x2={percent(view.playhead)} y2="100%" /></svg>
                    <input type="range" min="0" max="1000" step="5" value={format!("{:.0}", view.playhead * 1000.0)}
                        aria-label={word(lang, "scrubber")} aria-valuetext={props.moment.clock.clone()} {oninput} />
                </div>
            </div>
            <div role="status">{ for view.notes.iter().map(|note| html! { <p class="warning-note">{ note }</p> }) }</div>
            { buttons(&view.actions, dispatch) }
        </section>
    }
}

fn run(run: &ComparedRun, is_replay: bool, on_replay: &Callback<ReplayMessage>) -> Html {
    let oninput = on_replay.reform(move |_| ReplayMessage::ShowOnStage(is_replay));
    html! {
        <label class="compared-run">
            <input type="radio" name="staged-run" checked={run.is_staged} {oninput} />
            <span class="run-name"><b>{ &run.name }</b><small title={run.setting.clone()}>{ &run.setting }</small></span>
            <span>{ for run.rows.iter().map(row) }</span>
        </label>
    }
}

fn row(row: &DowntimeRow) -> Html {
    html! {
        <span class={classes!("downtime-row", row.is_ongoing.then_some("ongoing"))}>
            <span>{ &row.label }</span>
            <svg aria-hidden="true">
                <line x2="100%" y1="50%" y2="50%" />
                { for row.outages.iter().map(|(from, to)| html! {
                    <rect x={percent(*from)} width={percent(to - from)} height="100%" rx="2" fill="url(#outage)" />
                }) }
                { for row.errors.iter().map(|x| html! { <circle cx={percent(*x)} cy="100%" r="2.5" /> }) }
            </svg>
            <b>{ &row.downtime }</b>
            <small>{ &row.outcome }</small>
        </span>
    }
}
