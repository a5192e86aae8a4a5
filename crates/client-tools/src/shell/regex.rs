//! Regular expressions as GNU `grep`, `sed` and `awk` match them: the leftmost match, and there the longest.
//!
//! A pattern is compiled to instructions. The search backtracks, but visits each branch at most once per position, so
//! its work is at most the product of both lengths.
//! Back-references and collating elements are not supported. Such a pattern does not compile.

mod compile;

pub(super) use compile::{class, escape};

use super::budget::{MAX_TEXT_BYTES, MAX_WORK, TOO_MUCH_WORK};
use crate::shell::replay_log::ShellFlow;

/// The number of examined characters that count as one step of a script.
pub(super) const WORK_PER_STEP: usize = 512;

/// Takes `cost` from the remaining `work`, and ends the script if there is not enough.
pub(super) fn charge(work: &mut usize, cost: usize) -> ShellFlow<()> {
    *work = work.checked_sub(cost).ok_or(TOO_MUCH_WORK)?;
    Ok(())
}

/// How a pattern is written.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Syntax {
    Fixed,
    Basic,
    Extended,
    /// `grep -P`: the first alternative that matches wins, not the longest.
    Perl,
}

/// The program that reads a pattern. They differ in their backslash escapes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Dialect {
    Grep,
    Sed,
    Awk,
}

/// What a match must cover.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Extent {
    Any,
    Word,
    Line,
}

/// The span of the whole match, then that of each group.
pub(super) type Captures = Vec<Option<(usize, usize)>>;

/// Jumps are relative, so that a piece of code can be moved and repeated.
#[derive(Clone, Copy, Debug)]
enum Instruction {
    Char(char),
    Any,
    /// One character of [`Regex::sets`].
    Set(usize),
    /// A condition on the characters before and after the position.
    Assert(fn(Option<char>, Option<char>) -> bool),
    /// Lookahead or lookbehind: the next `len` instructions match one character each.
    Look {
        behind: bool,
        negated: bool,
        len: usize,
    },
    /// Records the position as the start (even) or the end (odd) of a group.
    Save(usize),
    /// Tries the first target, then the second.
    Split(isize, isize),
    Jump(isize),
}

/// A bracket expression.
#[derive(Clone, Debug, Default)]
struct CharSet {
    negated: bool,
    ranges: Vec<(char, char)>,
    classes: Vec<fn(char) -> bool>,
}

/// A compiled expression.
#[derive(Clone, Debug)]
pub(super) struct Regex {
    code: Vec<Instruction>,
    sets: Vec<CharSet>,
    groups: usize,
    ignores_case: bool,
    wants_longest: bool,
}

impl Regex {
    /// Compiles a POSIX expression; `None` if it is invalid or not simulated.
    pub(super) fn new(text: &str, extended: bool, ignores_case: bool) -> Option<Regex> {
        let syntax = if extended { Syntax::Extended } else { Syntax::Basic };
        Regex::any_of(&[text], syntax, Dialect::Grep, Extent::Any, ignores_case)
    }

    /// The number of its groups.
    pub(super) fn groups(&self) -> usize {
        self.groups
    }

    /// The first match at or after `from`.
    pub(super) fn find(&self, text: &[char], from: usize) -> ShellFlow<Option<Captures>> {
        self.search(text, from, &mut (MAX_WORK as usize * WORK_PER_STEP))
    }

    /// The match that begins with the text, for Slotlab's own patterns.
    pub(super) fn find_at_start(&self, text: &[char]) -> Option<Captures> {
        let mut work = usize::MAX;
        Search::new(self, text, 0).longest_at(0, &mut work).ok()?
    }

    /// Whether a line has a match. The cost is deducted from `work`.
    pub(super) fn matches(&self, text: &str, work: &mut usize) -> ShellFlow<bool> {
        charge(work, text.len())?;
        Ok(self.search(&text.chars().collect::<Vec<_>>(), 0, work)?.is_some())
    }

    /// Like [`Regex::find`], deducting the cost from `work`.
    pub(super) fn search(
        &self,
        text: &[char],
        from: usize,
        work: &mut usize,
    ) -> ShellFlow<Option<Captures>> {
        let mut search = Search::new(self, text, from);
        for start in from..=text.len() {
            if let Some(found) = search.longest_at(start, work)? {
                return Ok(Some(found));
            }
        }
        Ok(None)
    }

    /// Calls `each` with the span and the groups of every match, from left to right. An empty match directly after
    /// another match does not count.
    pub(super) fn each_match(
        &self,
        text: &[char],
        work: &mut usize,
        each: &mut dyn FnMut(usize, usize, &Captures) -> ShellFlow<()>,
    ) -> ShellFlow<()> {
        let (mut at, mut previous_end) = (0, None);
        while let Some(found) = self.search(text, at, work)? {
            let Some((start, end)) = found[0] else { break };
            charge(work, 16)?;
            if start < end || previous_end != Some(end) {
                each(start, end, &found)?;
            }
            previous_end = Some(end);
            at = end + usize::from(start == end);
        }
        Ok(())
    }

    fn accepts(&self, instruction: Instruction, letter: Option<&char>) -> bool {
        let Some(&letter) = letter else { return false };
        let any_case = |fits: &dyn Fn(char) -> bool| {
            fits(letter)
                || self.ignores_case && letter.to_lowercase().chain(letter.to_uppercase()).any(fits)
        };
        match instruction {
            Instruction::Char(wanted) => any_case(&|letter| letter == wanted),
            Instruction::Set(index) => {
                let CharSet { negated, ranges, classes } = &self.sets[index];
                let contains = |letter| {
                    ranges.iter().any(|&(first, last)| (first..=last).contains(&letter))
                        || classes.iter().any(|class| class(letter))
                };
                any_case(&contains) != *negated
            }
            _ => true,
        }
    }
}

/// An entry of the backtracking stack.
enum Backtrack {
    Resume { pc: usize, at: usize },
    Restore { slot: usize, previous: Option<usize> },
}

struct Search<'a> {
    regex: &'a Regex,
    text: &'a [char],
    from: usize,
    slots: Vec<Option<usize>>,
    /// One bit per position and instruction.
    visited: Vec<u8>,
    stack: Vec<Backtrack>,
}

impl<'a> Search<'a> {
    fn new(regex: &'a Regex, text: &'a [char], from: usize) -> Self {
        let slots = vec![None; 2 * regex.groups + 2];
        Search { regex, text, from, slots, visited: Vec::new(), stack: Vec::new() }
    }

    fn longest_at(&mut self, start: usize, work: &mut usize) -> ShellFlow<Option<Captures>> {
        let mut best: Option<(usize, Captures)> = None;
        self.slots[0] = Some(start);
        self.stack.push(Backtrack::Resume { pc: 0, at: start });
        while let Some(next) = self.stack.pop() {
            let end = match next {
                Backtrack::Resume { pc, at } => self.follow(pc, at, work)?,
                Backtrack::Restore { slot, previous } => {
                    self.slots[slot] = previous;
                    None
                }
            };
            let is_longer = |end: &usize| best.as_ref().is_none_or(|(best, _)| best < end);
            let Some(end) = end.filter(is_longer) else { continue };
            self.slots[1] = Some(end);
            best = Some((end, self.slots.chunks(2).map(|span| span[0].zip(span[1])).collect()));
            if !self.regex.wants_longest || end == self.text.len() {
                break;
            }
        }
        Ok(best.map(|(_, captures)| captures))
    }

    /// Follows one path through the instructions. Returns the end position if it matches.
    fn follow(
        &mut self,
        mut pc: usize,
        mut at: usize,
        work: &mut usize,
    ) -> ShellFlow<Option<usize>> {
        let (regex, text) = (self.regex, self.text);
        while let Some(&instruction) = regex.code.get(pc) {
            charge(work, 1)?;
            let mut step = 1;
            match instruction {
                Instruction::Char(_) | Instruction::Any | Instruction::Set(_) => {
                    if !regex.accepts(instruction, text.get(at)) {
                        return Ok(None);
                    }
                    at += 1;
                }
                Instruction::Assert(holds) => {
                    if !holds(text[..at].last().copied(), text.get(at).copied()) {
                        return Ok(None);
                    }
                }
                Instruction::Look { behind, negated, len } => {
                    charge(work, len)?;
                    let start = if behind { at.checked_sub(len) } else { Some(at) };
                    let fits = |start| {
                        (0..len).all(|n| regex.accepts(regex.code[pc + 1 + n], text.get(start + n)))
                    };
                    if start.is_some_and(fits) == negated {
                        return Ok(None);
                    }
                    step += len as isize;
                }
                Instruction::Save(slot) => {
                    let previous = self.slots[slot].replace(at);
                    self.stack.push(Backtrack::Restore { slot, previous });
                }
                Instruction::Split(first, second) => {
                    if !self.visit(pc, at, work)? {
                        return Ok(None);
                    }
                    self.stack.push(Backtrack::Resume { pc: pc.wrapping_add_signed(second), at });
                    step = first;
                }
                Instruction::Jump(offset) => step = offset,
            }
            if MAX_TEXT_BYTES / 8 < self.stack.len() {
                return Err(TOO_MUCH_WORK);
            }
            pc = pc.wrapping_add_signed(step);
        }
        Ok(Some(at))
    }

    /// Whether this is the first visit of a branch at this position.
    fn visit(&mut self, pc: usize, at: usize, work: &mut usize) -> ShellFlow<bool> {
        let row_bytes = self.regex.code.len().div_ceil(8);
        let (byte, bit) = ((at - self.from) * row_bytes + pc / 8, 1 << (pc % 8));
        if self.visited.len() <= byte {
            charge(work, byte + 1 - self.visited.len())?;
            self.visited.resize(byte + 1, 0);
        }
        let is_first = self.visited[byte] & bit == 0;
        self.visited[byte] |= bit;
        Ok(is_first)
    }
}
