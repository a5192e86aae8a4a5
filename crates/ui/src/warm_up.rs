//! While the engine is on its way the page draws, unseen, an answer that was recorded when it was built.
//!
//! A browser compiles each function when it is first called, which takes a phone a second for the first screen. That
//! second is better spent before the engine has come than after, and in pieces, between which a touch is answered.

use crate::connection;
use crate::incremental_render::take_after;
use crate::layout::{self, ScreenProps};
use crate::shared::Shared;
use gloo_timers::callback::Timeout;
use slotlab_protocol::WireFormat;
use slotlab_protocol::internal::Update;
use slotlab_protocol::say::Lang;
use slotlab_protocol::view::outline::Outline;
use slotlab_ui_kit::internal::{Parts, non_empty};
use yew::html::ChildrenProps;
use yew::prelude::*;

/// Renders each component of the recorded update once. Returns `None` if nothing was recorded.
pub(super) fn render_recorded_update() -> Option<()> {
    let recorded = Some(connection::text("rehearsal")).filter(|text| !text.is_empty())?;
    let bytes: Vec<u8> = recorded.chars().map(|letter| letter as u8).collect();
    let mut parts = Parts::new(&Update::from_bytes(&bytes).changes)?;
    let document = web_sys::window()?.document()?;
    // No other language than the reader's is here yet.
    let lang = Lang::of_tag(&document.document_element()?.get_attribute("lang")?);
    parts.outline = Shared::new(Outline { lang, ..(*parts.outline).clone() });
    let props = yew::props!(ScreenProps { parts });
    for component in take_after(&mut layout::layout(&props), &mut 0) {
        let (unseen, document) = (document.create_element("div").ok()?, document.clone());
        let piece = ChildrenProps { children: layout::with_glossary(&props, component) };
        let draw = move || {
            // On a fast line the engine is there first.
            if let Ok(None) = document.query_selector("#app > *") {
                yew::Renderer::<Piece>::with_root_and_props(unseen, piece).render().destroy();
            }
        };
        Timeout::new(0, draw).forget();
    }
    Some(())
}

#[component]
fn Piece(ChildrenProps { children }: &ChildrenProps) -> Html {
    non_empty(children.clone())
}
