//! The values of `awk`, how they convert and compare, and how a text is split into them.

use crate::shell::regex::{Dialect, Extent, Regex, Syntax};
use crate::shell::text::format::{Conversion, number_prefix};
use crate::shell::text::tool::{Tool, ToolResult, supported};
use std::cmp::Ordering;

/// The work of keeping one field or array element, apart from its text.
pub(super) const WORK_PER_ITEM: usize = 64;

#[derive(Clone, Default)]
pub(super) enum Value {
    /// Both 0 and the empty string.
    #[default]
    Unset,
    /// Always finite.
    Number(f64),
    Text(String),
    /// A text from outside the program. It compares as a number if it looks like one.
    Input(String),
}

impl From<bool> for Value {
    fn from(holds: bool) -> Value {
        Value::Number(u8::from(holds).into())
    }
}

impl From<usize> for Value {
    fn from(count: usize) -> Value {
        Value::Number(count as f64)
    }
}

impl Value {
    pub(super) fn number(&self) -> f64 {
        match self {
            Value::Unset => 0.0,
            Value::Number(number) => *number,
            Value::Text(text) | Value::Input(text) => {
                number_prefix(text.trim_ascii_start()).map_or(0.0, |(number, _)| number)
            }
        }
    }

    /// Integers are printed in full, other numbers with six significant digits.
    pub(super) fn text(self) -> String {
        match self {
            Value::Unset => String::new(),
            Value::Number(number) => {
                let format = Conversion::parse(if number.fract() == 0.0 { "d" } else { ".6g" });
                format.and_then(|(format, _)| format.number(number)).unwrap_or_default()
            }
            Value::Text(text) | Value::Input(text) => text,
        }
    }

    pub(super) fn bytes(&self) -> usize {
        match self {
            Value::Unset | Value::Number(_) => 0,
            Value::Text(text) | Value::Input(text) => text.len(),
        }
    }

    /// Its number, if it counts as one.
    pub(super) fn numeric(&self) -> Option<f64> {
        match self {
            Value::Unset | Value::Number(_) => Some(self.number()),
            Value::Text(_) => None,
            Value::Input(text) => {
                number_prefix(text.trim_ascii()).filter(|(_, rest)| rest.is_empty()).map(|it| it.0)
            }
        }
    }

    pub(super) fn is_true(&self) -> bool {
        self.numeric().map_or(0 < self.bytes(), |number| number != 0.0)
    }

    pub(super) fn compare(self, other: Value) -> Ordering {
        let numbers = self.numeric().zip(other.numeric());
        let by_number = numbers.and_then(|(a, b)| a.partial_cmp(&b));
        by_number.unwrap_or_else(|| self.text().cmp(&other.text()))
    }
}

pub(super) fn compile(pattern: &str) -> Option<Regex> {
    Regex::any_of(&[pattern], Syntax::Extended, Dialect::Awk, Extent::Any, false)
}

/// Splits at a separator as `FS` has it: a space means runs of blanks, and any other single character itself.
pub(super) fn split(tool: &mut Tool, text: &str, separator: &str) -> ToolResult<Vec<Value>> {
    if 1 < separator.chars().count() {
        tool.charge(separator.len() * 8)?;
        return split_at_matches(tool, text, &supported(compile(separator))?);
    }
    let pieces: &mut dyn Iterator<Item = &str> = match separator {
        _ if text.is_empty() => return Ok(Vec::new()),
        " " => &mut text.split([' ', '\t', '\n']).filter(|piece| !piece.is_empty()),
        "" => &mut text.split(separator).filter(|piece| !piece.is_empty()),
        _ => &mut text.split(separator),
    };
    let field = |piece: &str| tool.charge(WORK_PER_ITEM).map(|()| Value::Input(piece.to_owned()));
    pieces.map(field).collect()
}

pub(super) fn split_at_matches(
    tool: &mut Tool,
    text: &str,
    regex: &Regex,
) -> ToolResult<Vec<Value>> {
    let letters: Vec<char> = text.chars().collect();
    let (mut pieces, mut copied) = (Vec::new(), 0);
    regex.each_match(&letters, &mut tool.work_left, &mut |start, end, _| {
        if start < end {
            pieces.push(Value::Input(letters[copied..start].iter().collect()));
            copied = end;
        }
        Ok(())
    })?;
    pieces.extend((!text.is_empty()).then(|| Value::Input(letters[copied..].iter().collect())));
    tool.charge(pieces.len() * WORK_PER_ITEM)?;
    Ok(pieces)
}
