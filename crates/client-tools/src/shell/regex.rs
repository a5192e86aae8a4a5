//! Regular expressions as `grep`, `sed` and `awk` have them, in both dialects.
//!
//! It tries one way after the other, up to a bound: a pattern that would take for ever matches nothing.

use super::budget::LONGEST;
use super::pattern;
use std::cell::Cell;

/// The most steps of one search.
const MOST: u32 = 50_000;
/// The most letters of a pattern, and the most steps that wait for each other: each is a level of the stack.
const DEEPEST: usize = 1000;

#[derive(Clone, Debug)]
enum Node {
    Letter(char),
    Any,
    Set(Vec<char>),
    Start,
    End,
    /// `\1` is its number; alternatives.
    Group(usize, Vec<Vec<Node>>),
    Repeat(Box<Node>, usize, usize),
}

/// Where the whole match is, and each group.
pub(super) type Captures = Vec<Option<(usize, usize)>>;

/// A compiled expression.
#[derive(Clone, Debug)]
pub(super) struct Regex {
    ways: Vec<Vec<Node>>,
    groups: usize,
    ignores_case: bool,
}

impl Regex {
    /// Reads an expression; `None` if it is none.
    pub(super) fn new(text: &str, extended: bool, ignores_case: bool) -> Option<Regex> {
        let text: Vec<char> = if ignores_case {
            text.to_lowercase().chars().collect()
        } else {
            text.chars().collect()
        };
        if DEEPEST < text.len() {
            return None;
        }
        let mut reader = Reader { text, at: 0, extended, groups: 0, depth: 0 };
        let ways = reader.ways()?;
        (reader.at == reader.text.len()).then_some(Regex {
            ways,
            groups: reader.groups,
            ignores_case,
        })
    }
    /// The first match at or behind `from`.
    pub(super) fn find(&self, text: &[char], from: usize) -> Option<Captures> {
        let lower: Vec<char>;
        let text = if self.ignores_case {
            lower = text.iter().map(|c| c.to_lowercase().next().unwrap_or(*c)).collect();
            &lower
        } else {
            text
        };
        let search = Search { text, steps: Cell::new(0), depth: Cell::new(0) };
        (from..=text.len()).find_map(|at| {
            let mut found: Captures = vec![None; self.groups + 1];
            let mut end = None;
            let hit = self.ways.iter().any(|way| {
                search.run(way, at, &mut found, &mut |to, _| {
                    end = Some(to);
                    true
                })
            });
            found[0] = end.map(|end| (at, end));
            hit.then_some(found)
        })
    }
    /// Whether a line has a match.
    pub(super) fn is_in(&self, text: &str) -> bool {
        self.find(&text.chars().collect::<Vec<_>>(), 0).is_some()
    }
    /// The line with the first match replaced, or with all; and whether there was one.
    pub(super) fn replace(&self, text: &str, to: &str, all: bool) -> (String, bool) {
        let text: Vec<char> = text.chars().collect();
        let (mut out, mut at, mut hit) = (String::new(), 0, false);
        while let Some(found) = self.find(&text, at) {
            let Some((from, end)) = found[0] else { break };
            hit = true;
            out.extend(&text[at..from]);
            fill(to, &text, &found, &mut out);
            at = end;
            if from == end {
                out.extend(text.get(at));
                at += 1;
            }
            if !all || text.len() < at || LONGEST < out.len() {
                break;
            }
        }
        out.extend(text.get(at..).unwrap_or_default());
        (out, hit)
    }
}

/// `&` and `\1` in what a match is replaced by.
fn fill(to: &str, text: &[char], found: &Captures, out: &mut String) {
    let mut letters = to.chars();
    while let Some(letter) = letters.next()
        && out.len() <= LONGEST
    {
        let group = match letter {
            '&' => Some(0),
            '\\' => match letters.next() {
                Some(digit @ '0'..='9') => Some(digit as usize - '0' as usize),
                Some(other) => {
                    out.push(super::syntax::unescaped(other));
                    None
                }
                None => None,
            },
            _ => {
                out.push(letter);
                None
            }
        };
        if let Some((from, end)) = group.and_then(|group| *found.get(group)?) {
            out.extend(&text[from..end]);
        }
    }
}

struct Search<'a> {
    text: &'a [char],
    steps: Cell<u32>,
    depth: Cell<usize>,
}

type Next<'a> = &'a mut dyn FnMut(usize, &mut Captures) -> bool;

impl Search<'_> {
    fn run(&self, nodes: &[Node], at: usize, found: &mut Captures, next: Next<'_>) -> bool {
        self.steps.set(self.steps.get() + 1);
        if MOST < self.steps.get() || DEEPEST < self.depth.get() {
            return false;
        }
        self.depth.set(self.depth.get() + 1);
        let hit = self.step(nodes, at, found, next);
        self.depth.set(self.depth.get() - 1);
        hit
    }

    fn step(&self, nodes: &[Node], at: usize, found: &mut Captures, next: Next<'_>) -> bool {
        let Some((node, rest)) = nodes.split_first() else { return next(at, found) };
        let letter = self.text.get(at);
        match node {
            Node::Letter(wanted) => letter == Some(wanted) && self.run(rest, at + 1, found, next),
            Node::Any => letter.is_some() && self.run(rest, at + 1, found, next),
            Node::Set(set) => {
                letter.is_some_and(|letter| pattern::set(set, *letter).is_some_and(|(_, is)| is))
                    && self.run(rest, at + 1, found, next)
            }
            Node::Start => at == 0 && self.run(rest, at, found, next),
            Node::End => at == self.text.len() && self.run(rest, at, found, next),
            Node::Group(number, ways) => ways.iter().any(|way| {
                self.run(way, at, found, &mut |to, found| {
                    let before = found[*number].replace((at, to));
                    let hit = self.run(rest, to, found, next);
                    if !hit {
                        found[*number] = before;
                    }
                    hit
                })
            }),
            Node::Repeat(node, least, most) => {
                self.repeat(node, (*least, *most), rest, at, found, next)
            }
        }
    }

    /// As often as it goes first, then less.
    fn repeat(
        &self,
        node: &Node,
        (least, most): (usize, usize),
        rest: &[Node],
        at: usize,
        found: &mut Captures,
        next: Next<'_>,
    ) -> bool {
        // What takes one letter needs no way back into it, and no stack.
        if let Node::Letter(_) | Node::Any | Node::Set(_) = node {
            let one = std::slice::from_ref(node);
            let fits = |at: &usize| self.run(one, *at, &mut Vec::new(), &mut |_, _| true);
            let count = (at..self.text.len()).take(most).take_while(fits).count();
            return (least..=count).rev().any(|count| self.run(rest, at + count, found, next));
        }
        let one = std::slice::from_ref(node);
        let more = 0 < most
            && self.run(one, at, found, &mut |to, found| {
                let left = (least.saturating_sub(1), most - 1);
                to != at && self.repeat(node, left, rest, to, found, next)
            });
        more || least == 0 && self.run(rest, at, found, next)
    }
}

struct Reader {
    text: Vec<char>,
    at: usize,
    extended: bool,
    groups: usize,
    depth: u32,
}

impl Reader {
    /// Whether a sign that the dialects write differently comes next; it is taken.
    fn sign(&mut self, sign: char) -> bool {
        let there = if self.extended {
            self.text.get(self.at) == Some(&sign)
        } else {
            self.text[self.at..].starts_with(&['\\', sign])
        };
        self.at += if there { 2 - usize::from(self.extended) } else { 0 };
        there
    }
    fn ways(&mut self) -> Option<Vec<Vec<Node>>> {
        self.depth += 1;
        if 20 < self.depth {
            return None;
        }
        let mut ways = vec![Vec::new()];
        while self.at < self.text.len() {
            if self.sign('|') {
                ways.push(Vec::new());
                continue;
            }
            let before = self.at;
            if self.sign(')') {
                self.at = before;
                break;
            }
            let way = ways.last_mut()?;
            let node = self.node(way.is_empty())?;
            way.push(self.repeated(node)?);
        }
        self.depth -= 1;
        Some(ways)
    }
    fn node(&mut self, first: bool) -> Option<Node> {
        if self.sign('(') {
            self.groups += 1;
            let number = self.groups;
            let ways = self.ways()?;
            return self.sign(')').then_some(Node::Group(number, ways));
        }
        let letter = *self.text.get(self.at)?;
        self.at += 1;
        Some(match letter {
            '.' => Node::Any,
            '^' if first || self.extended => Node::Start,
            '$' if self.at == self.text.len()
                || self.extended
                || self.text[self.at..].starts_with(&['\\', ')']) =>
            {
                Node::End
            }
            '[' => {
                let rest = &self.text[self.at - 1..];
                let (len, _) = pattern::set(rest, '\0')?;
                let set = rest[..len].to_vec();
                self.at += len - 1;
                Node::Set(set)
            }
            '\\' => {
                let next = *self.text.get(self.at)?;
                self.at += 1;
                let class = |text: &str| Node::Set(text.chars().collect());
                match next {
                    'd' => class("[0-9]"),
                    's' => class("[[:space:]]"),
                    'S' => class("[![:space:]]"),
                    'w' => class("[[:alnum:]_]"),
                    'n' => Node::Letter('\n'),
                    't' => Node::Letter('\t'),
                    other => Node::Letter(other),
                }
            }
            other => Node::Letter(other),
        })
    }
    fn repeated(&mut self, node: Node) -> Option<Node> {
        let times = if self.text.get(self.at) == Some(&'*') {
            self.at += 1;
            (0, usize::MAX)
        } else if self.sign('+') {
            (1, usize::MAX)
        } else if self.sign('?') {
            (0, 1)
        } else if self.sign('{') {
            let rest: String =
                self.text[self.at..].iter().take_while(|c| !"\\}".contains(**c)).collect();
            self.at += rest.chars().count();
            if !self.sign('}') {
                return None;
            }
            match rest.split_once(',') {
                None => (rest.parse().ok()?, rest.parse().ok()?),
                Some((least, "")) => (least.parse().ok()?, usize::MAX),
                Some((least, most)) => (least.parse().ok()?, most.parse().ok()?),
            }
        } else {
            return Some(node);
        };
        self.repeated(Node::Repeat(Box::new(node), times.0, times.1))
    }
}
