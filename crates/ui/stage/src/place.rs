//! Hooks that position overlays on the stage. They set styles from script, because the Content Security Policy forbids
//! `style` attributes.

use slotlab_protocol::view::labels::Area;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Places the element over `area`, in pixels relative to its container. It uses a transform, which moves no other
/// element and does not count as a layout shift.
#[hook]
pub fn use_area(element: &NodeRef, area: Area) {
    let element = element.clone();
    use_effect_with(area, move |area| {
        if let Some(element) = element.cast::<HtmlElement>() {
            let at = format!("translate({:.0}px, {:.0}px)", area.x, area.y);
            for (name, value) in [("width", format!("{:.0}px", area.width)), ("transform", at)] {
                // Setting a length does not fail.
                let _ = element.style().set_property(name, &value);
            }
        }
    });
}

/// Moves the element to `at`, in pixels relative to its container.
#[hook]
pub fn use_place(element: &NodeRef, at: (f64, f64)) {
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
