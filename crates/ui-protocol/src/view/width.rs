//! Estimates an upper bound for the width of a text, in pixels.
//!
//! The browser knows the exact width only after drawing, but labels are positioned before that. So the estimate is
//! slightly too wide for every font in the style sheet's list, which `tests/browser/stage.mjs` checks.

use serde::{Deserialize, Serialize};

/// A text style on the stage, matching a class of the style sheet.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Typeface {
    /// 12 px.
    Small,
    /// 12 px, semibold.
    SmallBold,
    /// 13 px, semibold.
    Bold,
    /// 16 px, semibold.
    Title,
    /// 12 px, monospace.
    Mono,
    /// 13 px, monospace, semibold.
    MonoBold,
    /// 12 px, monospace, semibold.
    MonoSmall,
}

impl Typeface {
    /// The line height, in pixels.
    pub const fn height(self) -> f64 {
        match self {
            Typeface::Mono | Typeface::MonoSmall | Typeface::SmallBold => 15.0,
            Typeface::Small => 16.0,
            Typeface::Bold | Typeface::MonoBold => 17.0,
            Typeface::Title => 22.0,
        }
    }
    /// The distance from the top of the line to the baseline, in pixels.
    pub const fn ascent(self) -> f64 {
        self.height() * 0.78
    }
    /// Its class in the style sheet.
    pub const fn class(self) -> &'static str {
        match self {
            Typeface::Small => "t12",
            Typeface::SmallBold => "t12 b",
            Typeface::Bold => "t13 b",
            Typeface::Title => "t16 b",
            Typeface::Mono => "t12 mono",
            Typeface::MonoBold => "t13 mono b",
            Typeface::MonoSmall => "t12 mono b",
        }
    }
    const fn size(self) -> f64 {
        match self {
            Typeface::Small | Typeface::SmallBold | Typeface::Mono | Typeface::MonoSmall => 12.0,
            Typeface::Bold | Typeface::MonoBold => 13.0,
            Typeface::Title => 16.0,
        }
    }
}

/// How wide `text` is at most.
pub fn width(text: &str, face: Typeface) -> f64 {
    let em = |letter: char| match face {
        Typeface::Mono | Typeface::MonoBold | Typeface::MonoSmall => {
            if letter.is_ascii() {
                0.62
            } else {
                char_width(letter)
            }
        }
        Typeface::Small => char_width(letter),
        Typeface::SmallBold | Typeface::Bold | Typeface::Title => char_width(letter) * 1.07,
    };
    text.chars().map(em).sum::<f64>() * face.size()
}

/// A letter's width in em: the widest among the fonts of the list.
const fn char_width(letter: char) -> f64 {
    match letter {
        'i' | 'j' | 'l' | '.' | ',' | ':' | ';' | '\'' | '|' | '!' | '·' | ' ' => 0.32,
        'f' | 't' | 'r' | 'I' | '(' | ')' | '[' | ']' | '/' | '-' | '"' | '“' | '”' | '’' => {
            0.42
        }
        'm' | 'M' | 'w' | 'W' | '%' | '@' => 0.95,
        'A'..='Z' => 0.72,
        '0'..='9' => 0.62,
        'a'..='z' => 0.6,
        '–' | '+' | '=' | '<' | '>' | '×' | '_' | '#' | '$' | '?' | '*' | '&' => 0.64,
        _ => 1.0,
    }
}
