//! Evaluates shell arithmetic, `$(( ... ))`, on integers with C's operators.
//!
//! Assignments such as `i++`, `i--` and `i += 1` are supported only as a whole expression, not inside one.

use super::budget::check;
use super::limit::Limit;
use super::state::ShellState;
use crate::shell::replay_log::ShellFlow;

/// The limit on commas and assignments, each of which adds a level of recursion.
const MAX_PARTS: usize = 100;
const MAX_DEPTH: u32 = 50;

/// Evaluates an expression, which may assign to a variable. Returns `None` if it is invalid.
pub(super) fn value(state: &mut ShellState, text: &str) -> ShellFlow<Option<i64>> {
    check(text.matches([',', '=']).count() <= MAX_PARTS, Limit::Levels(MAX_PARTS as u32))?;
    let mut depth = 0;
    let value = evaluate(state, text, &mut depth);
    check(depth <= MAX_DEPTH, Limit::Levels(MAX_DEPTH)).map(|()| value)
}

/// After an error, `depth` is the nesting at which it occurred.
fn evaluate(state: &mut ShellState, text: &str, depth: &mut u32) -> Option<i64> {
    let text = text.trim();
    if text.is_empty() {
        return Some(0);
    }
    if let Some((left, right)) = text.split_once(',') {
        evaluate(state, left, depth)?;
        return evaluate(state, right, depth);
    }
    for (operator, step) in [("++", 1), ("--", -1)] {
        if let Some(name) = text.strip_suffix(operator).filter(|name| is_name(name.trim())) {
            let before = number(state, name.trim());
            state.set(name.trim(), before.wrapping_add(step).to_string());
            return Some(before);
        }
        if let Some(name) = text.strip_prefix(operator).filter(|name| is_name(name.trim())) {
            let after = number(state, name.trim()).wrapping_add(step);
            state.set(name.trim(), after.to_string());
            return Some(after);
        }
    }
    if let Some((left, right)) = text.split_once('=')
        && !right.starts_with('=')
        && !left.ends_with(['=', '!', '<', '>'])
    {
        let name = left.trim_end_matches(['+', '-', '*', '/', '%']).trim();
        if is_name(name) {
            let operator = left.chars().last().filter(|operator| "+-*/%".contains(*operator));
            let right = evaluate(state, right, depth)?;
            let result = match operator {
                Some(operator) => apply(&operator.to_string(), number(state, name), right)?,
                None => right,
            };
            state.set(name, result.to_string());
            return Some(result);
        }
    }
    let mut reader = Reader { state, text: text.as_bytes(), position: 0, depth };
    let value = reader.conditional()?;
    reader.skip_spaces();
    (reader.position == reader.text.len()).then_some(value)
}

fn is_name(text: &str) -> bool {
    super::parse::is_name(text)
}

fn number(state: &ShellState, name: &str) -> i64 {
    if name == "SECONDS" && state.is_bash {
        return state.seconds();
    }
    state.get(name).and_then(|text| text.trim().parse().ok()).unwrap_or(0)
}

/// Binary operators from lowest to highest precedence. Of two with the same prefix, the longer comes first.
const LEVELS: [&[&str]; 10] = [
    &["||"],
    &["&&"],
    &["|"],
    &["^"],
    &["&"],
    &["==", "!="],
    &["<=", ">=", "<", ">"],
    &["<<", ">>"],
    &["+", "-"],
    &["*", "/", "%"],
];

struct Reader<'a> {
    state: &'a ShellState,
    text: &'a [u8],
    position: usize,
    depth: &'a mut u32,
}

impl Reader<'_> {
    fn skip_spaces(&mut self) {
        while self.text.get(self.position).is_some_and(u8::is_ascii_whitespace) {
            self.position += 1;
        }
    }
    fn eat(&mut self, operator: &str) -> bool {
        self.skip_spaces();
        let is_next = self.text[self.position..].starts_with(operator.as_bytes());
        self.position += if is_next { operator.len() } else { 0 };
        is_next
    }
    fn conditional(&mut self) -> Option<i64> {
        *self.depth += 1;
        if MAX_DEPTH < *self.depth {
            return None;
        }
        let test = self.binary(0)?;
        if !self.eat("?") {
            *self.depth -= 1;
            return Some(test);
        }
        let yes = self.conditional()?;
        let no = if self.eat(":") { self.conditional()? } else { return None };
        *self.depth -= 1;
        Some(if test == 0 { no } else { yes })
    }
    fn binary(&mut self, level: usize) -> Option<i64> {
        let Some(operators) = LEVELS.get(level) else { return self.unary() };
        let mut left = self.binary(level + 1)?;
        loop {
            self.skip_spaces();
            let rest = &self.text[self.position..];
            let fits = |operator: &&&str| {
                let longer = ["||", "&&", "<<", ">>"];
                rest.starts_with(operator.as_bytes())
                    && !(operator.len() == 1
                        && longer.iter().any(|two| {
                            two.starts_with(**operator) && rest.starts_with(two.as_bytes())
                        }))
            };
            let Some(operator) = operators.iter().find(fits) else { return Some(left) };
            self.position += operator.len();
            left = apply(operator, left, self.binary(level + 1)?)?;
        }
    }
    fn unary(&mut self) -> Option<i64> {
        self.skip_spaces();
        match *self.text.get(self.position)? {
            b'-' => self.signed(|value| value.wrapping_neg()),
            b'+' => self.signed(|value| value),
            b'!' => self.signed(|value| i64::from(value == 0)),
            b'~' => self.signed(|value| !value),
            b'(' => {
                self.position += 1;
                let value = self.conditional()?;
                self.eat(")").then_some(value)
            }
            _ => self.atom(),
        }
    }
    fn signed(&mut self, operation: fn(i64) -> i64) -> Option<i64> {
        self.position += 1;
        *self.depth += 1;
        if MAX_DEPTH < *self.depth {
            None
        } else {
            self.unary().map(operation).inspect(|_| *self.depth -= 1)
        }
    }
    fn atom(&mut self) -> Option<i64> {
        let rest = &self.text[self.position..];
        let len = rest.iter().take_while(|c| c.is_ascii_alphanumeric() || **c == b'_').count();
        let word = std::str::from_utf8(&rest[..len]).ok()?;
        self.position += len;
        let octal = || word.strip_prefix('0').filter(|rest| !rest.is_empty());
        if let Some(digits) = word.strip_prefix("0x") {
            return i64::from_str_radix(digits, 16).ok();
        }
        match word.as_bytes().first()? {
            b'0'..=b'9' => match octal() {
                Some(digits) => i64::from_str_radix(digits, 8).ok(),
                None => word.parse().ok(),
            },
            _ if self.eat("[") => self.element(word),
            _ => Some(number(self.state, word)),
        }
    }
    /// The rest of `name[index]`. An unset element is 0.
    fn element(&mut self, name: &str) -> Option<i64> {
        let index = usize::try_from(self.conditional()?).ok()?;
        let text = self.state.variables.get(name).and_then(|it| it.values.get(index));
        let value = text.and_then(|it| it.trim().parse().ok()).unwrap_or(0);
        self.eat("]").then_some(value)
    }
}

fn apply(operator: &str, a: i64, b: i64) -> Option<i64> {
    let truth = |condition: bool| Some(i64::from(condition));
    match operator {
        "||" => truth(a != 0 || b != 0),
        "&&" => truth(a != 0 && b != 0),
        "|" => Some(a | b),
        "^" => Some(a ^ b),
        "&" => Some(a & b),
        "==" => truth(a == b),
        "!=" => truth(a != b),
        "<=" => truth(a <= b),
        ">=" => truth(a >= b),
        "<" => truth(a < b),
        ">" => truth(a > b),
        "<<" => Some(a.wrapping_shl(b as u32)),
        ">>" => Some(a.wrapping_shr(b as u32)),
        "+" => Some(a.wrapping_add(b)),
        "-" => Some(a.wrapping_sub(b)),
        "*" => Some(a.wrapping_mul(b)),
        "/" => a.checked_div(b),
        "%" => a.checked_rem(b),
        _ => None,
    }
}
