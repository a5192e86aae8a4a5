//! The timeline row: the playback buttons, the clock, the track and the speed menu.
//!
//! Every part has a fixed position and width, so that nothing moves when a text changes.

use crate::loupe::LoupeView;
use crate::runs::RunMenu;
use crate::speed::SpeedMenu;
use crate::track::Track;
use crate::transport::{Clock, Transport};
use crate::writes::WritesLegend;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::zoom::Zoom;
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use slotlab_ui_protocol::view::action_marks::ActionMark;
use slotlab_ui_protocol::view::moment::Moment;
use slotlab_ui_protocol::view::timeline::TimelineView;
use slotlab_ui_protocol::view::transport;
use slotlab_ui_protocol::view::writes::FlaggedWrites;
use yew::prelude::*;

/// Properties of [`TimelineRow`].
#[derive(Properties, PartialEq)]
pub struct TimelineRowProps {
    /// The track.
    pub timeline: Shared<TimelineView>,
    /// Whether the simulation is playing, and its speed.
    pub transport: transport::Transport,
    /// The clock, the playhead, the loupe.
    pub moment: Shared<Moment>,
    /// The marks for added keys and changes of the traffic.
    pub action_marks: Shared<Vec<ActionMark>>,
    /// The writes that are flagged, such as those applied twice.
    pub flagged: Shared<FlaggedWrites>,
    /// The language.
    pub lang: Lang,
    /// A reference to the track's element, whose width is measured.
    pub track: NodeRef,
}

/// The row.
#[component]
pub fn TimelineRow(props: &TimelineRowProps) -> Html {
    let TimelineRowProps { timeline, transport, moment, action_marks, flagged, lang, track } =
        props;
    let dispatch = use_dispatch();
    let clock: AttrValue = moment.clock.clone().into();
    let branches =
        (!timeline.branches.is_empty()).then(|| format!("lanes-{}", timeline.branches.len()));
    let writes = !timeline.writes.legend.is_empty();
    let toggle_zoom =
        dispatch.reform(|_: MouseEvent| Message::Playback(PlaybackMessage::Zoom(Zoom::Toggle)));
    html! {
        <section class={classes!("time", branches, writes.then_some("has-writes"))} aria-label={word(*lang, "timeline")}>
            <Transport playing={transport.playing} lang={*lang} />
            <Clock clock={clock.clone()} speed_text={moment.speed_text.clone()} is_in_past={moment.is_in_past} lang={*lang} />
            <Track {timeline} playhead={moment.playhead} {clock} {action_marks} {flagged} lang={*lang} {track} />
            <div class="by-track">
                if let Some(loupe) = &moment.loupe {
                    <LoupeView loupe={loupe.clone()} />
                } else if writes {
                    <WritesLegend writes={timeline.writes.clone()} {flagged} lang={*lang} />
                }
                // Where only one of them fits, the run menu is hidden while the loupe is shown.
                <RunMenu label={timeline.label.clone()} lang={*lang} />
            </div>
            <button class="ib lens" aria-label={timeline.zoom_label.clone()} title={timeline.zoom_label.clone()}
                aria-pressed={timeline.is_zoomed.to_string()} onclick={toggle_zoom}><IconView icon={Icon::Magnifier} /></button>
            <SpeedMenu speed={transport.speed} lang={*lang} />
        </section>
    }
}
