//! Positions a popup card next to the word that it explains, covering as little else as possible.
//!
//! The card never leaves the window, and never covers its word if there is any room beside it. Coordinates are pixels
//! of the window.

/// A rectangle.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
#[expect(missing_docs, reason = "named for what they are")]
pub struct ScreenRect {
    pub left: f64,
    pub top: f64,
    pub width: f64,
    pub height: f64,
}

/// The gap between the card and its word, and between the card and the window's edge.
const GAP: f64 = 8.0;

impl ScreenRect {
    /// How much of `other` it covers, in square pixels.
    fn overlap_area(&self, other: &ScreenRect) -> f64 {
        let overlap = |a: f64, a_size: f64, b: f64, b_size: f64| {
            ((a + a_size).min(b + b_size) - a.max(b)).max(0.0)
        };
        overlap(self.left, self.width, other.left, other.width)
            * overlap(self.top, self.height, other.top, other.height)
    }
}

/// The position for a card of this size. Below the word is preferred, then above or beside it, whichever covers the
/// least of the rectangles in `keep_visible`.
pub fn popup_position(
    word: ScreenRect,
    card: (f64, f64),
    window: (f64, f64),
    keep_visible: &[ScreenRect],
) -> ScreenRect {
    let (width, height) = card;
    let (below, above) = (word.top + word.height + GAP, word.top - height - GAP);
    let (right, left) = (word.left + word.width + GAP, word.left - width - GAP);
    let (right_aligned, bottom_aligned) =
        (word.left + word.width - width, word.top + word.height - height);
    let candidates = [
        (word.left, below),
        (right_aligned, below),
        (word.left, above),
        (right_aligned, above),
        (right, word.top),
        (left, word.top),
        (right, bottom_aligned),
        (left, bottom_aligned),
    ];
    let clamp_to_window =
        |at: f64, size: f64, window_size: f64| at.min(window_size - size - GAP).max(GAP);
    let cost = |area: &ScreenRect| {
        let covered: f64 = keep_visible.iter().map(|rect| area.overlap_area(rect)).sum();
        // Covering the word itself costs more than anything else.
        area.overlap_area(&word) * 1e6 + covered
    };
    candidates
        .into_iter()
        .map(|(left, top)| ScreenRect {
            left: clamp_to_window(left, width, window.0),
            top: clamp_to_window(top, height, window.1),
            width,
            height,
        })
        .min_by(|a, b| cost(a).total_cmp(&cost(b)))
        .unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    const CLASSROOM: (f64, f64) = (1440.0, 900.0);

    fn word(left: f64, top: f64) -> ScreenRect {
        ScreenRect { left, top, width: 60.0, height: 20.0 }
    }

    #[test]
    fn a_card_lies_below_its_word() {
        let card = popup_position(word(100.0, 100.0), (300.0, 140.0), CLASSROOM, &[]);
        assert_eq!((card.left, card.top), (100.0, 128.0));
    }

    #[test]
    fn a_card_does_not_cover_a_node() {
        let node = ScreenRect { left: 200.0, top: 150.0, width: 64.0, height: 64.0 };
        let card = popup_position(word(100.0, 300.0), (300.0, 140.0), CLASSROOM, &[node]);
        assert_eq!(card.overlap_area(&node), 0.0);
        let card = popup_position(word(190.0, 100.0), (300.0, 140.0), CLASSROOM, &[node]);
        assert_eq!(card.overlap_area(&node), 0.0, "{card:?}");
    }

    #[test]
    fn a_card_never_leaves_a_window_nor_covers_its_word() {
        for window in [(480.0, 360.0), (390.0, 844.0), (360.0, 400.0), CLASSROOM] {
            for x in 0..8 {
                for y in 0..8 {
                    let at = (f64::from(x) / 8.0, f64::from(y) / 8.0);
                    let word = word(at.0 * (window.0 - 60.0), at.1 * (window.1 - 20.0));
                    let card = popup_position(word, (300.0, 140.0), window, &[]);
                    assert!(GAP <= card.left && card.left + card.width <= window.0 - GAP);
                    assert!(GAP <= card.top && card.top + card.height <= window.1 - GAP);
                    assert_eq!(card.overlap_area(&word), 0.0, "{window:?} {word:?} {card:?}");
                }
            }
        }
    }
}
