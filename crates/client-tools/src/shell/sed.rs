//! `sed`: substitutions, deletions and prints, for some lines or all.
//!
//! Absent: the hold space, branches, reading and writing of files.

use super::budget::afford;
use super::regex::Regex;
use super::tape::ShellFlow;

#[derive(Clone, Debug)]
enum Line {
    Number(usize),
    Last,
    Like(Regex),
}

#[derive(Clone, Debug)]
enum Does {
    Replace {
        regex: Regex,
        to: String,
        all: bool,
        prints: bool,
    },
    Delete,
    Print,
    Quit,
    /// `a`, `i`, `c` and their text.
    Add(char, String),
}

/// A command, and for which lines it is.
#[derive(Clone, Debug)]
pub(super) struct SedCommand {
    from: Option<Line>,
    to: Option<Line>,
    negated: bool,
    does: Does,
}

/// Reads a script; `None` if it has something that is not known here.
pub(super) fn read(script: &str, extended: bool) -> Option<Vec<SedCommand>> {
    let mut reader = Reader { text: script.chars().collect(), at: 0, extended };
    let mut commands = Vec::new();
    loop {
        while reader
            .peek()
            .is_some_and(|letter| letter.is_whitespace() || letter == ';' || letter == '}')
        {
            reader.at += 1;
        }
        if reader.peek().is_none() {
            return Some(commands);
        }
        commands.push(reader.command()?);
    }
}

struct Reader {
    text: Vec<char>,
    at: usize,
    extended: bool,
}

impl Reader {
    fn peek(&self) -> Option<char> {
        self.text.get(self.at).copied()
    }
    fn takes(&mut self, letter: char) -> bool {
        let there = self.peek() == Some(letter);
        self.at += usize::from(there);
        there
    }
    fn command(&mut self) -> Option<SedCommand> {
        let from = self.line()?;
        let to = if self.takes(',') { self.line()? } else { None };
        while self.takes(' ') {}
        let negated = self.takes('!');
        let letter = self.peek()?;
        self.at += 1;
        let does = match letter {
            's' => {
                let sign = self.peek()?;
                self.at += 1;
                let (wanted, to) = (self.until(sign)?, self.until(sign)?);
                let (mut all, mut prints, mut ignores_case) = (false, false, false);
                while let Some(flag) = self.peek().filter(char::is_ascii_alphanumeric) {
                    self.at += 1;
                    all |= flag == 'g';
                    prints |= flag == 'p';
                    ignores_case |= flag == 'I' || flag == 'i';
                }
                let regex = Regex::new(&wanted, self.extended, ignores_case)?;
                Does::Replace { regex, to, all, prints }
            }
            'd' => Does::Delete,
            'p' => Does::Print,
            'q' => Does::Quit,
            'a' | 'i' | 'c' => {
                while self.peek().is_some_and(|letter| letter == '\\' || letter.is_whitespace()) {
                    self.at += 1;
                }
                let text: String =
                    self.text[self.at..].iter().take_while(|c| **c != '\n').collect();
                self.at += text.chars().count();
                Does::Add(letter, text)
            }
            _ => return None,
        };
        Some(SedCommand { from, to, negated, does })
    }
    /// `3`, `$`, `/x/`, or nothing.
    fn line(&mut self) -> Option<Option<Line>> {
        Some(match self.peek()? {
            '$' => {
                self.at += 1;
                Some(Line::Last)
            }
            '/' => {
                self.at += 1;
                let wanted = self.until('/')?;
                Some(Line::Like(Regex::new(&wanted, self.extended, false)?))
            }
            digit if digit.is_ascii_digit() => {
                let digits: String =
                    self.text[self.at..].iter().take_while(|c| c.is_ascii_digit()).collect();
                self.at += digits.len();
                Some(Line::Number(digits.parse().ok()?))
            }
            _ => None,
        })
    }
    /// The text up to a sign, which a backslash keeps from ending it.
    fn until(&mut self, sign: char) -> Option<String> {
        let mut text = String::new();
        loop {
            let letter = self.peek()?;
            self.at += 1;
            match letter {
                _ if letter == sign => return Some(text),
                '\\' => {
                    let next = self.peek()?;
                    self.at += 1;
                    if next != sign {
                        text.push('\\');
                    }
                    text.push(next);
                }
                _ => text.push(letter),
            }
        }
    }
}

/// What a script makes of a text.
pub(super) fn run(commands: &[SedCommand], text: &str, quiet: bool) -> ShellFlow<String> {
    let mut out = String::new();
    let mut inside = vec![false; commands.len()];
    let lines: Vec<&str> = text.lines().collect();
    'lines: for (at, line) in lines.iter().enumerate() {
        let is = |wanted: &Line, line: &str| match wanted {
            Line::Number(number) => *number == at + 1,
            Line::Last => at + 1 == lines.len(),
            Line::Like(regex) => regex.is_in(line),
        };
        let (mut line, mut after, mut quits) = ((*line).to_owned(), String::new(), false);
        for (command, inside) in commands.iter().zip(&mut inside) {
            let chosen = match (&command.from, &command.to) {
                (None, _) => true,
                (Some(from), None) => is(from, &line),
                (Some(from), Some(to)) => {
                    let began = *inside || is(from, &line);
                    let over = matches!(to, Line::Number(number) if *number <= at + 1);
                    let ends = if *inside { is(to, &line) || over } else { over };
                    *inside = began && !ends;
                    began
                }
            };
            if chosen == command.negated {
                continue;
            }
            match &command.does {
                Does::Replace { regex, to, all, prints } => {
                    let (new, hit) = regex.replace(&line, to, *all);
                    line = new;
                    if hit && *prints {
                        out += &format!("{line}\n");
                    }
                }
                Does::Delete => continue 'lines,
                Does::Print => out += &format!("{line}\n"),
                Does::Quit => quits = true,
                Does::Add('i', text) => out += &format!("{text}\n"),
                Does::Add('c', text) => line.clone_from(text),
                Does::Add(_, text) => after += &format!("{text}\n"),
            }
            afford(out.len() + line.len())?;
        }
        if !quiet {
            out += &format!("{line}\n");
        }
        out += &after;
        if quits {
            break;
        }
    }
    Ok(out)
}
