//! Positions an element with `position: fixed` so that all of it is in the window.

use web_sys::HtmlElement;

/// The least distance from the window's edges, in pixels.
const MARGIN: f64 = 8.0;

/// Moves the upper left corner as close to `(x, y)` as the window allows.
pub fn place_popup(popup: &HtmlElement, (x, y): (f64, f64)) {
    let Some(root) = popup.owner_document().and_then(|it| it.document_element()) else { return };
    let axes = [
        ("left", x, root.client_width() - popup.offset_width()),
        ("top", y, root.client_height() - popup.offset_height()),
    ];
    for (name, wanted, free_space) in axes {
        let at = wanted.min(f64::from(free_space) - MARGIN).max(MARGIN);
        // Only a read-only style refuses a property.
        _ = popup.style().set_property(name, &format!("{at:.0}px"));
    }
}
