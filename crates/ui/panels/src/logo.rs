//! The logo.

use yew::prelude::*;

/// Three arcs of a ring around a node.
#[component]
pub fn Logo() -> Html {
    html! {
        <svg class="logo" viewBox="0 0 28 28" aria-hidden="true" fill="none" stroke="currentColor"
            stroke-width="4.5">
            <path d="M15.2 4.07A10 10 0 0 1 23.4 17.4" />
            <path d="M22 19.99A10 10 0 0 1 6 19.99" opacity=".62" />
            <path d="M4.6 17.4A10 10 0 0 1 12.8 4.07" opacity=".34" />
            <circle cx="14" cy="14" r="3" fill="currentColor" stroke="none" />
        </svg>
    }
}
