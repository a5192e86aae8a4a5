//! `sort` and `uniq`. Text is ordered by its bytes, as in the C locale.

use super::args::Args;
use super::format::number_prefix;
use super::tool::{Tool, ToolResult, WORK_PER_BYTE, lines, require, supported};
use slotlab_common::primitives::order::Arrange;
use std::cmp::Ordering;

const OPTIONS: &str = "k|key= t|field-separator= o|output= u|unique s|stable r|reverse \
    b|ignore-leading-blanks f|ignore-case n|numeric-sort g|general-numeric-sort \
    h|human-numeric-sort V|version-sort";
/// The options that can also follow a key's position.
const MODIFIERS: &str = "bfrnghV";
const BLANKS: [char; 2] = [' ', '\t'];

/// One end of a key: `2.3b`.
#[derive(Clone, Copy)]
struct Position {
    field: usize,
    /// From 1; at a key's end, 0 is the end of the field.
    offset: usize,
    skips_blanks: bool,
}

struct Key {
    start: Position,
    end: Option<Position>,
    modifiers: String,
}

pub(super) fn sort(tool: &mut Tool, words: &[String]) -> ToolResult {
    let args = Args::parse(words, OPTIONS)?;
    let names = args.options.iter().map(|(name, _)| *name);
    let global: String = names.filter(|name| MODIFIERS.contains(name)).collect();
    let mut keys = Vec::new();
    for (_, text) in args.options.iter().filter(|(name, _)| *name == "k") {
        keys.push(supported(Key::parse(text, &global))?);
    }
    if keys.is_empty() {
        keys.push(supported(Key::parse("1", &global))?);
    }
    let separator = args.value("t");
    require(separator.is_none_or(|separator| separator.len() == 1))?;
    let text = tool.read_all(args.files())?;
    if tool.status != 0 {
        return Ok(());
    }
    let mut rows: Vec<(Vec<Vec<i32>>, &str)> = Vec::new();
    for line in lines(&text) {
        tool.charge(keys.len().saturating_mul((line.len() + 32) * WORK_PER_BYTE))?;
        let ranks = keys.iter().map(|key| key.rank(key.extract(line, separator)?));
        rows.push((supported(ranks.collect())?, line));
    }
    let directed = |order: Ordering, reverses| if reverses { order.reverse() } else { order };
    let (is_stable, reverses) = (args.has("s") || args.has("u"), args.has("r"));
    rows.arrange(|(a, line_a), (b, line_b)| match (0..keys.len()).find(|&at| a[at] != b[at]) {
        Some(at) => directed(a[at].cmp(&b[at]), keys[at].modifiers.contains('r')),
        None if is_stable => Ordering::Equal,
        None => directed(line_a.cmp(line_b), reverses),
    });
    if args.has("u") {
        rows.dedup_by(|a, b| a.0 == b.0);
    }
    let out: String = rows.iter().flat_map(|(_, line)| [line, "\n"]).collect();
    tool.write(args.value("o").unwrap_or("/dev/stdout"), &out, false)
}

impl Key {
    /// `2`, `2,2nr` or `1.3,1.5`. A key without modifiers takes the global ones.
    fn parse(text: &str, global: &str) -> Option<Key> {
        let key_modifiers: String = text.chars().filter(|c| MODIFIERS.contains(*c)).collect();
        let position = |text: &str, default_offset| {
            let numbers = text.trim_end_matches(|c| MODIFIERS.contains(c));
            let (field, offset) = numbers.split_once('.').unwrap_or((numbers, default_offset));
            Some(Position {
                field: field.parse::<usize>().ok()?.checked_sub(1)?,
                offset: offset.parse().ok()?,
                skips_blanks: if key_modifiers.is_empty() { global } else { text }.contains('b'),
            })
        };
        let (start, end) = match text.split_once(',') {
            Some((start, end)) => (position(start, "1")?, Some(position(end, "0")?)),
            None => (position(text, "1")?, None),
        };
        let modifiers = if key_modifiers.is_empty() { global.to_owned() } else { key_modifiers };
        let orders = "nghV".chars().filter(|order| modifiers.contains(*order)).count();
        (0 < start.offset && orders <= 1).then_some(Key { start, end, modifiers })
    }

    /// The key's part of a line. Without a separator, a field begins with the blanks before it.
    fn extract<'a>(&self, line: &'a str, separator: Option<&str>) -> Option<&'a str> {
        let after_blanks = |at: usize| line.len() - line[at..].trim_start_matches(BLANKS).len();
        let field_end = |at: usize| {
            let from = if separator.is_some() { at } else { after_blanks(at) };
            let ends = |c| separator.map_or(BLANKS.contains(&c), |it| it.starts_with(c));
            line[from..].find(ends).map_or(line.len(), |len| from + len)
        };
        let field_start = |position: Position| {
            let next = |at, _| (field_end(at) + usize::from(separator.is_some())).min(line.len());
            let at = (0..position.field.min(line.len())).fold(0, next);
            if position.skips_blanks { after_blanks(at) } else { at }
        };
        let start = field_start(self.start).saturating_add(self.start.offset - 1).min(line.len());
        let end = self.end.map_or(line.len(), |end| match end.offset {
            0 => field_end(field_start(Position { skips_blanks: false, ..end })),
            offset => field_start(end).saturating_add(offset).min(line.len()),
        });
        line.get(start..end.max(start))
    }

    /// Converts a key's text to a sequence of numbers whose lexicographic order is the key's sort order.
    fn rank(&self, text: &str) -> Option<Vec<i32>> {
        let has = |modifier| self.modifiers.contains(modifier);
        let text = if has('f') { &text.to_ascii_uppercase() } else { text };
        Some(if has('n') || has('h') {
            decimal_rank(text.trim_start_matches(BLANKS), has('h'))
        } else if has('g') {
            float_rank(text.trim_start())?
        } else if has('V') {
            version_rank(text)
        } else {
            text.bytes().map(i32::from).collect()
        })
    }
}

fn split_digits(text: &str) -> (&str, &str) {
    text.split_at(text.bytes().take_while(u8::is_ascii_digit).count())
}

/// The rank of an integer. Its length comes first, so that integers of any size compare correctly.
fn integer_rank(digits: &str) -> impl Iterator<Item = i32> {
    let digits = digits.trim_start_matches('0');
    [digits.len() as i32].into_iter().chain(digits.bytes().map(i32::from))
}

/// `-n`; with `has_unit` also `-h`, where the unit counts before the number.
fn decimal_rank(text: &str, has_unit: bool) -> Vec<i32> {
    let (whole, rest) = split_digits(text.strip_prefix('-').unwrap_or(text));
    let (fraction, rest) = rest.strip_prefix('.').map_or(("", rest), split_digits);
    let fraction = fraction.trim_end_matches('0');
    if fraction.is_empty() && whole.trim_start_matches('0').is_empty() {
        return vec![0];
    }
    let unit = rest.chars().next().filter(|_| has_unit).map(|c| if c == 'k' { 'K' } else { c });
    let unit = unit.and_then(|unit| "KMGTPEZY".find(unit)).map_or(1, |at| at as i32 + 2);
    let sign = if text.starts_with('-') { -1 } else { 1 };
    let rank = [unit].into_iter().chain(integer_rank(whole)).chain(fraction.bytes().map(i32::from));
    rank.chain([0]).map(|number| sign * number).collect()
}

/// `-g`: what is no number comes first. Hexadecimal numbers, `inf` and `nan` are not simulated.
fn float_rank(text: &str) -> Option<Vec<i32>> {
    let unsigned = text.trim_start_matches(['+', '-']).to_ascii_lowercase();
    if ["0x", "inf", "nan"].iter().any(|start| unsigned.starts_with(start)) {
        return None;
    }
    let Some((number, _)) = number_prefix(text) else { return Some(Vec::new()) };
    let (bits, sign) = (number.abs().to_bits(), if number < 0.0 { -1 } else { 1 });
    Some([48, 32, 16, 0].map(|shift| sign * i32::from((bits >> shift) as u16)).into())
}

/// `-V`: hidden files first, then by the name without extensions such as `.tar.gz`, then by all of it.
fn version_rank(text: &str) -> Vec<i32> {
    let class = ["", ".", ".."].iter().position(|it| *it == text).map(|at| at as i32);
    let mut rank = vec![class.unwrap_or(if text.starts_with('.') { 3 } else { 4 })];
    let mut stem = text;
    while let Some((before, extension)) = stem.rsplit_once('.')
        && !before.is_empty()
        && extension.starts_with(|c: char| c.is_ascii_alphabetic() || c == '~')
        && extension.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'~')
    {
        stem = before;
    }
    for mut rest in [stem, text] {
        while !rest.is_empty() {
            let len = rest.bytes().take_while(|byte| !byte.is_ascii_digit()).count();
            rank.extend(rest[..len].bytes().map(|byte| match byte {
                b'~' => -1,
                _ => i32::from(byte) + if byte.is_ascii_alphabetic() { 0 } else { 256 },
            }));
            let (digits, after) = split_digits(&rest[len..]);
            rank.extend([0].into_iter().chain(integer_rank(digits)));
            rest = after;
        }
        rank.push(0);
    }
    rank
}

pub(super) fn uniq(tool: &mut Tool, words: &[String]) -> ToolResult {
    let args = Args::parse(words, "c|count d|repeated u|unique i|ignore-case")?;
    // A second operand would be the output file.
    require(args.operands.len() <= 1)?;
    let text = tool.read_all(args.files())?;
    let ignores_case = args.has("i");
    let mut lines = lines(&text).peekable();
    while let Some(line) = lines.next() {
        let is_same =
            |next: &&str| *next == line || ignores_case && next.eq_ignore_ascii_case(line);
        let count = 1 + std::iter::from_fn(|| lines.next_if(is_same)).count();
        if !args.has(if count == 1 { "d" } else { "u" }) {
            let label = if args.has("c") { format!("{count:7} ") } else { String::new() };
            tool.print_line(&(label + line))?;
        }
    }
    Ok(())
}
