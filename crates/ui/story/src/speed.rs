//! The menu that sets the playback speed.

use crate::picker::{Picker, PickerItem};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::messages::speed::{FIXED_SPEEDS, PlaybackSpeed, Speed};
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use slotlab_ui_protocol::view::transport;
use yew::prelude::*;

/// The speeds listed besides Auto and the selected one. The More menu lists all speeds.
const LISTED_SPEEDS: [Speed; 3] = [
    Speed { virtual_part: 1, wall_part: 10 },
    Speed { virtual_part: 1, wall_part: 1 },
    Speed { virtual_part: 5, wall_part: 1 },
];

/// Properties of [`SpeedMenu`].
#[derive(Properties, PartialEq)]
pub(crate) struct SpeedMenuProps {
    /// The speed that is chosen.
    pub(crate) speed: PlaybackSpeed,
    /// The language.
    pub(crate) lang: Lang,
}

/// The button, and the list if it is open.
#[component]
pub(crate) fn SpeedMenu(SpeedMenuProps { speed: tempo, lang }: &SpeedMenuProps) -> Html {
    let shows = transport::speed_text(*lang, *tempo);
    let spoken = text(*lang, "speed-spoken", &[("speed", shows.as_str().into())]);
    let choice = |one: PlaybackSpeed| PickerItem {
        name: transport::speed_text(*lang, one),
        description: if one == PlaybackSpeed::Auto {
            word(*lang, "speed-auto-says")
        } else {
            String::new()
        },
        chosen: one == *tempo,
        msg: Message::Playback(PlaybackMessage::SetSpeed(one)),
    };
    let is_listed = |it: &PlaybackSpeed| {
        [PlaybackSpeed::Auto, *tempo].contains(it)
            || LISTED_SPEEDS.contains(&FIXED_SPEEDS[it.speed_index()])
    };
    let all: Vec<_> = PlaybackSpeed::all().filter(is_listed).map(choice).collect();
    let name = word(*lang, "speed");
    html! { <Picker class="speed" button_text={shows} aria_label={spoken} {name} items={all} /> }
}
