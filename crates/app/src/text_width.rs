//! Truncates text to fit a width in pixels.

use slotlab_ui_protocol::view::width::{Typeface, width};

/// `text`, or its beginning and an ellipsis, so that it is no wider than `max_width`.
pub fn fit(text: &str, typeface: Typeface, max_width: f64) -> String {
    if width(text, typeface) <= max_width {
        return text.to_owned();
    }
    let mut short = text.to_owned();
    while short.pop().is_some() {
        let cut = format!("{}…", short.trim_end());
        if width(&cut, typeface) <= max_width {
            return cut;
        }
    }
    String::new()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_cut_where_its_room_ends() {
        assert_eq!(fit("score", Typeface::Mono, 100.0), "score");
        let cut = fit("a-very-long-name-of-a-key", Typeface::Mono, 60.0);
        assert!(cut.ends_with('…') && width(&cut, Typeface::Mono) <= 60.0, "{cut}");
    }
}
