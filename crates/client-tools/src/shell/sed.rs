//! `sed`: its command line, and running a script on lines.
//!
//! The commands `r`, `w`, `e` and `l`, and case conversion in replacements, are not supported.

mod script;

use super::budget::check_bytes;
use super::regex::{Regex, Syntax, WORK_PER_STEP};
use super::text::args::Args;
use super::text::tool::{Tool, ToolResult, require, supported};
use script::{Action, Address, Command, Piece, Substitution};

const OPTIONS: &str = "n|quiet|silent e|expression= f|file= E|r|regexp-extended i|in-place? \
    s|separate u|unbuffered";

pub(super) fn sed(tool: &mut Tool, words: &[String]) -> ToolResult {
    let mut args = Args::parse(words, OPTIONS)?;
    let mut pieces = Vec::new();
    for &(name, value) in &args.options {
        match name {
            "e" => pieces.push(value.to_owned()),
            "f" => pieces.push(supported(tool.open(value)?)?.to_string()),
            _ => {}
        }
    }
    if pieces.is_empty() && !args.operands.is_empty() {
        pieces.push(args.operands.remove(0).to_owned());
    }
    let backup = args.value("i");
    require(!pieces.is_empty() && backup.is_none_or(|it| !it.contains(['*', '/'])))?;
    require(backup.is_none() || !args.files().contains(&"-"))?;
    let script = pieces.join("\n");
    let syntax = if args.has("E") { Syntax::Extended } else { Syntax::Basic };
    let commands = supported(script::parse(&script, syntax))?;
    let mut editor = Editor {
        commands: &commands,
        quiet: args.has("n") || script.starts_with("#n\n"),
        hold: Space { text: String::new(), has_newline: true },
        ..Editor::default()
    };
    let is_separate = backup.is_some() || args.has("s");
    for paths in args.files().chunks(if is_separate { 1 } else { usize::MAX }) {
        let mut texts = Vec::new();
        for path in paths {
            texts.extend(tool.read(path)?);
        }
        let lines: Vec<&str> = texts.iter().flat_map(|text| text.split_inclusive('\n')).collect();
        let out = editor.run(tool, &lines)?;
        match backup.zip(texts.first()) {
            Some((suffix, before)) => {
                tool.write(&format!("{}{suffix}", paths[0]), before, false)?;
                tool.write(paths[0], &out, false)?;
                editor.has_pending_newline = false;
            }
            None => tool.print(&out)?,
        }
        if editor.has_quit {
            break;
        }
    }
    Ok(())
}

/// The pattern space or the hold space.
#[derive(Clone, Default)]
struct Space {
    text: String,
    /// False for the last line of a file that does not end in a newline.
    has_newline: bool,
}

impl Space {
    fn append(&mut self, other: &Space) {
        self.text.extend(["\n", &other.text]);
        self.has_newline = other.has_newline;
    }
}

/// The state of a command's address range.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Range {
    Unused,
    /// The range has been active since this line.
    Open(usize),
    Closed,
}

/// How the script ends for one line.
enum Cycle {
    Print,
    Delete,
    /// `D`: again, without reading a line.
    Restart,
}

#[derive(Default)]
struct Editor<'a> {
    commands: &'a [Command],
    quiet: bool,
    pattern: Space,
    hold: Space,
    /// The number of the current line.
    number: usize,
    ranges: Vec<Range>,
    /// The last regular expression used, which an empty one stands for.
    last_regex: Option<&'a Regex>,
    has_replaced: bool,
    has_quit: bool,
    appended: Vec<&'a str>,
    out: String,
    /// A missing newline is added after all if more output follows.
    has_pending_newline: bool,
}

impl<'a> Editor<'a> {
    fn run(&mut self, tool: &mut Tool, lines: &[&str]) -> ToolResult<String> {
        self.number = 0;
        let at_start = |command: &Command| match command.from {
            Some(Address::Line(0)) => Range::Open(0),
            _ => Range::Unused,
        };
        self.ranges = self.commands.iter().map(at_start).collect();
        let mut restarts = false;
        while !self.has_quit && (restarts || self.read_line(lines, false)) {
            let cycle = self.cycle(tool, lines)?;
            restarts = matches!(cycle, Cycle::Restart);
            if matches!(cycle, Cycle::Print) && !self.quiet {
                self.print_pattern()?;
            }
            self.print_appended()?;
        }
        Ok(std::mem::take(&mut self.out))
    }

    fn read_line(&mut self, lines: &[&str], appends: bool) -> bool {
        let Some(line) = lines.get(self.number) else { return false };
        if appends {
            self.pattern.text.push('\n')
        } else {
            self.pattern.text.clear()
        }
        self.pattern.text += line.trim_end_matches('\n');
        self.pattern.has_newline = line.ends_with('\n');
        self.number += 1;
        self.has_replaced = false;
        true
    }

    fn print(&mut self, text: &str, newline: bool) -> ToolResult {
        self.out.extend(self.has_pending_newline.then_some('\n'));
        self.out += text;
        self.out.extend(newline.then_some('\n'));
        self.has_pending_newline = !newline;
        Ok(check_bytes(self.out.len())?)
    }

    fn print_pattern(&mut self) -> ToolResult {
        self.print(&self.pattern.text.clone(), self.pattern.has_newline)
    }

    fn print_appended(&mut self) -> ToolResult {
        std::mem::take(&mut self.appended).iter().try_for_each(|text| self.print(text, true))
    }

    fn cycle(&mut self, tool: &mut Tool, lines: &[&str]) -> ToolResult<Cycle> {
        let mut at = 0;
        while let Some(command) = self.commands.get(at) {
            tool.charge(WORK_PER_STEP + (self.pattern.text.len() + self.hold.text.len()) / 8)?;
            check_bytes(self.pattern.text.len() + self.hold.text.len())?;
            let applies = self.selects(tool, at, lines.len())? != command.negated;
            let is_in_range = matches!(self.ranges[at], Range::Open(_));
            at += 1;
            match &command.action {
                Action::Block { end } if !applies => at = *end,
                _ if !applies => {}
                Action::Block { .. } | Action::Label(_) => {}
                Action::Branch { if_replaced, target, .. } => {
                    if if_replaced.is_none_or(|it| it == std::mem::take(&mut self.has_replaced)) {
                        at = *target;
                    }
                }
                Action::Substitute(substitution) => self.substitute(tool, substitution)?,
                Action::Translate(pairs) => {
                    tool.charge(self.pattern.text.len().saturating_mul(pairs.len()) / 8)?;
                    let translate =
                        |c| pairs.iter().find(|(from, _)| *from == c).map_or(c, |it| it.1);
                    self.pattern.text = self.pattern.text.chars().map(translate).collect();
                }
                Action::Text('a', text) => self.appended.push(text),
                Action::Text('i', text) => self.print(text, true)?,
                Action::Text(_, text) => {
                    if !is_in_range {
                        self.print(text, true)?;
                    }
                    return Ok(Cycle::Delete);
                }
                Action::Quit { prints, status } => {
                    (self.has_quit, tool.status) = (true, tool.status.max(*status));
                    if !prints {
                        self.appended.clear();
                        return Ok(Cycle::Delete);
                    }
                    self.pattern.has_newline = true;
                    break;
                }
                Action::Simple(letter) => {
                    if let Some(cycle) = self.simple(*letter, lines)? {
                        return Ok(cycle);
                    }
                }
            }
        }
        Ok(Cycle::Print)
    }

    /// Runs a command without arguments. Returns how the cycle ends, if the command ends it.
    fn simple(&mut self, letter: char, lines: &[&str]) -> ToolResult<Option<Cycle>> {
        match (letter, self.pattern.text.find('\n')) {
            ('d', _) | ('D', None) => return Ok(Some(Cycle::Delete)),
            ('D', Some(end)) => {
                self.pattern.text.drain(..=end);
                return Ok(Some(Cycle::Restart));
            }
            ('p', _) | ('P', None) => self.print_pattern()?,
            ('P', Some(end)) => self.print(&self.pattern.text.clone()[..end], true)?,
            ('n' | 'N', _) if self.number == lines.len() => return Ok(Some(Cycle::Print)),
            ('n' | 'N', _) => {
                if letter == 'n' && !self.quiet {
                    self.print_pattern()?;
                }
                self.print_appended()?;
                self.read_line(lines, letter == 'N');
            }
            ('=', _) => self.print(&self.number.to_string(), true)?,
            ('h', _) => self.hold = self.pattern.clone(),
            ('H', _) => self.hold.append(&self.pattern),
            ('g', _) => self.pattern = self.hold.clone(),
            ('G', _) => self.pattern.append(&self.hold),
            _ => std::mem::swap(&mut self.pattern, &mut self.hold),
        }
        Ok(None)
    }

    /// Whether the addresses of a command select the current line.
    fn selects(&mut self, tool: &mut Tool, at: usize, line_count: usize) -> ToolResult<bool> {
        let Command { from, to, .. } = &self.commands[at];
        let Some(from) = from else { return Ok(true) };
        let Some(to) = to else { return self.is_at(tool, from, line_count) };
        let range = self.ranges[at];
        let start = match (range, from) {
            (Range::Open(start), _) => start,
            // Other commands may have consumed the very line at which a range begins or ends.
            (Range::Unused, Address::Line(first)) if *first <= self.number => self.number,
            _ if self.is_at(tool, from, line_count)? => self.number,
            _ => return Ok(false),
        };
        let was_open = matches!(range, Range::Open(_));
        let ends = match to {
            Address::Line(end) => *end <= self.number,
            Address::Following(count) => start.saturating_add(*count) <= self.number,
            Address::Matching(_) if !was_open => false,
            _ => self.is_at(tool, to, line_count)?,
        };
        self.ranges[at] = if ends { Range::Closed } else { Range::Open(start) };
        let is_past_end = matches!(to, Address::Line(end) if *end < self.number);
        Ok(!is_past_end || !was_open && self.is_at(tool, from, line_count)?)
    }

    fn is_at(
        &mut self,
        tool: &mut Tool,
        address: &'a Address,
        line_count: usize,
    ) -> ToolResult<bool> {
        Ok(match address {
            Address::Line(number) | Address::Following(number) => *number == self.number,
            Address::Step { first, step } => {
                self.number.checked_sub(*first).is_some_and(|since| since.is_multiple_of(*step))
            }
            Address::Last => self.number == line_count,
            Address::Matching(regex) => {
                self.regex(regex.as_ref())?.matches(&self.pattern.text, &mut tool.work_left)?
            }
        })
    }

    fn regex(&mut self, regex: Option<&'a Regex>) -> ToolResult<&'a Regex> {
        self.last_regex = regex.or(self.last_regex);
        supported(self.last_regex)
    }

    fn substitute(&mut self, tool: &mut Tool, substitution: &'a Substitution) -> ToolResult {
        let Substitution { regex, replacement, nth, is_global, prints } = substitution;
        let letters: Vec<char> = self.pattern.text.chars().collect();
        let (mut out, mut copied, mut count) = (String::new(), 0, 0);
        self.regex(regex.as_ref())?.each_match(
            &letters,
            &mut tool.work_left,
            &mut |start, end, found| {
                count += 1;
                if count == *nth || *is_global && *nth < count {
                    out.extend(&letters[copied..start]);
                    copied = end;
                    for piece in replacement {
                        match *piece {
                            Piece::Char(letter) => out.push(letter),
                            Piece::Group(group) => {
                                let (start, end) =
                                    found.get(group).and_then(|it| *it).unwrap_or((0, 0));
                                out.extend(&letters[start..end]);
                            }
                        }
                        check_bytes(out.len())?;
                    }
                }
                Ok(())
            },
        )?;
        if count < *nth {
            return Ok(());
        }
        tool.charge(count.saturating_mul(replacement.len()))?;
        out.extend(&letters[copied..]);
        (self.pattern.text, self.has_replaced) = (out, true);
        if *prints { self.print_pattern() } else { Ok(()) }
    }
}
