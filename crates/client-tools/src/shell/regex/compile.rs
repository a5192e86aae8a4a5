//! Compiles a regular expression to instructions. An invalid or unsupported pattern gives `None`.

use super::Instruction::{self, Any, Assert, Char, Jump, Look, Save, Set, Split};
use super::{CharSet, Dialect, Extent, Regex, Syntax};

const MAX_INSTRUCTIONS: usize = 4000;
/// The limit on nested groups, each of which adds a level of recursion.
const MAX_DEPTH: u32 = 20;

const START: Instruction = Assert(|before, _| before.is_none());
const END: Instruction = Assert(|_, after| after.is_none());

type Code = Vec<Instruction>;

fn is_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

fn is_in_word(letter: Option<char>) -> bool {
    letter.is_some_and(is_word)
}

impl Regex {
    /// An expression that matches where any of these patterns does.
    pub(in crate::shell) fn any_of(
        patterns: &[&str],
        syntax: Syntax,
        dialect: Dialect,
        extent: Extent,
        ignores_case: bool,
    ) -> Option<Regex> {
        let mut compiler =
            Compiler { rest: "", syntax, dialect, sets: Vec::new(), groups: 0, depth: 0 };
        let mut code = None;
        for pattern in patterns {
            compiler.rest = Some(*pattern).filter(|text| text.len() <= MAX_INSTRUCTIONS)?;
            let next = match syntax {
                Syntax::Fixed => pattern.chars().map(Char).collect(),
                _ => compiler.alternatives().filter(|_| compiler.rest.is_empty())?,
            };
            code = Some(alternate(code, next)?);
        }
        let code = code.unwrap_or_else(|| vec![Assert(|_, _| false)]);
        let code = match extent {
            Extent::Any => code,
            Extent::Line => around(START, &code, END),
            Extent::Word => {
                around(Assert(|a, _| !is_in_word(a)), &code, Assert(|_, b| !is_in_word(b)))
            }
        };
        let Compiler { sets, groups, .. } = compiler;
        Some(Regex { code, sets, groups, ignores_case, wants_longest: syntax != Syntax::Perl })
    }
}

fn around(before: Instruction, code: &[Instruction], after: Instruction) -> Code {
    [&[before], code, &[after]].concat()
}

fn alternate(first: Option<Code>, second: Code) -> Option<Code> {
    let Some(first) = first else { return Some(second) };
    let split = Split(1, first.len() as isize + 2);
    let mut code = around(split, &first, Jump(second.len() as isize + 1));
    code.extend(second);
    (code.len() <= MAX_INSTRUCTIONS).then_some(code)
}

fn repeat(atom: &[Instruction], min: usize, max: Option<usize>, lazy: bool) -> Option<Code> {
    let copies = max.unwrap_or(min);
    if copies < min || MAX_INSTRUCTIONS < copies.saturating_mul(atom.len() + 1) {
        return None;
    }
    let len = atom.len() as isize;
    let optional = |skip| if lazy { Split(skip, 1) } else { Split(1, skip) };
    let mut code = atom.repeat(min);
    for left in (1..=copies - min).rev() {
        code.push(optional(left as isize * (len + 1)));
        code.extend(atom);
    }
    if max.is_none() {
        code.extend(around(optional(len + 2), atom, Jump(-len - 1)));
    }
    Some(code)
}

/// The test for a character class, such as `digit` in `[[:digit:]]`.
pub(in crate::shell) fn class(name: &str) -> Option<fn(char) -> bool> {
    Some(match name {
        "alnum" => char::is_alphanumeric,
        "alpha" => char::is_alphabetic,
        "blank" => |c| c == ' ' || c == '\t',
        "cntrl" => char::is_control,
        "digit" => |c| c.is_ascii_digit(),
        "graph" => |c| !c.is_control() && !c.is_whitespace(),
        "lower" => char::is_lowercase,
        "print" => |c| !c.is_control(),
        "punct" => |c| !c.is_control() && !c.is_whitespace() && !c.is_alphanumeric(),
        "space" => char::is_whitespace,
        "upper" => char::is_uppercase,
        "xdigit" => |c| c.is_ascii_hexdigit(),
        _ => return None,
    })
}

/// The character that the text after a backslash stands for, and its length: `n`, `x1b`, and with `octal` also `033`.
pub(in crate::shell) fn escape(text: &str, octal: bool) -> Option<(char, usize)> {
    let number = |skip: usize, radix, max| {
        let digits = text[skip..].chars().take(max).take_while(|c| c.is_digit(radix)).count();
        let code = u8::from_str_radix(&text[skip..skip + digits], radix).ok()?;
        code.is_ascii().then_some((char::from(code), skip + digits))
    };
    match text.chars().next()? {
        'x' => number(1, 16, 2),
        '0'..='7' if octal => number(0, 8, 3),
        letter => Some((char::from(b"\n\t\r\x07\x0c\x0b"["ntrafv".find(letter)?]), 1)),
    }
}

struct Compiler<'a> {
    rest: &'a str,
    syntax: Syntax,
    dialect: Dialect,
    sets: Vec<CharSet>,
    groups: usize,
    depth: u32,
}

impl<'a> Compiler<'a> {
    fn next(&mut self) -> Option<char> {
        let letter = self.rest.chars().next()?;
        self.rest = &self.rest[letter.len_utf8()..];
        Some(letter)
    }
    fn take(&mut self, text: &str) -> bool {
        self.rest.strip_prefix(text).map(|rest| self.rest = rest).is_some()
    }
    /// If `operator` comes next, the text after it. In the basic syntax it needs a backslash.
    fn after(&self, operator: char) -> Option<&'a str> {
        let backslash = if self.syntax == Syntax::Basic { "\\" } else { "" };
        self.rest.strip_prefix(backslash)?.strip_prefix(operator)
    }
    fn operator(&mut self, operator: char) -> bool {
        self.after(operator).map(|rest| self.rest = rest).is_some()
    }
    fn branch_ends(&self) -> bool {
        self.rest.is_empty() || self.after('|').is_some() || self.after(')').is_some()
    }

    fn alternatives(&mut self) -> Option<Code> {
        let mut code = self.branch()?;
        while self.operator('|') {
            code = alternate(Some(code), self.branch()?)?;
        }
        Some(code)
    }

    fn branch(&mut self) -> Option<Code> {
        let mut code = if self.take("^") { vec![START] } else { Vec::new() };
        while !self.branch_ends() {
            let mut atom = self.atom()?;
            while let Some((min, max)) = self.quantifier() {
                let is_perl = self.syntax == Syntax::Perl;
                if matches!(atom[..], [Assert(_)]) || is_perl && self.rest.starts_with('+') {
                    return None;
                }
                atom = repeat(&atom, min, max, is_perl && self.take("?"))?;
            }
            code.extend(atom);
            if MAX_INSTRUCTIONS < code.len() {
                return None;
            }
        }
        Some(code)
    }

    /// Reads `*`, `+`, `?` or `{m,n}` as the minimum and the maximum count; no maximum means unbounded.
    fn quantifier(&mut self) -> Option<(usize, Option<usize>)> {
        if self.take("*") {
            return Some((0, None));
        } else if self.operator('+') {
            return Some((1, None));
        } else if self.operator('?') {
            return Some((0, Some(1)));
        }
        let close = if self.syntax == Syntax::Basic { "\\}" } else { "}" };
        let (inside, rest) = self.after('{')?.split_once(close)?;
        let bounds = match inside.split_once(',') {
            None => (inside.parse().ok()?, inside.parse().ok()),
            Some(("", max)) if self.syntax != Syntax::Perl => (0, Some(max.parse().ok()?)),
            Some((min, "")) => (min.parse().ok()?, None),
            Some((min, max)) => (min.parse().ok()?, Some(max.parse().ok()?)),
        };
        self.rest = rest;
        Some(bounds)
    }

    fn atom(&mut self) -> Option<Code> {
        if self.operator('(') {
            return self.group();
        }
        let is_basic = self.syntax == Syntax::Basic;
        // A brace that begins no interval is literal, as in the hash tag `{user}`; sed refuses it.
        let bad_brace = self.after('{').is_some_and(|rest| {
            is_basic
                || self.dialect == Dialect::Sed
                || rest.starts_with(|c: char| c.is_ascii_digit() || c == ',' || c == '}')
        });
        if bad_brace || self.after('+').is_some() || self.after('?').is_some() {
            return None;
        }
        Some(vec![match self.next()? {
            '.' => Any,
            '*' if !is_basic => return None,
            '^' if !is_basic => START,
            '$' if !is_basic || self.branch_ends() => END,
            '[' => self.bracket()?,
            '\\' => self.backslash()?,
            other => Char(other),
        }])
    }

    fn group(&mut self) -> Option<Code> {
        let is_perl = self.syntax == Syntax::Perl;
        let kind = ["?:", "?=", "?!", "?<=", "?<!"].into_iter().find(|it| is_perl && self.take(it));
        self.groups += 1;
        self.depth += 1;
        if MAX_DEPTH < self.depth {
            return None;
        }
        let slot = 2 * self.groups;
        let mut code = self.alternatives().filter(|_| self.operator(')'))?;
        self.depth -= 1;
        let kind = match kind {
            None => return Some(around(Save(slot), &code, Save(slot + 1))),
            Some("?:") => return Some(code),
            Some(kind) => kind,
        };
        let is_plain = code.iter().all(|it| matches!(it, Char(_) | Any | Set(_)));
        let (behind, negated) = (kind.contains('<'), kind.contains('!'));
        code.insert(0, Look { behind, negated, len: code.len() });
        is_plain.then_some(code)
    }

    fn set(&mut self, set: CharSet) -> Instruction {
        self.sets.push(set);
        Set(self.sets.len() - 1)
    }

    /// `\w`, `\s` and Perl's `\d`.
    fn shorthand(&self, letter: char) -> Option<fn(char) -> bool> {
        match letter {
            'w' => Some(is_word),
            's' => class("space"),
            'd' if self.syntax == Syntax::Perl => class("digit"),
            _ => None,
        }
    }

    /// `\t` and the like, after the backslash. Without `-P`, grep has none.
    fn control(&mut self) -> Option<char> {
        let is_known = self.dialect != Dialect::Grep || self.syntax == Syntax::Perl;
        let (letter, len) = escape(self.rest, self.dialect == Dialect::Awk).filter(|_| is_known)?;
        self.rest = &self.rest[len..];
        Some(letter)
    }

    fn backslash(&mut self) -> Option<Instruction> {
        if let Some(letter) = self.control() {
            return Some(Char(letter));
        }
        let letter = self.next()?;
        if let Some(class) = self.shorthand(letter.to_ascii_lowercase()) {
            let negated = letter.is_ascii_uppercase();
            return Some(self.set(CharSet { negated, ranges: Vec::new(), classes: vec![class] }));
        }
        let is_perl = self.syntax == Syntax::Perl;
        let boundary = if self.dialect == Dialect::Awk { 'y' } else { 'b' };
        Some(match letter {
            _ if letter == boundary => Assert(|a, b| is_in_word(a) != is_in_word(b)),
            'B' => Assert(|a, b| is_in_word(a) == is_in_word(b)),
            'K' if is_perl => Save(0),
            _ if is_perl => (!letter.is_alphanumeric()).then_some(Char(letter))?,
            '<' => Assert(|a, b| !is_in_word(a) && is_in_word(b)),
            '>' => Assert(|a, b| is_in_word(a) && !is_in_word(b)),
            '`' => START,
            '\'' => END,
            '0'..='9' => return None,
            'b' | 'c' | 'd' | 'o' | 'x' if self.dialect != Dialect::Grep => return None,
            other => Char(other),
        })
    }

    /// Parses a bracket expression after its `[`.
    fn bracket(&mut self) -> Option<Instruction> {
        // `[:digit:]` for `[[:digit:]]` is a mistake that the real programs point out.
        let inside = self.rest.split(']').next()?;
        if 1 < inside.len() && inside.starts_with(':') && inside.ends_with(':') {
            return None;
        }
        let mut set = CharSet { negated: self.take("^"), ..CharSet::default() };
        while set.ranges.len() + set.classes.len() == 0 || !self.take("]") {
            let escaped = self.rest.strip_prefix('\\').filter(|_| self.syntax == Syntax::Perl);
            if let Some(class) = escaped.and_then(|rest| self.shorthand(rest.chars().next()?)) {
                set.classes.push(class);
                self.rest = &self.rest[2..];
            } else if self.take("[:") {
                let (name, rest) = self.rest.split_once(":]")?;
                set.classes.push(class(name)?);
                self.rest = rest;
            } else {
                let first = self.member()?;
                let is_range = !self.rest.starts_with("-]") && self.take("-");
                let last = if is_range { self.member()? } else { first };
                set.ranges.push((first <= last).then_some((first, last))?);
            }
        }
        Some(self.set(set))
    }

    /// One character in brackets. In POSIX a backslash stands for itself there.
    fn member(&mut self) -> Option<char> {
        let backslash_escapes = self.dialect == Dialect::Awk || self.syntax == Syntax::Perl;
        match self.next()? {
            '[' if self.rest.starts_with(['.', '=', ':']) => None,
            '\\' if backslash_escapes => {
                self.control().or_else(|| self.next().filter(|c| !c.is_alphanumeric()))
            }
            '\\' => self.control().or(Some('\\')),
            other => Some(other),
        }
    }
}
