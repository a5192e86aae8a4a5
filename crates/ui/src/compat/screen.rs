//! The whole screen, for the released parts.

pub use crate::layout::ScreenRefs;

use crate::layout::{self, Replacements};
use crate::parts::{Parts, use_extra_parts};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::page::{Dialog, Panel};
use slotlab_protocol::view::outline::Outline;
use slotlab_ui_dialogs::help::Help;
use slotlab_ui_kit::internal;
use slotlab_ui_panels::inspector::InspectorView;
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
    let replacements = replacements(&parts, on_msg);
    html! { <layout::Screen {parts} {acts} pieces={*pieces} places={places.clone()} {on_msg} {replacements} /> }
}

fn replacements(parts: &internal::Parts, on_msg: &Callback<Msg>) -> Replacements {
    let Outline { lang, open, dialog, .. } = *parts.outline;
    Replacements {
        inspector: Some(html! {
            <InspectorView open={open.has(Panel::Node)} inspector={&parts.inspector} nodes={&parts.nodes} {lang} {on_msg} />
        }),
        dialog: (dialog == Some(Dialog::Help))
            .then(|| html! { <Help {lang} deeds={&parts.deeds} {on_msg} /> }),
    }
}
