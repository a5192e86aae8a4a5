//! Parses the ANSI colour sequences (`ESC [ ... m`) in terminal output into spans of one colour.
//!
//! redis-cli colours the lines of `--cluster` by their log level, and resets the colour at the start of the next line.
//! Other escape sequences, such as those that move the cursor or clear, are dropped. The colours themselves are in
//! `www/css`.

use slotlab_ui_protocol::view::console::{StyledSpan, TextStyle};

/// Appends text to a line, extending the last span if it has the same colour.
pub(super) fn push(spans: &mut Vec<StyledSpan>, text: &str, style: TextStyle) {
    match spans.last_mut() {
        _ if text.is_empty() => {}
        Some(last) if last.style == style => last.text.push_str(text),
        _ => spans.push(StyledSpan { text: text.to_owned(), style }),
    }
}

/// The parser's state: the colour that is currently set.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct AnsiParser(TextStyle);

impl AnsiParser {
    /// Splits output into spans of one colour, and drops carriage returns.
    pub(super) fn read(&mut self, text: &str) -> Vec<StyledSpan> {
        let mut spans = Vec::new();
        let mut pieces = text.split('\u{1b}');
        push(&mut spans, &printable(pieces.next().unwrap_or_default()), self.0);
        for piece in pieces {
            let end = piece.find(|c: char| c.is_ascii_alphabetic());
            let (sequence, rest) = piece.split_at(end.map_or(piece.len(), |end| end + 1));
            if let Some(codes) =
                sequence.strip_prefix('[').and_then(|sequence| sequence.strip_suffix('m'))
            {
                codes.split(';').for_each(|code| self.apply_code(code));
            }
            push(&mut spans, &printable(rest), self.0);
        }
        spans
    }

    fn apply_code(&mut self, code: &str) {
        self.0 = match (code, self.0) {
            ("" | "0", _) => TextStyle::Plain,
            ("31", _) => TextStyle::Red,
            ("32", _) => TextStyle::Green,
            ("33", _) => TextStyle::Yellow,
            ("1", TextStyle::Plain) => TextStyle::Bold,
            (_, style) => style,
        };
    }
}

/// Strips the colour sequences from terminal output.
pub(crate) fn strip_ansi(text: &str) -> String {
    AnsiParser::default().read(text).into_iter().map(|span| span.text).collect()
}

fn printable(text: &str) -> String {
    text.replace('\r', "")
}

#[cfg(test)]
mod tests {
    use super::{AnsiParser, strip_ansi};
    use slotlab_ui_protocol::view::console::TextStyle;

    #[test]
    fn a_colour_lasts_across_outputs_until_it_is_reset() {
        let mut parser = AnsiParser::default();
        let mut read = |text: &str| -> Vec<(String, TextStyle)> {
            parser.read(text).into_iter().map(|span| (span.text, span.style)).collect()
        };
        assert_eq!(
            read("a\u{1b}[33;1mb"),
            [("a".into(), TextStyle::Plain), ("b".into(), TextStyle::Yellow)]
        );
        assert_eq!(
            read("c\n\u{1b}[0md"),
            [("c\n".into(), TextStyle::Yellow), ("d".into(), TextStyle::Plain)]
        );
        assert_eq!(read("\u{1b}[29;1m>>>"), [(">>>".into(), TextStyle::Bold)]);
    }

    #[test]
    fn other_and_incomplete_escape_sequences_print_nothing() {
        assert_eq!(strip_ansi("a\u{1b}[2Jb\u{1b}[999mc\r\n"), "abc\n");
        assert_eq!(strip_ansi("a\u{1b}["), "a");
    }
}
