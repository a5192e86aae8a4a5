//! Keyboard navigation for a row of tabs: the arrow keys, Home and End.

use web_sys::KeyboardEvent;

/// The tab to which a key leads from the one at `index`. Such a key has no other effect.
pub fn next_tab<T: Copy>(event: &KeyboardEvent, tabs: &[T], index: usize) -> Option<T> {
    let count = tabs.len();
    let next = match event.key().as_str() {
        _ if event.alt_key() || event.meta_key() => return None,
        "ArrowLeft" => (index + count - 1) % count,
        "ArrowRight" => (index + 1) % count,
        "Home" => 0,
        "End" => count - 1,
        _ => return None,
    };
    event.prevent_default();
    event.stop_propagation();
    Some(tabs[next])
}
