//! The icons for the phases of a failure, which the timeline shows.
//!
//! They differ in shape first and in colour second. Each is drawn around the origin, within a radius of 8 units.

use slotlab_ui_protocol::view::phase::StoryPhase;
use yew::prelude::*;

const CROSS: &str = "M-2.8-2.8 2.8 2.8M2.8-2.8-2.8 2.8";
const TICK: &str = "M-3.2.2-1 2.5 3.3-2.3";
const OCTAGON: &str = "M-2.9-7h5.8L7-2.9v5.8L2.9 7h-5.8L-7 2.9v-5.8Z";
const QUESTION: &str = "M-1.8-1.7a1.9 1.9 0 1 1 2.8 1.6C.3.3 0 .7 0 1.3M0 3.4v.1";

/// The icon of a phase, for use inside an `<svg>`.
pub(super) fn symbol(part: StoryPhase) -> Html {
    match part {
        StoryPhase::Silence => {
            html! { <><circle class="m full" r="7" /><path class="m inv" d={CROSS} /></> }
        }
        StoryPhase::CutOff => html! { <path class="m bare" d="M-8 0H-3M3 0H8M-2.4-5V5M2.4-5V5" /> },
        StoryPhase::Handover => html! {
            <path class="m bare" d="M-6.5-2.8H6M3-5.8 6-2.8 3 .2M6.5 3.2H-6M-3 .2-6 3.2-3 6.2" />
        },
        StoryPhase::Suspected => html! { <circle class="m warn" r="6.5" /> },
        StoryPhase::Agreed => html! {
            <><path class="m fail" d={OCTAGON} /><path class="m bare fail" d={CROSS} /></>
        },
        StoryPhase::Votes => html! {
            <><path class="m" d="M0-7.8 7.8 0 0 7.8-7.8 0Z" /><path class="m bare" d={QUESTION} /></>
        },
        StoryPhase::Promoted => {
            html! { <path class="m" d="M-7-4-3.4-1 0-6.4 3.4-1 7-4 5.4 5.4H-5.4Z" /> }
        }
        StoryPhase::Served => {
            html! { <><circle class="m" r="7" /><path class="m bare" d={TICK} /></> }
        }
        StoryPhase::Migrated => html! {
            <><circle class="m" r="7" /><path class="m bare" d="M-3.4 0H3M.4-2.8 3.2 0 .4 2.8" /></>
        },
        StoryPhase::SteppedDown => html! {
            <><circle class="m" r="7" /><path class="m bare" d="M0-3.4V3M-2.8.4 0 3.2 2.8.4" /></>
        },
        StoryPhase::Returned => html! {
            <><circle class="m" r="7" /><path class="m bare" d="M0 3.4V-3M-2.8-.4 0-3.2 2.8-.4" /></>
        },
    }
}
