//! Re-indents YAML that libyaml accepts, so that Slotlab's stricter parser accepts it too.
//!
//! Inside brackets and quotes, YAML requires more indentation than the key has. Compose reads files with a descendant
//! of libyaml, which does not enforce this, and people put `]` in the column of the key. Such lines get extra spaces
//! here, which are subtracted again from source positions. A tab after a colon becomes a space.

/// The re-indented text, and the indentation that was added.
#[derive(Default)]
pub(super) struct Reindented {
    pub(super) text: String,
    /// The number of spaces added to each line, indexed from 0.
    margins: Vec<usize>,
    /// The indentation of each original line, indexed from 0.
    pub(super) indents: Vec<usize>,
}

impl Reindented {
    /// Maps a column of `line` (from 1) back to the original text.
    pub(super) fn column(&self, line: usize, column: usize) -> usize {
        let margin = line.checked_sub(1).and_then(|line| self.margins.get(line));
        column.saturating_sub(margin.copied().unwrap_or(0))
    }
}

/// Indents the lines that are too far to the left.
pub(super) fn reindent(text: &str) -> Reindented {
    let mut result =
        Reindented { text: String::with_capacity(text.len()), ..Reindented::default() };
    let mut open = OpenConstructs::default();
    for line in text.split_inclusive('\n') {
        let indent = line.len() - line.trim_start_matches(' ').len();
        let is_blank = line.trim().is_empty();
        let is_text = open.text.is_some_and(|text| is_blank || text < indent);
        let open_column = open.quote.map(|(_, column)| column).or(open.brackets.last().copied());
        let margin = match open_column {
            Some(column) if !is_blank && !is_text => (column + 1).saturating_sub(indent),
            _ => 0,
        };
        result.margins.push(margin);
        result.indents.push(indent);
        if is_text || is_blank {
            result.text += line;
            continue;
        }
        open.text = None;
        result.text.extend(std::iter::repeat_n(' ', margin));
        open.read(line, margin, &mut result.text);
    }
    result
}

/// The brackets, quote and block scalar that are still open at the end of a line.
#[derive(Default)]
struct OpenConstructs {
    /// Columns of brackets.
    brackets: Vec<usize>,
    /// A quote and its column.
    quote: Option<(char, usize)>,
    /// Inside a block scalar: the column to the right of which all lines belong to it.
    text: Option<usize>,
}

impl OpenConstructs {
    /// Copies a line to `out`, tracking the constructs that open and close in it.
    fn read(&mut self, line: &str, margin: usize, out: &mut String) {
        // Only where a value may begin do quotes and brackets mean anything.
        let mut at_value_start = true;
        let (mut previous, mut escaped, mut after_anchor) = (' ', false, false);
        let (mut key, mut dash) = (None, None);
        let mut letters = line.char_indices().enumerate().peekable();
        while let Some((at, (start, letter))) = letters.next() {
            let column = margin + at;
            if let Some((quote, _)) = self.quote {
                out.push(letter);
                if escaped {
                    escaped = false;
                } else if letter == '\\' && quote == '"' {
                    escaped = true;
                } else if letter == quote {
                    self.quote = None;
                    (at_value_start, previous) = (false, quote);
                }
                continue;
            }
            if letter == '#' && previous.is_whitespace() {
                out.push_str(&line[start..]);
                return;
            }
            if letter.is_whitespace() {
                at_value_start |= previous == ':';
                // An anchor or a tag is followed by its value.
                at_value_start |= std::mem::take(&mut after_anchor);
                let is_indentation = out.ends_with('\n') || previous == ' ' && key.is_none();
                out.push(if letter == '\t' && at_value_start && !is_indentation {
                    ' '
                } else {
                    letter
                });
                previous = letter;
                continue;
            }
            out.push(letter);
            let in_flow = !self.brackets.is_empty();
            let next = letters.peek().map_or('\n', |(_, (_, next))| *next);
            let is_item = at_value_start && letter == '-' && next.is_whitespace() && !in_flow;
            match letter {
                _ if is_item => dash = Some(column),
                '"' | '\'' if at_value_start => self.quote = Some((letter, column)),
                '[' | '{' if at_value_start => self.brackets.push(column),
                ']' | '}' if in_flow => _ = self.brackets.pop(),
                '&' | '!' if at_value_start => after_anchor = true,
                '|' | '>' if at_value_start && !in_flow && is_header(&line[start..]) => {
                    self.text = key.or(dash);
                }
                _ => {}
            }
            if !is_item && key.is_none() {
                key = Some(column);
            }
            let opens = matches!(letter, '[' | '{') && self.brackets.last() == Some(&column);
            at_value_start = is_item || opens || in_flow && letter == ',';
            previous = letter;
        }
    }
}

/// Whether `rest` is a block scalar header, such as `|`, `>-` or `|2+`.
fn is_header(rest: &str) -> bool {
    let rest = rest.split(" #").next().unwrap_or_default().trim_end();
    rest[1..].chars().all(|sign| matches!(sign, '+' | '-' | '0'..='9'))
}

#[cfg(test)]
mod tests {
    use super::reindent;

    fn check(text: &str, wanted: &str) {
        assert_eq!(reindent(text).text, wanted);
    }

    #[test]
    fn brackets_may_close_at_the_column_of_their_key() {
        check("a:\n  b: [\n    x,\n  ]\n  c: 1\n", "a:\n  b: [\n      x,\n      ]\n  c: 1\n");
        check("a: {\n}\nb: \"x\ny\"\n", "a: {\n    }\nb: \"x\n    y\"\n");
    }

    #[test]
    fn what_is_taken_as_it_is_stays_where_it_is() {
        let text = "a:\n  - b: |\n      if [ 1\n      it's\n    c: \"x\"\n  - >-\n    {\n  - d\n";
        check(text, text);
        check("a: it's [ {\nb:\t1 # [\n", "a: it's [ {\nb: 1 # [\n");
    }
}
