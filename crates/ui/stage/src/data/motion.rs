//! Shows keys travelling: to their slots, to a replica, and to a new owner. The style sheet animates them.

use gloo_timers::callback::Timeout;
use slotlab_ui_kit::non_empty::non_empty;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::view::data::{DataRing, DataView, Transfer};
use slotlab_ui_protocol::view::point::Point;
use yew::prelude::*;

/// As long as the longest animation in `data.css`.
const DURATION_MS: u32 = 900;

#[derive(Properties, PartialEq)]
pub(super) struct KeyMotionProps {
    pub(super) data: Shared<DataView>,
}

/// Plays one animation at a time. The next one shows what has changed meanwhile.
#[component]
pub(super) fn KeyMotion(KeyMotionProps { data }: &KeyMotionProps) -> Html {
    let (shown, timer) = (use_mut_ref(|| data.clone()), use_mut_ref(|| None::<Timeout>));
    let playing = use_state(|| None::<Html>);
    let set = playing.setter();
    let geometry = |data: &DataView| data.ring.as_ref().map(|it| (it.center, it.radii.1));
    let is_resized = geometry(&shown.borrow()) != geometry(data);
    use_effect_with((data.clone(), playing.is_some()), move |(data, is_playing)| {
        if *is_playing {
            return;
        }
        let before = shown.replace(data.clone());
        if let Some(motion) = before.ring.as_ref().zip(data.ring.as_ref()).and_then(changes) {
            set.set(Some(motion));
            timer.replace(Some(Timeout::new(DURATION_MS, move || set.set(None))));
        }
    });
    non_empty((*playing).clone().filter(|_| !is_resized).unwrap_or_default())
}

/// The animation of the keys that arrived or moved between two states of the ring; `None` if none did.
fn changes((before, now): (&DataRing, &DataRing)) -> Option<Html> {
    let mut arrivals: Vec<(&'static str, String)> = Vec::new();
    for column in now.grown_columns(before) {
        let dot = format!(
            "M{}h.1",
            Point { x: column.tip.x - now.center.x, y: column.tip.y - now.center.y }.svg()
        );
        match arrivals.iter_mut().find(|(hue, _)| *hue == column.hue) {
            Some((_, path)) => *path += &dot,
            None => arrivals.push((column.hue, dot)),
        }
    }
    let transfers = now.used_transfers(before);
    let transfer = |it: &Transfer| {
        html! {
            <path class={classes!("key-transfer", it.hue)} d={it.path.clone()} pathLength="100" />
        }
    };
    (!arrivals.is_empty() || !transfers.is_empty()).then(|| html! {
        <g class="key-motion">
            <g transform={now.center.translate()}>
                { for arrivals.into_iter().map(|(hue, d)| html! { <path class={classes!("key-arrival", hue)} {d} /> }) }
            </g>
            { for transfers.into_iter().map(transfer) }
        </g>
    })
}
