//! Combines frames into one SVG that is animated by CSS alone, for places where scripts cannot run. Each element is
//! written once, and a keyframes rule sets when it is visible.

use super::markup::MarkupNode;
use std::collections::BTreeSet;
use std::fmt::Write;

/// One frame of the animation.
#[derive(Clone, Debug)]
pub(super) struct Frame {
    /// The elements, from bottom to top.
    pub(super) items: Vec<MarkupNode>,
    /// The frame's duration in milliseconds.
    pub(super) duration_ms: u64,
}

/// An element, and the indices of the frames in which it is visible.
struct AnimatedElement {
    item: MarkupNode,
    frames: BTreeSet<usize>,
}

/// Returns the markup of all elements and the CSS rules that animate them. With reduced motion, the last frame is
/// shown.
pub(super) fn animate(frames: &[Frame]) -> (String, String) {
    let (mut markup, mut rules) = (String::new(), String::new());
    let mut patterns: Vec<BTreeSet<usize>> = Vec::new();
    for AnimatedElement { item, frames: visible_in } in merged(frames) {
        if visible_in.len() == frames.len() {
            item.write(&mut markup);
            continue;
        }
        let pattern = patterns.iter().position(|known| *known == visible_in).unwrap_or_else(|| {
            rules += &rule(patterns.len(), &visible_in, frames);
            patterns.push(visible_in);
            patterns.len() - 1
        });
        // Writing to a string cannot fail.
        let _ = write!(markup, "<g class=\"f{pattern}\">");
        item.write(&mut markup);
        markup += "</g>";
    }
    if !patterns.is_empty() {
        rules += "@media (prefers-reduced-motion:reduce){*{animation:none!important}}\n";
    }
    (markup, rules)
}

/// Merges the frames into one list, in which an element shared by several frames appears once.
fn merged(frames: &[Frame]) -> Vec<AnimatedElement> {
    let mut elements: Vec<AnimatedElement> = Vec::new();
    for (nth, frame) in frames.iter().enumerate() {
        let mut from = 0;
        for item in &frame.items {
            let match_offset = elements[from..].iter().position(|element| element.item == *item);
            let at = match_offset.map_or(from, |offset| from + offset);
            if match_offset.is_none() {
                elements
                    .insert(at, AnimatedElement { item: item.clone(), frames: BTreeSet::new() });
            }
            elements[at].frames.insert(nth);
            from = at + 1;
        }
    }
    elements
}

/// The CSS class `f{pattern}` and its keyframes, which show an element only in the given frames.
fn rule(pattern: usize, visible_in: &BTreeSet<usize>, frames: &[Frame]) -> String {
    let total_ms: u64 = frames.iter().map(|frame| frame.duration_ms).sum();
    let (mut steps, mut start_ms, mut was_shown) = (String::new(), 0, None);
    for (nth, frame) in frames.iter().enumerate() {
        let shown = visible_in.contains(&nth);
        if was_shown.replace(shown) != Some(shown) {
            let percent = 100.0 * start_ms as f64 / total_ms.max(1) as f64;
            let _ = write!(steps, "{percent:.2}%{{visibility:{}}}", visibility_value(shown));
        }
        start_ms += frame.duration_ms;
    }
    let last = visibility_value(visible_in.contains(&(frames.len() - 1)));
    format!(
        ".f{pattern}{{visibility:{last};animation:f{pattern} {total_ms}ms step-end infinite}}\
         @keyframes f{pattern}{{{steps}}}\n"
    )
}

const fn visibility_value(shown: bool) -> &'static str {
    if shown { "visible" } else { "hidden" }
}

#[cfg(test)]
mod tests {
    use super::super::markup::read;
    use super::*;

    #[test]
    fn shared_elements_are_written_once_and_the_others_are_animated() {
        let frame = |markup: &str| Frame { items: read(markup), duration_ms: 500 };
        let frames = [frame("<a/><b/><c/>"), frame("<a/><d/><c/>")];
        let (drawn, rules) = animate(&frames);
        assert_eq!(drawn, r#"<a/><g class="f0"><d/></g><g class="f1"><b/></g><c/>"#);
        assert!(
            rules.contains("@keyframes f0{0.00%{visibility:hidden}50.00%{visibility:visible}}"),
            "{rules}"
        );
        assert!(
            rules.contains(".f1{visibility:hidden;animation:f1 1000ms step-end infinite}"),
            "{rules}"
        );
    }
}
