//! Programs that take columns apart or put them together: `cut`, `paste`, `nl` and `column -t`.

use super::args::Args;
use super::tool::{Tool, ToolError, ToolResult, WORK_PER_BYTE, lines, require, supported};
use crate::shell::budget::MAX_PADDING;

pub(super) fn cut(tool: &mut Tool, words: &[String]) -> ToolResult {
    let declared = "f|fields= b|c|bytes|characters= d|delimiter= s|only-delimited complement \
                    output-delimiter=";
    let args = Args::parse(words, declared)?;
    let mut lists = args.options.iter().filter(|(name, _)| ["f", "b"].contains(name));
    let (unit, list) = *supported(lists.next().filter(|_| lists.next().is_none()))?;
    require(unit == "f" || args.last_of(&["d", "s", "output-delimiter"]).is_none())?;
    let ranges: Vec<_> = supported(list.split([',', ' ']).map(range).collect())?;
    let delimiter = args.value("d").unwrap_or("\t");
    require(delimiter.len() == 1 && delimiter != "\n")?;
    let joiner = args.value("output-delimiter").unwrap_or(delimiter);
    require(!joiner.is_empty())?;
    let complement = args.has("complement");
    let is_kept = |n| ranges.iter().any(|&(first, last)| first <= n && n <= last) != complement;
    for path in args.files() {
        let text = tool.read(path)?.unwrap_or_default();
        tool.charge(text.len().saturating_mul(ranges.len()))?;
        for line in lines(&text) {
            if unit == "b" {
                let kept = line.bytes().zip(1..).filter(|(_, n)| is_kept(*n));
                tool.print_bytes(&kept.map(|(byte, _)| byte).collect::<Vec<_>>())?;
            } else if line.contains(delimiter) {
                let mut gap = "";
                for (field, _) in line.split(delimiter).zip(1..).filter(|(_, n)| is_kept(*n)) {
                    tool.print(std::mem::replace(&mut gap, joiner))?;
                    tool.print(field)?;
                }
            } else if args.has("s") {
                continue;
            } else {
                tool.print(line)?;
            }
            tool.print("\n")?;
        }
    }
    Ok(())
}

/// `3`, `3-5`, `3-` or `-5`.
fn range(text: &str) -> Option<(u32, u32)> {
    let (first, last) = match text.split_once('-').unwrap_or((text, text)) {
        ("", last) => (1, last.parse().ok()?),
        (first, "") => (first.parse().ok()?, u32::MAX),
        (first, last) => (first.parse().ok()?, last.parse().ok()?),
    };
    (0 < first && first <= last).then_some((first, last))
}

pub(super) fn paste(tool: &mut Tool, words: &[String]) -> ToolResult {
    let args = Args::parse(words, "s|serial d|delimiters=")?;
    let delimiters = supported(delimiters(args.value("d").unwrap_or("\t")))?;
    let print_row = |tool: &mut Tool, cells: &[&str]| {
        tool.charge(cells.len() * WORK_PER_BYTE)?;
        for (at, cell) in cells.iter().enumerate() {
            tool.print(at.checked_sub(1).map_or("", |gap| delimiters[gap % delimiters.len()]))?;
            tool.print(cell)?;
        }
        tool.print("\n")
    };
    let files = args.files();
    let mut texts = Vec::new();
    for path in files {
        match tool.read(path)? {
            Some(text) if args.has("s") => print_row(tool, &lines(&text).collect::<Vec<_>>())?,
            Some(text) => texts.push(text),
            None if args.has("s") => {}
            None => return Err(ToolError::Fatal),
        }
    }
    let mut readers: Vec<_> = texts.iter().map(|text| lines(text)).collect();
    // Every `-` takes the next line of the same input.
    let stdin = files.iter().position(|path| *path == "-").unwrap_or(0);
    loop {
        let next = |at: usize| readers[if files[at] == "-" { stdin } else { at }].next();
        let cells: Vec<_> = (0..texts.len()).map(next).collect();
        if cells.iter().all(Option::is_none) {
            return Ok(());
        }
        print_row(tool, &cells.iter().map(|cell| cell.unwrap_or("")).collect::<Vec<_>>())?;
    }
}

fn delimiters(mut list: &str) -> Option<Vec<&str>> {
    let mut all = if list.is_empty() { vec![""] } else { Vec::new() };
    while !list.is_empty() {
        let (one, rest) = list.split_at_checked(if list.starts_with('\\') { 2 } else { 1 })?;
        all.push(match one {
            "\\n" => "\n",
            "\\t" => "\t",
            "\\\\" => "\\",
            "\\0" => "",
            _ => Some(one).filter(|one| one.len() == 1)?,
        });
        list = rest;
    }
    Some(all)
}

pub(super) fn nl(tool: &mut Tool, words: &[String]) -> ToolResult {
    let declared = "b|body-numbering= n|number-format= s|number-separator= \
                    v|starting-line-number= w|number-width=";
    let args = Args::parse(words, declared)?;
    let (style, separator) = (args.value("b").unwrap_or("t"), args.value("s").unwrap_or("\t"));
    let (mut number, width) = (args.number("v")?.unwrap_or(1), args.number("w")?.unwrap_or(6));
    require(["a", "t"].contains(&style) && (1..=MAX_PADDING).contains(&width))?;
    for line in lines(&tool.read_all(args.files())?) {
        // Such a line begins a section with its own numbering.
        require(!line.starts_with("\\:"))?;
        if line.is_empty() && style == "t" {
            tool.print_line(&" ".repeat(width + separator.len()))?;
            continue;
        }
        let label = match args.value("n").unwrap_or("rn") {
            "rn" => format!("{number:width$}"),
            "rz" => format!("{number:0width$}"),
            "ln" => format!("{number:<width$}"),
            _ => return Err(ToolError::NotSimulated),
        };
        tool.print_line(&(label + separator + line))?;
        number = supported(number.checked_add(1))?;
    }
    Ok(())
}

pub(super) fn column(tool: &mut Tool, words: &[String]) -> ToolResult {
    let args = Args::parse(words, "t|table s|separator= o|output-separator=")?;
    let text = tool.read_all(args.files())?;
    // Without `-t` the layout depends on the terminal, and other characters may be twice as wide.
    require(args.has("t") && text.is_ascii())?;
    tool.charge(text.len() * WORK_PER_BYTE)?;
    let separators = args.value("s");
    let cells = |line| -> Vec<&str> {
        let cells = str::split(line, |c| separators.unwrap_or(" \t").contains(c));
        cells.filter(|cell| separators.is_some() || !cell.is_empty()).collect()
    };
    let rows: Vec<_> = lines(&text).filter(|line| !line.trim().is_empty()).map(cells).collect();
    let width = |cell: &str| cell.bytes().filter(|byte| !byte.is_ascii_control()).count();
    let mut widths = vec![0; rows.iter().map(Vec::len).max().unwrap_or(0)];
    for row in &rows {
        widths.iter_mut().zip(row).for_each(|(widest, cell)| *widest = width(cell).max(*widest));
    }
    for row in &rows {
        tool.charge(widths.len())?;
        for (at, widest) in widths.iter().enumerate() {
            let cell = row.get(at).copied().unwrap_or("");
            tool.print(cell)?;
            if at + 1 < widths.len() {
                tool.print(&(" ".repeat(widest - width(cell)) + args.value("o").unwrap_or("  ")))?;
            }
        }
        tool.print("\n")?;
    }
    Ok(())
}
