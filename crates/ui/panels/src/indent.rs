//! Computes the edits that Enter and Tab make in the file editor, including YAML's automatic indentation.
//!
//! Each function takes the text and the selection and returns one edit, which `editor` applies. Offsets count UTF-16
//! code units, as the browser does.

/// A text edit: replaces the range `from..to` with `text`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TextEdit {
    /// The start of the replaced range.
    pub from: u32,
    /// The end of the replaced range.
    pub to: u32,
    /// The replacement text.
    pub text: String,
    /// The start and end of the selection after the edit.
    pub selected: (u32, u32),
}

/// One indentation level, in spaces.
const INDENT_WIDTH: usize = 2;
const SPACE: u16 = b' ' as u16;
const LINE_END: u16 = b'\n' as u16;

/// The edit for Enter: a new line with the same indentation. In YAML it is one level deeper after `key:`, and aligned
/// with the key after `- key: value`.
pub fn enter(text: &str, (from, to): (u32, u32), yaml: bool) -> TextEdit {
    let units: Vec<u16> = text.encode_utf16().collect();
    let at = (from as usize).min(units.len());
    let line = String::from_utf16_lossy(&units[line_start(&units, at)..at]);
    let code = line.trim_start_matches(' ');
    let extra_spaces = if yaml { extra_indent(code) } else { 0 };
    let text = format!("\n{}", " ".repeat(line.len() - code.len() + extra_spaces));
    let end = from + text.len() as u32;
    TextEdit { from, to, text, selected: (end, end) }
}

/// The number of extra spaces by which to indent the YAML line that follows `line`.
fn extra_indent(line: &str) -> usize {
    let code = line.split(" #").next().unwrap_or_default().trim_end();
    let block_indent = |code: &str| {
        let is_block_scalar = [": |", ": >", ": |-", ": >-"].iter().any(|end| code.ends_with(end));
        if code.ends_with(':') || is_block_scalar { INDENT_WIDTH } else { 0 }
    };
    match code.strip_prefix('-') {
        _ if code.starts_with('#') => 0,
        Some("") => INDENT_WIDTH,
        Some(item) if item.starts_with(' ') => {
            let item = item.trim_start();
            let is_plain = !item.starts_with(['"', '\'', '[', '{']);
            let is_map = is_plain && (item.ends_with(':') || item.contains(": "));
            if is_map { INDENT_WIDTH + block_indent(item) } else { 0 }
        }
        _ => block_indent(code),
    }
}

/// The edit for Tab: inserts spaces up to the next tab stop, or indents the selected lines. With `unindent` it
/// unindents them. Returns `None` if nothing would change.
pub fn tab(text: &str, (from, to): (u32, u32), unindent: bool) -> Option<TextEdit> {
    let units: Vec<u16> = text.encode_utf16().collect();
    let (first, last) = ((from as usize).min(units.len()), (to as usize).min(units.len()));
    let start = line_start(&units, first);
    if first == last && !unindent {
        let text = " ".repeat(INDENT_WIDTH - (first - start) % INDENT_WIDTH);
        let end = from + text.len() as u32;
        return Some(TextEdit { from, to, text, selected: (end, end) });
    }
    // A selection that ends at the very start of a line does not include that line.
    let last_included = if first < last && units[last - 1] == LINE_END { last - 1 } else { last };
    let end = units[last_included..]
        .iter()
        .position(|&unit| unit == LINE_END)
        .map_or(units.len(), |n| last_included + n);
    let lines: Vec<Vec<u16>> = units[start..end]
        .split(|&unit| unit == LINE_END)
        .map(|line| shift_line(line, unindent))
        .collect();
    let block = lines.join(&LINE_END);
    let first_line_len =
        units[start..end].split(|&unit| unit == LINE_END).next().map_or(0, <[u16]>::len);
    let by = |new: usize, old: usize| new as i64 - old as i64;
    let (first_shift, total_shift) =
        (by(lines[0].len(), first_line_len), by(block.len(), end - start));
    let shifted = |at: usize, by: i64| (at as i64 + by).max(start as i64) as u32;
    (block != units[start..end]).then(|| TextEdit {
        from: start as u32,
        to: end as u32,
        text: String::from_utf16_lossy(&block),
        selected: (shifted(first, first_shift), shifted(last, total_shift)),
    })
}

fn line_start(units: &[u16], at: usize) -> usize {
    units[..at].iter().rposition(|&unit| unit == LINE_END).map_or(0, |end| end + 1)
}

fn shift_line(line: &[u16], unindent: bool) -> Vec<u16> {
    let spaces = line.iter().take(INDENT_WIDTH).take_while(|&&unit| unit == SPACE).count();
    match (unindent, line) {
        (true, [tab, rest @ ..]) if *tab == u16::from(b'\t') => rest.to_vec(),
        (true, line) => line[spaces..].to_vec(),
        (false, []) => Vec::new(),
        (false, line) => [&[SPACE; INDENT_WIDTH], line].concat(),
    }
}
