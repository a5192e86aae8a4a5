//! What Enter and Tab write into a file: the indentation that YAML lives by.
//!
//! Text and selection in, one change out. Places count UTF-16 units, as the browser does. Absent: the text
//! field (`editor`).

/// One change of a text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stroke {
    /// From here
    pub from: u32,
    /// to here there will be
    pub to: u32,
    /// this,
    pub text: String,
    /// and this is selected then.
    pub selected: (u32, u32),
}

/// A step, in spaces.
const STEP: usize = 2;
const SPACE: u16 = b' ' as u16;
const LINE_END: u16 = b'\n' as u16;

/// A new line keeps the indentation. In YAML it is one step deeper after `key:`, and stands below the key after
/// `- key: value`.
pub fn enter(text: &str, (from, to): (u32, u32), yaml: bool) -> Stroke {
    let units: Vec<u16> = text.encode_utf16().collect();
    let at = (from as usize).min(units.len());
    let line = String::from_utf16_lossy(&units[start_of(&units, at)..at]);
    let code = line.trim_start_matches(' ');
    let deeper = if yaml { deeper(code) } else { 0 };
    let text = format!("\n{}", " ".repeat(line.len() - code.len() + deeper));
    let end = from + text.len() as u32;
    Stroke { from, to, text, selected: (end, end) }
}

/// By how many spaces the line after this one is deeper.
fn deeper(line: &str) -> usize {
    let code = line.split(" #").next().unwrap_or_default().trim_end();
    let opens = |code: &str| {
        let folded = [": |", ": >", ": |-", ": >-"].iter().any(|end| code.ends_with(end));
        if code.ends_with(':') || folded { STEP } else { 0 }
    };
    match code.strip_prefix('-') {
        _ if code.starts_with('#') => 0,
        Some("") => STEP,
        Some(item) if item.starts_with(' ') => {
            let item = item.trim_start();
            let plain = !item.starts_with(['"', '\'', '[', '{']);
            let is_map = plain && (item.ends_with(':') || item.contains(": "));
            if is_map { STEP + opens(item) } else { 0 }
        }
        _ => opens(code),
    }
}

/// Tab moves to the next step, or the selected lines one step to the right; `back`, one to the left. None if
/// nothing can move.
pub fn tab(text: &str, (from, to): (u32, u32), back: bool) -> Option<Stroke> {
    let units: Vec<u16> = text.encode_utf16().collect();
    let (first, last) = ((from as usize).min(units.len()), (to as usize).min(units.len()));
    let start = start_of(&units, first);
    if first == last && !back {
        let text = " ".repeat(STEP - (first - start) % STEP);
        let end = from + text.len() as u32;
        return Some(Stroke { from, to, text, selected: (end, end) });
    }
    // A selection that ends before the first letter of a line does not mean that line.
    let inside = if first < last && units[last - 1] == LINE_END { last - 1 } else { last };
    let end = units[inside..]
        .iter()
        .position(|&unit| unit == LINE_END)
        .map_or(units.len(), |n| inside + n);
    let lines: Vec<Vec<u16>> =
        units[start..end].split(|&unit| unit == LINE_END).map(|line| moved(line, back)).collect();
    let block = lines.join(&LINE_END);
    let before = units[start..end].split(|&unit| unit == LINE_END).next().map_or(0, <[u16]>::len);
    let by = |new: usize, old: usize| new as i64 - old as i64;
    let (first_by, all_by) = (by(lines[0].len(), before), by(block.len(), end - start));
    let place = |at: usize, by: i64| (at as i64 + by).max(start as i64) as u32;
    (block != units[start..end]).then(|| Stroke {
        from: start as u32,
        to: end as u32,
        text: String::from_utf16_lossy(&block),
        selected: (place(first, first_by), place(last, all_by)),
    })
}

fn start_of(units: &[u16], at: usize) -> usize {
    units[..at].iter().rposition(|&unit| unit == LINE_END).map_or(0, |end| end + 1)
}

fn moved(line: &[u16], back: bool) -> Vec<u16> {
    let spaces = line.iter().take(STEP).take_while(|&&unit| unit == SPACE).count();
    match (back, line) {
        (true, [tab, rest @ ..]) if *tab == u16::from(b'\t') => rest.to_vec(),
        (true, line) => line[spaces..].to_vec(),
        (false, []) => Vec::new(),
        (false, line) => [&[SPACE; STEP], line].concat(),
    }
}
