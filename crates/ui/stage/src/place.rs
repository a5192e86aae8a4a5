//! Puts what floats over the stage where the view says. The policy forbids `style` attributes; a script
//! may set a style.

use slotlab_protocol::view::labels::Area;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Lays the element over `area`, in pixels of what it lies in. What is transformed pushes nothing, and no browser
/// takes it for a page that moves.
#[hook]
pub fn use_area(element: &NodeRef, area: Area) {
    let element = element.clone();
    use_effect_with(area, move |area| {
        if let Some(element) = element.cast::<HtmlElement>() {
            let at = format!("translate({:.0}px, {:.0}px)", area.x, area.y);
            for (name, value) in [("width", format!("{:.0}px", area.width)), ("transform", at)] {
                // A style sheet takes any length.
                let _ = element.style().set_property(name, &value);
            }
        }
    });
}

/// Moves the element to `at`, in pixels of what it lies in.
#[hook]
pub fn use_place(element: &NodeRef, at: (f64, f64)) {
    let element = element.clone();
    use_effect_with(at, move |&(x, y)| {
        if let Some(element) = element.cast::<HtmlElement>() {
            for (name, value) in [("left", x), ("top", y), ("--y", y)] {
                // A style sheet takes any length.
                let _ = element.style().set_property(name, &format!("{value:.0}px"));
            }
        }
    });
}
