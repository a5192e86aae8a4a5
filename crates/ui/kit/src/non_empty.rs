//! Every component must render at least one DOM node.
//!
//! Yew 0.23 locates an empty component by its next sibling, and updates that reference only after the parent's render.
//! It panics if that render removes the sibling and inserts a node before the component.

use yew::Html;

/// The content, or an empty text node if it has no node.
pub fn non_empty(html: Html) -> Html {
    if is_empty(&html) { Html::from("") } else { html }
}

fn is_empty(html: &Html) -> bool {
    matches!(html, Html::VList(list) if list.iter().all(is_empty))
}
