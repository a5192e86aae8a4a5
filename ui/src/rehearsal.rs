//! While the engine is on its way the page draws, unseen, an answer that was recorded when it was built.
//!
//! A browser compiles each function when it is first called, which takes a phone a second for the first screen. That
//! second is better spent before the engine has come than after.

use crate::parts::Parts;
use crate::screen::{Screen, ScreenProps};
use crate::shared::Shared;
use crate::wire;
use slotlab::say::Lang;
use slotlab::seam::{Up, unpack};
use slotlab::view::outline::Outline;

/// None if nothing was recorded.
pub(super) fn play() -> Option<()> {
    let recorded = Some(wire::text("rehearsal")).filter(|text| !text.is_empty())?;
    let bytes: Vec<u8> = recorded.chars().map(|letter| letter as u8).collect();
    let mut parts = Parts::new(&unpack::<Up>(&bytes).changes)?;
    let document = web_sys::window()?.document()?;
    // No other language than the reader's is here yet.
    let lang = Lang::of_tag(&document.document_element()?.get_attribute("lang")?);
    parts.outline = Shared::new(Outline { lang, ..(*parts.outline).clone() });
    let (unseen, props) =
        (document.create_element("div").ok()?, yew::props!(ScreenProps { parts }));
    yew::Renderer::<Screen>::with_root_and_props(unseen, props).render().destroy();
    Some(())
}
