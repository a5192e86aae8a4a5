//! The `expr` command, which evaluates arithmetic, comparisons and pattern matches. Integers are limited to 64 bits.

use super::tool::{Tool, ToolResult, require, supported};
use crate::shell::regex::Regex;

/// Binary operators, from the loosest to the tightest.
const LEVELS: [&str; 6] = ["|", "&", "< <= = == != >= >", "+ -", "* / %", ":"];
/// Limits the recursion, because each word can add a level.
const MAX_WORDS: usize = 100;

pub(super) fn expr(tool: &mut Tool, words: &[String]) -> ToolResult {
    require(words.len() <= MAX_WORDS && !words.first().is_some_and(|it| it.starts_with("--")))?;
    let mut parser = Parser { tool, words };
    let value = parser.binary(0)?;
    require(parser.words.is_empty())?;
    tool.status = i32::from(is_null(&value));
    tool.print_line(&value)
}

fn is_integer(text: &str) -> bool {
    let digits = text.strip_prefix('-').unwrap_or(text);
    !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_null(text: &str) -> bool {
    text.is_empty() || is_integer(text) && text.parse() == Ok(0)
}

struct Parser<'a, 'b> {
    tool: &'a mut Tool<'b>,
    words: &'a [String],
}

impl<'a> Parser<'a, '_> {
    fn next(&mut self) -> ToolResult<&'a str> {
        supported(self.words.split_off_first().map(String::as_str))
    }

    fn binary(&mut self, min_level: usize) -> ToolResult<String> {
        let mut left = self.operand()?;
        while let Some(word) = self.words.first()
            && let Some(level) = LEVELS.iter().position(|all| all.split(' ').any(|it| it == word))
            && min_level <= level
        {
            let operator = self.next()?;
            let right = self.binary(level + 1);
            // The real program does not evaluate a side that cannot change the result.
            require(1 < level || self.tool.status == 0)?;
            left = self.apply(left, operator, right?)?;
        }
        Ok(left)
    }

    fn operand(&mut self) -> ToolResult<String> {
        Ok(match self.next()? {
            "(" => {
                let value = self.binary(0)?;
                require(self.next()? == ")").map(|()| value)?
            }
            ")" => return supported(None),
            "+" => self.next()?.to_owned(),
            "length" => self.operand()?.chars().count().to_string(),
            "match" => {
                let (text, pattern) = (self.operand()?, self.operand()?);
                self.apply(text, ":", pattern)?
            }
            "index" => {
                let (text, wanted) = (self.operand()?, self.operand()?);
                self.tool.charge(text.len().saturating_mul(wanted.len()))?;
                text.chars().position(|c| wanted.contains(c)).map_or(0, |at| at + 1).to_string()
            }
            "substr" => {
                let (text, start, len) = (self.operand()?, self.operand()?, self.operand()?);
                let start = start.parse::<usize>().ok().and_then(|start| start.checked_sub(1));
                text.chars()
                    .skip(start.unwrap_or(text.len()))
                    .take(len.parse().unwrap_or(0))
                    .collect()
            }
            word => word.to_owned(),
        })
    }

    fn apply(&mut self, left: String, operator: &str, right: String) -> ToolResult<String> {
        match operator {
            "|" => {
                return Ok([left, right].into_iter().find(|it| !is_null(it)).unwrap_or("0".into()));
            }
            "&" => return Ok(if is_null(&left) || is_null(&right) { "0".into() } else { left }),
            ":" => return self.matched(&left, &right),
            _ => {}
        }
        let numbers = if is_integer(&left) && is_integer(&right) {
            Some(supported(left.parse::<i64>().ok().zip(right.parse::<i64>().ok()))?)
        } else {
            None
        };
        let order = numbers.map_or_else(|| left.cmp(&right), |(a, b)| a.cmp(&b));
        let value = match (operator, numbers) {
            ("=" | "==", _) => Some(order.is_eq().into()),
            ("!=", _) => Some(order.is_ne().into()),
            ("<", _) => Some(order.is_lt().into()),
            ("<=", _) => Some(order.is_le().into()),
            (">", _) => Some(order.is_gt().into()),
            (">=", _) => Some(order.is_ge().into()),
            (_, None) => return Err(self.tool.fail(2, "non-integer argument")),
            ("/" | "%", Some((_, 0))) => return Err(self.tool.fail(2, "division by zero")),
            ("+", Some((a, b))) => a.checked_add(b),
            ("-", Some((a, b))) => a.checked_sub(b),
            ("*", Some((a, b))) => a.checked_mul(b),
            ("/", Some((a, b))) => a.checked_div(b),
            (_, Some((a, b))) => a.checked_rem(b),
        };
        Ok(supported(value)?.to_string())
    }

    /// The first group of a match at the start of the text; without groups, the match's length.
    fn matched(&mut self, text: &str, pattern: &str) -> ToolResult<String> {
        let regex = supported(Regex::new(pattern, false, false))?;
        let letters: Vec<char> = text.chars().collect();
        let found = regex.search(&letters, 0, &mut self.tool.work_left)?;
        let found = found.filter(|found| matches!(found[0], Some((0, _))));
        let (start, end) = found.and_then(|it| it[regex.groups().min(1)]).unwrap_or((0, 0));
        Ok(if regex.groups() == 0 { end.to_string() } else { letters[start..end].iter().collect() })
    }
}
