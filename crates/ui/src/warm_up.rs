//! Warms up the page's code while the engine loads, by rendering off screen an update that was recorded at build time.
//!
//! A browser compiles each function on its first call, which for the first screen takes a phone a second. Doing it here
//! spends that second before the engine arrives, and one component at a time, so that touches are still handled.

use crate::incremental_render::take_after;
use crate::layout::{self, ScreenProps};
use gloo_timers::callback::Timeout;
use slotlab_common::i18n::Lang;
use slotlab_ui_kit::connection;
use slotlab_ui_kit::non_empty::non_empty;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::view_parts::Parts;
use slotlab_ui_protocol::WireFormat;
use slotlab_ui_protocol::update::Update;
use slotlab_ui_protocol::view::outline::Outline;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// Renders each component of the recorded update once, if there is one.
pub(super) fn render_recorded_update() {
    let recorded = connection::text("rehearsal");
    if recorded.is_empty() {
        return;
    }
    let bytes: Vec<u8> = recorded.chars().map(|letter| letter as u8).collect();
    let Some(mut parts) = Parts::new(&Update::from_bytes(&bytes).changes) else { return };
    let Some(document) = web_sys::window().and_then(|it| it.document()) else { return };
    // Use the user's language: no other is loaded yet.
    let Some(tag) = document.document_element().and_then(|it| it.get_attribute("lang")) else {
        return;
    };
    let lang = Lang::of_tag(&tag);
    parts.outline = Shared::new(Outline { lang, ..(*parts.outline).clone() });
    let props = yew::props!(ScreenProps { parts });
    for component in take_after(&mut layout::layout(&props, &Callback::noop()), &mut 0) {
        let Ok(detached_root) = document.create_element("div") else {
            return;
        };
        let document = document.clone();
        let piece_props = ChildrenProps { children: layout::with_glossary(&props, component) };
        let draw = move || {
            // Skip this if the real page is already rendered, as on a fast connection.
            if let Ok(None) = document.query_selector("#app > *") {
                yew::Renderer::<Piece>::with_root_and_props(detached_root, piece_props)
                    .render()
                    .destroy();
            }
        };
        Timeout::new(0, draw).forget();
    }
}

#[component]
fn Piece(ChildrenProps { children }: &ChildrenProps) -> Html {
    non_empty(children.clone())
}
