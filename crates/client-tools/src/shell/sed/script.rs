//! Reads a `sed` script. Whatever is invalid or not simulated gives `None`.

use crate::shell::regex::{Dialect, Extent, Regex, Syntax, escape};

pub(super) enum Address {
    Line(usize),
    /// `first~step`
    Step {
        first: usize,
        step: usize,
    },
    /// `+count`, at the end of a range.
    Following(usize),
    Last,
    /// `None` is the empty expression.
    Matching(Option<Regex>),
}

pub(super) enum Piece {
    Char(char),
    Group(usize),
}

pub(super) struct Substitution {
    pub(super) regex: Option<Regex>,
    pub(super) replacement: Vec<Piece>,
    /// The first match that is replaced, from 1.
    pub(super) nth: usize,
    pub(super) is_global: bool,
    pub(super) prints: bool,
}

pub(super) enum Action {
    /// `{`, and the index of the command after its `}`.
    Block {
        end: usize,
    },
    Label(String),
    /// `b`, `t` or `T`.
    Branch {
        if_replaced: Option<bool>,
        label: String,
        target: usize,
    },
    Substitute(Substitution),
    Translate(Vec<(char, char)>),
    /// `a`, `i` or `c`.
    Text(char, String),
    Quit {
        prints: bool,
        status: i32,
    },
    /// A command without arguments.
    Simple(char),
}

pub(super) struct Command {
    pub(super) from: Option<Address>,
    pub(super) to: Option<Address>,
    pub(super) negated: bool,
    pub(super) action: Action,
}

pub(super) fn parse(script: &str, syntax: Syntax) -> Option<Vec<Command>> {
    /// Bounds the memory of compiled expressions and the search for labels.
    const MAX_COMMANDS: usize = 500;
    let mut parser = Parser { rest: script, syntax };
    let (mut commands, mut blocks) = (Vec::<Command>::new(), Vec::<usize>::new());
    loop {
        parser.take_while(|c| c.is_whitespace() || c == ';');
        if parser.rest.is_empty() || MAX_COMMANDS < commands.len() {
            break;
        } else if parser.take('#') {
            parser.take_while(|c| c != '\n');
        } else if parser.take('}') {
            commands[blocks.pop()?].action = Action::Block { end: commands.len() };
        } else {
            let command = parser.command()?;
            blocks.extend(matches!(command.action, Action::Block { .. }).then_some(commands.len()));
            commands.push(command);
        }
    }
    for at in 0..commands.len() {
        let Action::Branch { label, .. } = &commands[at].action else { continue };
        let is_label = |it: &Command| matches!(&it.action, Action::Label(name) if name == label);
        let found =
            if label.is_empty() { commands.len() } else { commands.iter().position(is_label)? };
        if let Action::Branch { target, .. } = &mut commands[at].action {
            *target = found;
        }
    }
    (blocks.is_empty() && parser.rest.is_empty()).then_some(commands)
}

struct Parser<'a> {
    rest: &'a str,
    syntax: Syntax,
}

impl<'a> Parser<'a> {
    fn next(&mut self) -> Option<char> {
        let letter = self.rest.chars().next()?;
        self.rest = &self.rest[letter.len_utf8()..];
        Some(letter)
    }
    fn take(&mut self, letter: char) -> bool {
        self.rest.strip_prefix(letter).map(|rest| self.rest = rest).is_some()
    }
    fn take_while(&mut self, fits: fn(char) -> bool) -> &'a str {
        let (taken, rest) =
            self.rest.split_at(self.rest.find(|c| !fits(c)).unwrap_or(self.rest.len()));
        self.rest = rest;
        taken
    }
    fn skip_blanks(&mut self) {
        self.take_while(|c| c == ' ' || c == '\t');
    }
    fn number(&mut self) -> Option<usize> {
        self.take_while(|c| c.is_ascii_digit()).parse().ok()
    }

    fn command(&mut self) -> Option<Command> {
        let from = self.address()?;
        let to = if from.is_some() && self.take(',') { Some(self.address()??) } else { None };
        match (&from, &to) {
            (Some(Address::Line(0)), Some(Address::Matching(_))) => {}
            (Some(Address::Line(0) | Address::Following(_)), _) => return None,
            (_, Some(Address::Step { .. })) => return None,
            _ => {}
        }
        let negated = self.take('!');
        self.skip_blanks();
        let action = self.action()?;
        self.skip_blanks();
        let ends = self.rest.is_empty() || self.rest.starts_with([';', '\n', '}', '#']);
        let is_open = matches!(action, Action::Block { .. } | Action::Label(_));
        (ends || is_open).then_some(Command { from, to, negated, action })
    }

    /// Reads a line address: `Some(None)` if there is none, and `None` if it is invalid.
    fn address(&mut self) -> Option<Option<Address>> {
        self.skip_blanks();
        let address = if self.take('$') {
            Address::Last
        } else if self.take('+') {
            Address::Following(self.number()?)
        } else if self.rest.starts_with('/') || self.take('\\') {
            let delimiter = self.next()?;
            let pattern = self.delimited(delimiter, true)?;
            let ignores_case = self.take('I');
            Address::Matching(self.regex(&pattern, ignores_case)?)
        } else if self.rest.starts_with(|c: char| c.is_ascii_digit()) {
            let first = self.number()?;
            if self.take('~') {
                Address::Step { first, step: self.number()? }
            } else {
                Address::Line(first)
            }
        } else {
            return Some(None);
        };
        self.skip_blanks();
        Some(Some(address))
    }

    fn action(&mut self) -> Option<Action> {
        let letter = self.next()?;
        if !"sy".contains(letter) {
            self.skip_blanks();
        }
        Some(match letter {
            '{' => Action::Block { end: 0 },
            's' => Action::Substitute(self.substitution()?),
            'y' => {
                let delimiter = self.next()?;
                let mut list = || unescape(&self.delimited(delimiter, false)?);
                let (from, to) = (list()?, list()?);
                let has_equal_lengths = from.chars().count() == to.chars().count();
                has_equal_lengths
                    .then(|| Action::Translate(from.chars().zip(to.chars()).collect()))?
            }
            'a' | 'i' | 'c' => Action::Text(letter, self.text()?),
            'q' | 'Q' => {
                let status = u8::try_from(self.number().unwrap_or(0)).ok()?.into();
                Action::Quit { prints: letter == 'q', status }
            }
            ':' | 'b' | 't' | 'T' => {
                let label = self.take_while(|c| !c.is_whitespace() && !";}".contains(c)).to_owned();
                let if_replaced = (letter != 'b').then_some(letter == 't');
                match letter {
                    ':' => Action::Label(Some(label).filter(|label| !label.is_empty())?),
                    _ => Action::Branch { if_replaced, label, target: 0 },
                }
            }
            _ => "dDpPnN=hHgGx".contains(letter).then_some(Action::Simple(letter))?,
        })
    }

    /// The text of `a`, `i` or `c`. A backslash keeps the blanks at its start, and continues it in the next line.
    fn text(&mut self) -> Option<String> {
        if self.take('\\') {
            self.take('\n');
        }
        let start = self.rest;
        while !self.rest.is_empty() && !self.rest.starts_with('\n') {
            self.take('\\');
            self.next()?;
        }
        unescape(&start[..start.len() - self.rest.len()]).filter(|text| !text.is_empty())
    }

    fn substitution(&mut self) -> Option<Substitution> {
        let delimiter = self.next()?;
        let pattern = self.delimited(delimiter, true)?;
        let replacement = pieces(&self.delimited(delimiter, false)?, true)?;
        let flags = self.take_while(|c| "gpiI".contains(c) || c.is_ascii_digit());
        let digits = flags.trim_matches(char::is_alphabetic);
        let nth = if digits.is_empty() { 1 } else { digits.parse().ok().filter(|nth| 0 < *nth)? };
        let regex = self.regex(&pattern, flags.contains(['i', 'I']))?;
        let groups = regex.as_ref().map_or(usize::MAX, Regex::groups);
        let is_valid = !replacement.iter().any(|it| matches!(it, Piece::Group(n) if groups < *n));
        let (is_global, prints) = (flags.contains('g'), flags.contains('p'));
        is_valid.then_some(Substitution { regex, replacement, nth, is_global, prints })
    }

    /// Compiles a pattern: `Some(None)` for the empty one, and `None` if it is invalid.
    fn regex(&self, pattern: &str, ignores_case: bool) -> Option<Option<Regex>> {
        if pattern.is_empty() {
            return Some(None);
        }
        Regex::any_of(&[pattern], self.syntax, Dialect::Sed, Extent::Any, ignores_case).map(Some)
    }

    /// The text up to a delimiter that is neither escaped nor, in a pattern, inside brackets.
    fn delimited(&mut self, delimiter: char, is_pattern: bool) -> Option<String> {
        let mut text = String::new();
        loop {
            match self.next().filter(|letter| *letter != '\n')? {
                letter if letter == delimiter => return Some(text),
                '\\' => {
                    let next = self.next()?;
                    text.extend((next != delimiter || next == '&').then_some('\\'));
                    text.push(next);
                }
                '[' if is_pattern => {
                    let start = self.rest;
                    self.take('^');
                    self.take(']');
                    while !self.take(']') {
                        if self.next()? == '[' && self.take(':') {
                            self.rest = self.rest.split_once(":]")?.1;
                        }
                    }
                    text.extend(["[", &start[..start.len() - self.rest.len()]]);
                }
                letter => text.push(letter),
            }
        }
    }
}

/// Resolves backslashes; with `has_groups` also `&` and `\1`.
fn pieces(text: &str, has_groups: bool) -> Option<Vec<Piece>> {
    let (mut all, mut letters) = (Vec::new(), text.chars());
    while let Some(letter) = letters.next() {
        all.push(match (letter, escape(letters.as_str(), false)) {
            ('&', _) if has_groups => Piece::Group(0),
            ('\\', Some((letter, len))) => {
                letters.nth(len - 1);
                Piece::Char(letter)
            }
            ('\\', None) => match letters.next()? {
                digit @ '0'..='9' if has_groups => Piece::Group(digit as usize - '0' as usize),
                'U' | 'L' | 'E' | 'u' | 'l' if has_groups => return None,
                'c' | 'd' | 'o' | 'x' => return None,
                other => Piece::Char(other),
            },
            _ => Piece::Char(letter),
        });
    }
    Some(all)
}

fn unescape(text: &str) -> Option<String> {
    let letter = |piece| if let Piece::Char(letter) = piece { Some(letter) } else { None };
    pieces(text, false)?.into_iter().map(letter).collect()
}
