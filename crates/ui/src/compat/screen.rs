//! The whole screen, for the released parts.

pub use crate::layout::ScreenRefs;

use crate::layout;
use crate::parts::{Parts, use_extra_parts};
use slotlab_protocol::msg::Msg;
use slotlab_ui_kit::internal;
use yew::prelude::*;

/// Properties of [`Screen`].
#[derive(Properties, PartialEq)]
pub struct ScreenProps {
    /// What to show.
    pub parts: Parts,
    /// How much the learner has done.
    #[prop_or_default]
    pub acts: u64,
    /// How many of its components are drawn; None for all.
    #[prop_or_default]
    pub pieces: Option<usize>,
    /// Where it notes its elements.
    #[prop_or_default]
    pub places: ScreenRefs,
    /// Where it sends what the learner did.
    #[prop_or_default]
    pub on_msg: Callback<Msg>,
}

/// The screen.
#[component]
pub fn Screen(props: &ScreenProps) -> Html {
    let ScreenProps { parts, acts, pieces, places, on_msg } = props;
    let parts = internal::Parts::from_released(parts.clone(), use_extra_parts());
    html! { <layout::Screen {parts} {acts} pieces={*pieces} places={places.clone()} {on_msg} /> }
}
