//! Hooks that position overlays on the stage. They set styles from script, because the Content Security Policy forbids
//! `style` attributes.

use web_sys::HtmlElement;
use yew::prelude::*;

/// Moves the element to `at`, in pixels relative to its container.
#[hook]
pub(crate) fn use_place(element: &NodeRef, at: (f64, f64)) {
    let element = element.clone();
    use_effect_with(at, move |&(x, y)| {
        if let Some(element) = element.cast::<HtmlElement>() {
            for (name, value) in [("left", x), ("top", y), ("--y", y)] {
                // Setting a length does not fail.
                let _ = element.style().set_property(name, &format!("{value:.0}px"));
            }
        }
    });
}
