//! The stage's tooltip. It appears after a delay on hover, and at once on focus. Its text is always available elsewhere
//! too.

use crate::place::use_place;
use yew::prelude::*;

/// Properties of [`Tip`].
#[derive(Properties, PartialEq)]
pub(crate) struct TipProps {
    /// The tooltip's text.
    pub(crate) text: String,
    /// The midpoint of its top edge, in stage pixels.
    pub(crate) at: (f64, f64),
    /// Whether hovering opened it, and not the focus. It then appears after a delay.
    pub(crate) is_hovered: bool,
}

/// A tooltip.
#[component]
pub(crate) fn Tip(TipProps { text, at, is_hovered: pointed }: &TipProps) -> Html {
    let element = use_node_ref();
    use_place(&element, *at);
    html! {
        <div class={classes!("tip", pointed.then_some("late"))} role="tooltip" ref={element}>{ text }</div>
    }
}
