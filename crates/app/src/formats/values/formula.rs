//! Evaluates one formula of a lesson's `values` block. Formulas use the same tokens as checks, but are evaluated before
//! the cluster exists.

use super::{DrawnValues, MAX_VALUE_BYTES, ValueStatement, functions};
use slotlab_common::primitives::Rng;
use slotlab_what_if::checks::check_value::CheckValue::{self, Bool, Duration, Number, Text};
use slotlab_what_if::checks::error::LessonError;
use slotlab_what_if::checks::tokens::ExpressionToken;
use std::mem::discriminant;

/// The binary operators, from the lowest precedence to the highest.
const OPERATORS: [&[&str]; 5] =
    [&["or"], &["and"], &["==", "!=", "<=", ">=", "<", ">"], &["+", "-"], &["*", "/", "%"]];

pub(super) fn evaluate(
    statement: &ValueStatement<'_>,
    values: &DrawnValues<'_>,
    rng: &mut Rng,
) -> Result<CheckValue, LessonError> {
    let mut formula = Formula { rest: &statement.formula, line: statement.line, values, rng };
    let value = formula.binary(0)?;
    if formula.rest.is_empty() { Ok(value) } else { Err(formula.error("wrong-values-line")) }
}

struct Formula<'a> {
    rest: &'a [ExpressionToken],
    line: usize,
    values: &'a DrawnValues<'a>,
    rng: &'a mut Rng,
}

impl Formula<'_> {
    fn error(&self, id: &'static str) -> LessonError {
        LessonError::new(self.line, id)
    }

    /// Consumes the next token if it is this name or symbol, and returns whether it was.
    fn eat(&mut self, word: &str) -> bool {
        let is_next = match self.rest.first() {
            Some(ExpressionToken::Name(name)) => name == word,
            Some(ExpressionToken::Symbol(sign)) => *sign == word,
            _ => false,
        };
        self.rest = &self.rest[usize::from(is_next)..];
        is_next
    }

    /// Evaluates an expression whose operators are at index `level` of `OPERATORS` or later.
    fn binary(&mut self, level: usize) -> Result<CheckValue, LessonError> {
        let Some(operators) = OPERATORS.get(level) else { return self.term() };
        let mut left = self.binary(level + 1)?;
        while let Some(operator) = operators.iter().find(|it| self.eat(it)) {
            let right = self.binary(level + 1)?;
            left = self.apply(&left, operator, &right)?;
        }
        Ok(left)
    }

    fn apply(
        &self,
        a: &CheckValue,
        operator: &str,
        b: &CheckValue,
    ) -> Result<CheckValue, LessonError> {
        let display = |value: &CheckValue| match value {
            Text(text) => format!("\"{text}\""),
            _ => value.to_plain(),
        };
        compute(a, operator, b).ok_or_else(|| {
            let found = format!("{} {operator} {}", display(a), display(b));
            self.error("wrong-values-operands").with("found", found)
        })
    }

    fn term(&mut self) -> Result<CheckValue, LessonError> {
        let (token, rest) = self.rest.split_first().ok_or(self.error("wrong-values-line"))?;
        self.rest = rest;
        match token {
            ExpressionToken::Number(number) => Ok(Number(*number)),
            ExpressionToken::Duration(micros) => Ok(Duration(*micros)),
            ExpressionToken::Text(template) => {
                let mut text = String::new();
                self.values.interpolate(self.line, template, &mut text, MAX_VALUE_BYTES)?;
                Ok(Text(text))
            }
            ExpressionToken::Name(name)
                if self.rest.first() == Some(&ExpressionToken::Symbol("(")) =>
            {
                let args = self.arguments()?;
                functions::call(self.line, name, &args, self.rng)
            }
            ExpressionToken::Name(name) => self.values.get(self.line, name).cloned(),
            ExpressionToken::Symbol("-") => {
                let value = self.term()?;
                self.apply(&Number(0), "-", &value)
            }
            ExpressionToken::Symbol("(") => {
                let value = self.binary(0)?;
                if self.eat(")") { Ok(value) } else { Err(self.error("wrong-open-bracket")) }
            }
            ExpressionToken::Symbol(sign) => Err(self.error("wrong-sign").with("found", *sign)),
        }
    }

    fn arguments(&mut self) -> Result<Vec<CheckValue>, LessonError> {
        let mut args = Vec::new();
        self.eat("(");
        while !self.eat(")") {
            if !args.is_empty() && !self.eat(",") {
                return Err(self.error("wrong-open-bracket"));
            }
            args.push(self.binary(0)?);
        }
        Ok(args)
    }
}

/// None for operands of the wrong type, an overflow or a division by zero.
fn compute(a: &CheckValue, operator: &str, b: &CheckValue) -> Option<CheckValue> {
    Some(match (a, operator, b) {
        _ if discriminant(a) != discriminant(b) => return None,
        (Bool(a), "or", Bool(b)) => Bool(*a || *b),
        (Bool(a), "and", Bool(b)) => Bool(*a && *b),
        (Number(a), "+", Number(b)) => Number(a.checked_add(*b)?),
        (Number(a), "-", Number(b)) => Number(a.checked_sub(*b)?),
        (Number(a), "*", Number(b)) => Number(a.checked_mul(*b)?),
        (Number(a), "/", Number(b)) => Number(a.checked_div(*b)?),
        (Number(a), "%", Number(b)) => Number(a.checked_rem(*b)?),
        (_, "==", _) => Bool(a == b),
        (_, "!=", _) => Bool(a != b),
        (_, "<=", _) => Bool(a <= b),
        (_, ">=", _) => Bool(a >= b),
        (_, "<", _) => Bool(a < b),
        (_, ">", _) => Bool(a > b),
        _ => return None,
    })
}
