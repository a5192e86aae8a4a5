//! Programs that copy or count whole files: `cat`, `tee`, `head`, `tail`, `tac`, `rev`, `wc`, `envsubst` and `yes`.

use super::args::Args;
use super::tool::{Tool, ToolResult, require, supported};
use crate::shell::budget::{YES_LINES, check_bytes};
use crate::shell::parse::is_name;

pub(super) fn cat(tool: &mut Tool, words: &[String]) -> ToolResult {
    let declared = "n|number A|show-all E|show-ends T|show-tabs v|show-nonprinting e t u";
    let args = Args::parse(words, declared)?;
    let has_any = |names: &[&str]| args.last_of(names).is_some();
    let (shows_ends, shows_tabs) = (has_any(&["A", "E", "e"]), has_any(&["A", "T", "t"]));
    let (shows_controls, numbers_lines) = (has_any(&["A", "v", "e", "t"]), args.has("n"));
    let (mut count, mut at_line_start) = (0, true);
    for path in args.files() {
        let text = tool.read(path)?.unwrap_or_default();
        if args.options.is_empty() {
            tool.print(&text)?;
            continue;
        }
        let mut out = Vec::new();
        for (at, byte) in text.bytes().enumerate() {
            if numbers_lines && at_line_start {
                count += 1;
                out.extend(format!("{count:6}\t").bytes());
            }
            at_line_start = byte == b'\n';
            let ends_line = byte == b'\r' && text.as_bytes().get(at + 1) == Some(&b'\n');
            match byte {
                b'\n' if shows_ends => out.extend(b"$\n"),
                b'\t' if shows_tabs => out.extend(b"^I"),
                b'\r' if shows_ends && ends_line => out.extend(b"^M"),
                _ if !shows_controls || byte == b'\n' || byte == b'\t' => out.push(byte),
                _ => {
                    out.extend(if byte.is_ascii() { "" } else { "M-" }.bytes());
                    match byte & 0x7f {
                        low if low.is_ascii_control() => out.extend([b'^', low ^ 0x40]),
                        low => out.push(low),
                    }
                }
            }
        }
        tool.print_bytes(&out)?;
    }
    Ok(())
}

pub(super) fn tee(tool: &mut Tool, words: &[String]) -> ToolResult {
    let args = Args::parse(words, "a|append")?;
    let text = tool.read("-")?.unwrap_or_default();
    tool.print(&text)?;
    args.operands.iter().try_for_each(|path| tool.write(path, &text, args.has("a")))
}

pub(super) fn head_or_tail(tool: &mut Tool, words: &[String]) -> ToolResult {
    let declared = "n|#|lines= c|bytes= q|quiet|silent v|verbose f|F follow? retry pid=";
    let args = Args::parse(words, declared)?;
    let follows = args.last_of(&["f", "follow"]).is_some();
    let is_head = tool.name == "head";
    // `tail +2` is an obsolete way to write `tail -n +2`.
    require(if is_head { !follows } else { !args.files()[0].starts_with('+') })?;
    let (unit, count) = args.last_of(&["n", "c"]).unwrap_or(("n", "10"));
    let number: u64 = supported(count.strip_prefix('-').unwrap_or(count).parse().ok())?;
    let number = usize::try_from(number).unwrap_or(usize::MAX);
    let prints_titles =
        args.last_of(&["q", "v"]).map_or(1 < args.files().len(), |(name, _)| name == "v");
    if is_head && tool.state.has_endless_input() {
        require(!count.starts_with('-'))?;
        let bytes = tool.state.input.len();
        let copies = number.div_ceil(if unit == "n" { YES_LINES } else { bytes });
        check_bytes(copies.saturating_mul(bytes))?;
        tool.state.input = tool.state.input.repeat(copies).into();
    }
    // Only the end of a pipe ends `tail -f`.
    tool.never_ends = follows && (!args.operands.is_empty() || tool.state.input.is_empty());
    let mut gap = "";
    for path in args.files() {
        // Containers are kept alive by following a server's log file, which the shell does not see.
        let text = if tool.never_ends { tool.state.read(path) } else { tool.read(path)? };
        let Some(text) = text else { continue };
        if prints_titles {
            let title = if *path == "-" { "standard input" } else { path };
            tool.print(&format!("{}==> {title} <==\n", std::mem::replace(&mut gap, "\n")))?;
        }
        let lines = || text.split_inclusive('\n');
        let total = if unit == "c" { text.len() } else { lines().count() };
        let before_cut = match (is_head, count.as_bytes()[0]) {
            (false, b'+') => number.saturating_sub(1),
            (false, _) | (true, b'-') => total.saturating_sub(number),
            (true, _) => number,
        };
        let cut = match unit {
            "c" => before_cut.min(total),
            _ => lines().take(before_cut).map(str::len).sum(),
        };
        let (head, tail) = text.as_bytes().split_at(cut);
        tool.print_bytes(if is_head { head } else { tail })?;
    }
    Ok(())
}

/// `tac` reverses the lines, `rev` the characters of each.
pub(super) fn reverse(tool: &mut Tool, words: &[String]) -> ToolResult {
    for path in Args::parse(words, "")?.files() {
        let text = tool.read(path)?.unwrap_or_default();
        let mut lines = text.split_inclusive('\n');
        if tool.name == "tac" {
            lines.rev().try_for_each(|line| tool.print(line))?;
            continue;
        }
        lines.try_for_each(|line| {
            let bare = line.trim_end_matches('\n');
            tool.print(&(bare.chars().rev().collect::<String>() + &line[bare.len()..]))
        })?;
    }
    Ok(())
}

pub(super) fn wc(tool: &mut Tool, words: &[String]) -> ToolResult {
    let args = Args::parse(words, "l|lines w|words m|chars c|bytes")?;
    let wanted =
        ["l", "w", "m", "c"].map(|it| args.has(it) || args.options.is_empty() && it != "m");
    // The columns are as wide as the size of all files. That of a pipe is unknown.
    let files = args.files();
    let size: usize = files.iter().filter_map(|path| Some(tool.state.read(path)?.len())).sum();
    let has_pipe = files.iter().any(|path| *path == "-" || path.starts_with("/dev/"));
    let is_single = files.len() == 1 && wanted.iter().filter(|it| **it).count() == 1;
    let width = if is_single { 1 } else { size.to_string().len().max(7 * usize::from(has_pipe)) };
    let row = |counts: [usize; 4], name: Option<&str>| {
        let shown = counts.iter().zip(wanted).filter(|(_, wanted)| *wanted);
        let shown = shown.map(|(count, _)| format!("{count:width$}"));
        shown.chain(name.map(str::to_owned)).collect::<Vec<_>>().join(" ")
    };
    let mut total = [0; 4];
    for path in files {
        let Some(text) = tool.read(path)? else { continue };
        let words = text.split_whitespace().filter(|word| !word.chars().all(char::is_control));
        let counts = [text.matches('\n').count(), words.count(), text.chars().count(), text.len()];
        total.iter_mut().zip(counts).for_each(|(total, count)| *total += count);
        tool.print_line(&row(counts, args.operands.first().and(Some(path))))?;
    }
    if 1 < files.len() { tool.print_line(&row(total, Some("total"))) } else { Ok(()) }
}

/// Fills in exported variables; with an operand, only those that it names.
pub(super) fn envsubst(tool: &mut Tool, words: &[String]) -> ToolResult {
    let args = Args::parse(words, "")?;
    require(args.operands.len() <= 1)?;
    let only = args.operands.first();
    let environment = tool.state.environment();
    let text = tool.read("-")?.unwrap_or_default();
    let mut pieces = text.split('$');
    tool.print(pieces.next().unwrap_or_default())?;
    for piece in pieces {
        tool.charge(only.map_or(0, |only| only.len()))?;
        let is_wanted = |name: &str| {
            let is_named = |piece| variable(piece).is_some_and(|(other, _)| other == name);
            only.is_none_or(|only| only.split('$').skip(1).any(is_named))
        };
        let (value, rest) = match variable(piece).filter(|(name, _)| is_wanted(name)) {
            Some((name, rest)) => (environment.get(name).map_or("", String::as_str), rest),
            None => ("$", piece),
        };
        tool.print(value)?;
        tool.print(rest)?;
    }
    Ok(())
}

/// The name in `NAME...` or `{NAME}...`, and the rest.
fn variable(text: &str) -> Option<(&str, &str)> {
    let end = text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(text.len());
    let parts = text.strip_prefix('{').map_or(Some(text.split_at(end)), |it| it.split_once('}'));
    parts.filter(|(name, _)| is_name(name))
}

pub(super) fn yes(tool: &mut Tool, words: &[String]) -> ToolResult {
    let line = if words.is_empty() { "y".into() } else { words.join(" ") };
    check_bytes(line.len() * YES_LINES)?;
    let text = (line + "\n").repeat(YES_LINES);
    tool.state.yes_output = Some(text.as_str().into());
    tool.print(&text)
}
