//! The built-in functions of `awk`. A call with the wrong arguments is not simulated.

use super::run::{Interpreter, Place};
use super::syntax::Expr;
use super::value::{Value, compile, split, split_at_matches};
use crate::shell::budget::check_bytes;
use crate::shell::regex::Regex;
use crate::shell::text::format::Conversion;
use crate::shell::text::tool::{ToolError, ToolResult, WORK_PER_BYTE, require, supported};
use std::borrow::Cow;

impl Interpreter<'_, '_> {
    pub(super) fn call(&mut self, name: &str, args: &[Expr]) -> ToolResult<Value> {
        Ok(match (name, args) {
            ("length", []) => self.get(&Place::Field(0))?.text().chars().count().into(),
            ("length", [Expr::Variable(array)]) if self.arrays.contains_key(array) => {
                self.array(array)?.len().into()
            }
            ("length", [text]) => self.text(text)?.chars().count().into(),
            ("substr", [text, start, len @ ..]) if len.len() <= 1 => {
                let (text, start) = (self.text(text)?, self.eval(start)?.number() as usize);
                let len = match len {
                    [len] => self.eval(len)?.number() as usize,
                    _ => usize::MAX,
                };
                Value::Text(text.chars().skip(start.saturating_sub(1)).take(len).collect())
            }
            ("index", [text, wanted]) => {
                let (text, wanted) = (self.text(text)?, self.text(wanted)?);
                text.find(&wanted).map_or(0, |at| text[..at].chars().count() + 1).into()
            }
            ("split", [text, Expr::Variable(array), separator @ ..]) if separator.len() <= 1 => {
                self.split_into(text, array, separator.first())?
            }
            ("sub" | "gsub", [regex, replacement, target @ ..]) if target.len() <= 1 => {
                self.substitute(regex, replacement, target.first(), name == "gsub")?
            }
            ("match", [text, regex]) => {
                let letters: Vec<char> = self.text(text)?.chars().collect();
                let found = self.regex(regex)?.search(&letters, 0, &mut self.tool.work_left)?;
                let span = found.and_then(|found| found[0]);
                let (start, len) =
                    span.map_or((0, -1.0), |(from, to)| (from + 1, (to - from) as f64));
                self.set(Place::Variable("RSTART"), start.into())?;
                self.set(Place::Variable("RLENGTH"), Value::Number(len))?;
                start.into()
            }
            ("sprintf", _) => Value::Text(self.format(args)?),
            ("tolower", [text]) => Value::Text(self.text(text)?.to_lowercase()),
            ("toupper", [text]) => Value::Text(self.text(text)?.to_uppercase()),
            ("int", [number]) => Value::Number(self.eval(number)?.number().trunc()),
            ("sqrt", [number]) => Value::Number(self.eval(number)?.number().sqrt()),
            ("fflush", []) => Value::Number(0.0),
            _ => return Err(ToolError::NotSimulated),
        })
    }

    fn text(&mut self, expr: &Expr) -> ToolResult<String> {
        self.eval(expr).map(Value::text)
    }

    /// A literal regular expression, or the one that a value spells.
    pub(super) fn regex<'e>(&mut self, expr: &'e Expr) -> ToolResult<Cow<'e, Regex>> {
        if let Expr::Regex(regex) = expr {
            return Ok(Cow::Borrowed(regex));
        }
        let pattern = self.text(expr)?;
        self.tool.charge(pattern.len() * WORK_PER_BYTE)?;
        supported(compile(&pattern)).map(Cow::Owned)
    }

    fn split_into(
        &mut self,
        text: &Expr,
        array: &str,
        separator: Option<&Expr>,
    ) -> ToolResult<Value> {
        let text = self.text(text)?;
        let pieces = match separator {
            Some(Expr::Regex(regex)) => split_at_matches(self.tool, &text, regex)?,
            _ => {
                let given = separator.map(|separator| self.text(separator)).transpose()?;
                let separator = given.unwrap_or_else(|| self.variable("FS").text());
                split(self.tool, &text, &separator)?
            }
        };
        self.array(array)?.clear();
        let count = pieces.len();
        for (piece, index) in pieces.into_iter().zip(1_usize..) {
            self.set(Place::Element(array, index.to_string()), piece)?;
        }
        Ok(count.into())
    }

    fn substitute(
        &mut self,
        regex: &Expr,
        replacement: &Expr,
        target: Option<&Expr>,
        is_global: bool,
    ) -> ToolResult<Value> {
        let (regex, replacement) = (self.regex(regex)?, self.text(replacement)?);
        // Awks disagree about two backslashes in a row.
        require(!replacement.contains("\\\\"))?;
        let place = target.map_or(Ok(Place::Field(0)), |target| self.place(target))?;
        let letters: Vec<char> = self.get(&place)?.text().chars().collect();
        let (mut out, mut copied, mut count) = (String::new(), 0, 0_usize);
        regex.each_match(&letters, &mut self.tool.work_left, &mut |start, end, _| {
            if is_global || count == 0 {
                out.extend(&letters[copied..start]);
                (copied, count) = (end, count + 1);
                for piece in replacement.split_inclusive('&') {
                    match (piece.strip_suffix("\\&"), piece.strip_suffix('&')) {
                        (Some(before), _) => out.extend([before, "&"]),
                        (_, Some(before)) => {
                            out.extend([before, &String::from_iter(&letters[start..end])])
                        }
                        _ => out += piece,
                    }
                    check_bytes(out.len())?;
                }
            }
            Ok(())
        })?;
        self.tool.charge(count.saturating_mul(replacement.len()))?;
        if 0 < count {
            out.extend(&letters[copied..]);
            self.set(place, Value::Text(out))?;
        }
        Ok(count.into())
    }

    /// `printf` and `sprintf`.
    pub(super) fn format(&mut self, args: &[Expr]) -> ToolResult<String> {
        let values: Vec<Value> =
            args.iter().map(|arg| self.eval(arg)).collect::<ToolResult<_>>()?;
        let mut values = values.into_iter();
        let format = supported(values.next())?.text();
        let (mut out, mut rest) = (String::new(), format.as_str());
        while let Some((before, after)) = rest.split_once('%') {
            let (conversion, after) = supported(Conversion::parse(after))?;
            let converted = match conversion.letter {
                '%' => Some("%".to_owned()),
                's' => values.next().map(|value| conversion.text(&value.text())),
                'c' => values.next().and_then(character).map(|c| conversion.text(&c.to_string())),
                _ => values.next().and_then(|value| conversion.number(value.number())),
            };
            out.extend([before, &supported(converted)?]);
            check_bytes(out.len())?;
            rest = after;
        }
        Ok(out + rest)
    }
}

/// The character for `%c`: the one with a number's code, or the first one of a string.
fn character(value: Value) -> Option<char> {
    match value.numeric() {
        Some(code) => char::from_u32(code as u32),
        None => value.text().chars().next(),
    }
}
