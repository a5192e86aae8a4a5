//! The loupe: a magnified view of the timeline around the playhead.

use slotlab_ui_protocol::view::loupe::Loupe;
use yew::prelude::*;

/// Properties of [`LoupeView`].
#[derive(Properties, PartialEq)]
pub struct LoupeViewProps {
    /// The magnified interval, its marks and the playhead.
    pub loupe: Loupe,
}

/// Draws an interval short enough to see packets in flight. Screen readers get the same information from the clock.
#[component]
pub fn LoupeView(LoupeViewProps { loupe }: &LoupeViewProps) -> Html {
    let at = |share: f64| format!("{:.1}%", 5.0 + 90.0 * share.clamp(0.0, 1.0));
    html! {
        <svg class="loupe" aria-hidden="true">
            <text x="5%" y="16">{ &loupe.from }</text>
            <text class="end" x="95%" y="16">{ &loupe.to }</text>
            <line class="tl-line" x1="5%" x2="95%" y1="33" y2="33" />
            { for loupe.marks.iter().map(|mark| html! {
                <circle class="dot" cx={at(*mark)} cy="33" r="3" />
            }) }
            <line class="tl-now" x1={at(loupe.playhead)} x2={at(loupe.playhead)} y1="23" y2="43" />
        </svg>
    }
}
