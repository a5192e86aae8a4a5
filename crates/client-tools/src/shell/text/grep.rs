//! Simulates `grep`, `egrep` and `fgrep`.
//!
//! Searching directories and the message about binary files are not simulated. `--color=auto` prints no colours.

use super::args::Args;
use super::tool::{Tool, ToolResult, lines, require, supported};
use crate::shell::budget::check_bytes;
use crate::shell::regex::{Dialect, Extent, Regex, Syntax, WORK_PER_STEP};

const OPTIONS: &str = "E|extended-regexp F|fixed-strings G|basic-regexp P|perl-regexp e|regexp= \
    f|file= i|ignore-case v|invert-match w|word-regexp x|line-regexp c|count o|only-matching \
    q|quiet|silent s|no-messages l|files-with-matches L|files-without-match m|max-count= \
    n|line-number h|no-filename H|with-filename A|after-context= B|before-context= C|#|context= \
    a|text color|colour? line-buffered no-group-separator";

pub(super) fn grep(tool: &mut Tool, words: &[String]) -> ToolResult {
    let mut args = Args::parse(words, OPTIONS)?;
    let regex = pattern(tool, &mut args)?;
    tool.name = "grep";
    let context = args.number("C")?;
    let (before, after) = (args.number("B")?.or(context), args.number("A")?.or(context));
    let color = args.value("color").unwrap_or("");
    require(["", "auto", "never", "always"].contains(&color))?;
    let is_many = 1 < args.files().len();
    let mut grep = Grep {
        regex,
        max: args.number("m")?.unwrap_or(usize::MAX),
        before: before.unwrap_or(0),
        after: after.unwrap_or(0),
        prints_separators: before.or(after).is_some() && !args.has("no-group-separator"),
        prints_file_names: args.last_of(&["h", "H"]).map_or(is_many, |(name, _)| name == "H"),
        colors: color == "always",
        has_printed: false,
        args: &args,
    };
    require(0 < grep.max && !(grep.prints_separators && args.has("o")))?;
    let mut has_match = false;
    for path in args.files() {
        let Some(text) = (if args.has("s") { tool.open(path) } else { tool.read(path) })? else {
            tool.status = 2;
            continue;
        };
        require(args.has("a") || !text.contains('\0'))?;
        has_match |=
            grep.file(tool, if *path == "-" { "(standard input)" } else { path }, &text)?;
        if has_match && args.has("q") {
            tool.status = 0;
            break;
        }
    }
    tool.status = tool.status.max(i32::from(!has_match));
    Ok(())
}

/// Compiles the patterns, and takes them out of the operands.
fn pattern(tool: &mut Tool, args: &mut Args) -> ToolResult<Regex> {
    let mut text = String::new();
    for &(name, value) in &args.options {
        match name {
            "e" => text += &format!("{value}\n"),
            "f" => text += &tool.read_all(&[value])?,
            _ => {}
        }
    }
    require(tool.status == 0)?;
    if args.last_of(&["e", "f"]).is_none() {
        require(!args.operands.is_empty())?;
        text = format!("{}\n", args.operands.remove(0));
    }
    let mut chosen = [
        (args.has("E") || tool.name == "egrep", Syntax::Extended),
        (args.has("F") || tool.name == "fgrep", Syntax::Fixed),
        (args.has("G"), Syntax::Basic),
        (args.has("P"), Syntax::Perl),
    ]
    .into_iter()
    .filter_map(|(is_given, syntax)| is_given.then_some(syntax));
    let syntax = chosen.next().unwrap_or(Syntax::Basic);
    require(chosen.next().is_none())?;
    let extent = match (args.has("x"), args.has("w")) {
        (true, _) => Extent::Line,
        (false, true) => Extent::Word,
        (false, false) => Extent::Any,
    };
    let patterns: Vec<&str> = lines(&text).collect();
    // GNU grep selects lines by a leading brace, but leaves it out of the part that it shows.
    let shows_parts = args.has("o") || args.value("color") == Some("always");
    let has_leading_brace = text.split(['\n', '(', '|', '^']).any(|it| it.starts_with('{'));
    require(!(shows_parts && has_leading_brace && syntax == Syntax::Extended))?;
    supported(Regex::any_of(&patterns, syntax, Dialect::Grep, extent, args.has("i")))
}

struct Grep<'a> {
    args: &'a Args<'a>,
    regex: Regex,
    max: usize,
    before: usize,
    after: usize,
    /// Whether `--` stands between lines that are not adjacent.
    prints_separators: bool,
    prints_file_names: bool,
    colors: bool,
    has_printed: bool,
}

impl Grep<'_> {
    /// Searches one file and returns whether a line was selected.
    fn file(&mut self, tool: &mut Tool, name: &str, text: &str) -> ToolResult<bool> {
        let args = self.args;
        let (mut all, mut count) = (Vec::new(), 0);
        for line in lines(text) {
            tool.charge(WORK_PER_STEP)?;
            let is_selected =
                count < self.max && self.regex.matches(line, &mut tool.work_left)? != args.has("v");
            count += usize::from(is_selected);
            all.push((line, is_selected));
        }
        match args.last_of(&["l", "L"]) {
            _ if args.has("q") => {}
            Some((option, _)) if (option == "l") != (0 < count) => {}
            Some(_) => tool.print_line(&self.colorize("35", name))?,
            None if args.has("c") => {
                tool.print_line(&format!("{}{count}", self.prefix(name, None, ":")))?;
            }
            None => self.print_lines(tool, name, &all)?,
        }
        Ok(0 < count)
    }

    /// Prints the selected lines with their context.
    fn print_lines(&mut self, tool: &mut Tool, name: &str, all: &[(&str, bool)]) -> ToolResult {
        let mut printed_to = None;
        for at in (0..all.len()).filter(|at| all[*at].1) {
            let start = at.saturating_sub(self.before).max(printed_to.unwrap_or(0));
            let end = (at + 1).saturating_add(self.after).min(all.len());
            if self.prints_separators && self.has_printed && printed_to != Some(start) {
                tool.print_line(&self.colorize("36", "--"))?;
            }
            for (&(line, is_selected), number) in all[start..end].iter().zip(start + 1..) {
                let prefix = self.prefix(name, Some(number), if is_selected { ":" } else { "-" });
                self.print_line(tool, &prefix, line, is_selected != self.args.has("v"))?;
            }
            (printed_to, self.has_printed) = (Some(end), true);
        }
        Ok(())
    }

    fn print_line(&self, tool: &mut Tool, prefix: &str, line: &str, matches: bool) -> ToolResult {
        let only_matches = self.args.has("o");
        let letters: Vec<char> = line.chars().collect();
        let (mut out, mut copied) = (if only_matches { "" } else { prefix }.to_owned(), 0);
        if matches && (only_matches || self.colors) {
            self.regex.each_match(&letters, &mut tool.work_left, &mut |start, end, _| {
                if start < end {
                    let part = self.colorize("01;31", &String::from_iter(&letters[start..end]));
                    if only_matches {
                        out += &format!("{prefix}{part}\n");
                    } else {
                        out += &(String::from_iter(&letters[copied..start]) + &part);
                        copied = end;
                    }
                }
                check_bytes(out.len())
            })?;
        }
        if !only_matches {
            out.extend(letters[copied..].iter().chain(&['\n']));
        }
        tool.print(&out)
    }

    fn prefix(&self, name: &str, number: Option<usize>, separator: &str) -> String {
        let name = self.prints_file_names.then(|| self.colorize("35", name));
        let number = number.filter(|_| self.args.has("n"));
        let number = number.map(|number| self.colorize("32", &number.to_string()));
        name.into_iter().chain(number).map(|part| part + &self.colorize("36", separator)).collect()
    }

    fn colorize(&self, color: &str, text: &str) -> String {
        if self.colors { format!("\x1b[{color}m\x1b[K{text}\x1b[m\x1b[K") } else { text.to_owned() }
    }
}
