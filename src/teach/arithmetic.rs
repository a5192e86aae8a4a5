//! Arithmetic in a lesson's checks, and calls with computed arguments. An operator is represented as a predicate with
//! two operands.

use super::ask::{Expression, NO_VALUE};
use super::check_context::text;
use super::evaluated::Evaluated;
use super::table::ExpressionType::{Number, Span, Text};
use super::table::{ExpressionType, Predicate, word};
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

pub(super) const ABS: &Predicate = &word("abs", &[Number], Number, "", |_, args| match args {
    [Evaluated::Number(it)] => number(it.checked_abs()),
    _ => NO_VALUE,
});

/// Reads a key's value as an integer.
pub(super) const TO_NUMBER: &Predicate =
    &word("number", &[Text], Number, "", |_, args| number(text(args, 0).trim().parse().ok()));

const OPERATORS: &[Predicate] = &[
    word("+", &[Number, Number], Number, "", |_, a| number(apply(a, i64::checked_add))),
    word("-", &[Number, Number], Number, "", |_, a| number(apply(a, i64::checked_sub))),
    word("*", &[Number, Number], Number, "", |_, a| number(apply(a, i64::checked_mul))),
    word("/", &[Number, Number], Number, "", |_, a| number(apply(a, i64::checked_div))),
    word("%", &[Number, Number], Number, "", |_, a| number(apply(a, i64::checked_rem))),
    word("+", &[Span, Span], Span, "", |_, a| duration(apply(a, i64::checked_add))),
    word("-", &[Span, Span], Span, "", |_, a| duration(apply(a, i64::checked_sub))),
    word("*", &[Span, Number], Span, "", |_, a| duration(apply(a, i64::checked_mul))),
    word("*", &[Number, Span], Span, "", |_, a| duration(apply(a, i64::checked_mul))),
    word("/", &[Span, Number], Span, "", |_, a| duration(apply(a, i64::checked_div))),
    word("/", &[Span, Span], Number, "", |_, a| number(apply(a, i64::checked_div))),
];

pub(super) fn operator(sign: &str, types: [ExpressionType; 2]) -> Option<&'static Predicate> {
    OPERATORS.iter().find(|it| it.name == sign && it.args == types)
}

/// Builds a call of `predicate`. The released [`Expression::Word`] holds only literals and a static predicate, so
/// computed arguments are bound to a leaked copy of the predicate. Copies are interned, so parsing the same check again
/// leaks nothing more.
pub(super) fn call(predicate: &'static Predicate, operands: Vec<Expression>) -> Expression {
    static INTERNED: Mutex<BTreeMap<String, &'static Predicate>> = Mutex::new(BTreeMap::new());
    let literal = |it: &Expression| match it {
        Expression::Just(value) => Some(value.clone()),
        _ => None,
    };
    if let Some(literals) = operands.iter().map(literal).collect() {
        return Expression::Word(predicate, literals);
    }
    // Operands are interned already, so an address stands for a whole subexpression.
    let identity = |it: &Expression| match it {
        Expression::Word(word, literals) => format!("{:p}{literals:?}", *word),
        other => format!("{other:?}"),
    };
    let key = format!("{}{:?}", predicate.name, operands.iter().map(identity).collect::<Vec<_>>());
    let mut interned = INTERNED.lock().unwrap_or_else(PoisonError::into_inner);
    let bound = *interned.entry(key).or_insert_with(|| {
        Box::leak(Box::new(Predicate { operands: operands.leak(), ..*predicate }))
    });
    Expression::Word(bound, Vec::new())
}

fn apply(args: &[Evaluated], operation: fn(i64, i64) -> Option<i64>) -> Option<i64> {
    let integer = |nth: usize| match args.get(nth)? {
        Evaluated::Number(number) => Some(*number),
        Evaluated::Span(micros) => i64::try_from(*micros).ok(),
        Evaluated::Truth(_) | Evaluated::Text(_) => None,
    };
    operation(integer(0)?, integer(1)?)
}

fn number(result: Option<i64>) -> Evaluated {
    result.map_or(NO_VALUE, Evaluated::Number)
}

/// A duration is never negative.
fn duration(micros: Option<i64>) -> Evaluated {
    micros.map_or(NO_VALUE, |it| Evaluated::Span(it.max(0).unsigned_abs()))
}
