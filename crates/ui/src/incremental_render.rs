//! Splits a screen into its outermost components, so that they can be rendered one at a time. Rendering all at once
//! blocks a phone for a fifth of a second.

use std::rc::Rc;
use yew::Html;

/// Removes and returns all components after the first `keep_count`. The others keep their positions, and so their state.
pub(super) fn take_after(html: &mut Html, keep_count: &mut usize) -> Vec<Html> {
    match html {
        Html::VComp(_) if *keep_count == 0 => vec![std::mem::take(html)],
        Html::VComp(_) => {
            *keep_count -= 1;
            Vec::new()
        }
        Html::VTag(tag) => Rc::make_mut(tag)
            .children_mut()
            .map(|children| take_after(children, keep_count))
            .unwrap_or_default(),
        Html::VList(list) => {
            Rc::make_mut(list).iter_mut().flat_map(|child| take_after(child, keep_count)).collect()
        }
        _ => Vec::new(),
    }
}
