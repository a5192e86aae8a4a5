//! The speed, chosen from a list.

use crate::picker::{Picker, PickerItem};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::speed::Tempo;
use slotlab_protocol::say::{Lang, text, word};
use slotlab_protocol::view::transport;
use yew::prelude::*;

/// Properties of [`SpeedMenu`].
#[derive(Properties, PartialEq)]
pub struct SpeedMenuProps {
    /// The speed that is chosen.
    pub tempo: Tempo,
    /// The language.
    pub lang: Lang,
    /// Where it sends what the learner did.
    pub on_msg: Callback<Msg>,
}

/// The button, and the list if it is open.
#[component]
pub fn SpeedMenu(SpeedMenuProps { tempo, lang, on_msg }: &SpeedMenuProps) -> Html {
    let shows = transport::speed(*lang, *tempo);
    let spoken = text(*lang, "speed-spoken", &[("speed", shows.as_str().into())]);
    let choice = |one: Tempo| PickerItem {
        name: transport::speed(*lang, one),
        says: if one == Tempo::Auto { word(*lang, "speed-auto-says") } else { String::new() },
        chosen: one == *tempo,
        msg: Msg::Tempo(one),
    };
    let all: Vec<PickerItem> = Tempo::all().map(choice).collect();
    html! { <Picker class="speed" {shows} {spoken} name={word(*lang, "speed")} {all} {on_msg} /> }
}
