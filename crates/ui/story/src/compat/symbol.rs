//! The icon of a failure's phase, as a component.

use crate::phase_icon::symbol;
use slotlab_protocol::view::part::StoryPart;
use yew::prelude::*;

/// Properties of [`Symbol`].
#[derive(Properties, PartialEq)]
pub struct SymbolProps {
    /// The phase whose icon is drawn.
    pub part: StoryPart,
}

/// A decorative icon, for use beside a text that names the phase.
#[component]
pub fn Symbol(SymbolProps { part }: &SymbolProps) -> Html {
    html! { <svg class="gl" viewBox="-9 -9 18 18" aria-hidden="true">{ symbol(*part) }</svg> }
}
