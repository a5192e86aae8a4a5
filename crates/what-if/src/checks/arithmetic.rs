//! Arithmetic in a lesson's checks. An operator is represented as a predicate with two operands.

use super::ask::NO_VALUE;
use super::check_context::text;
use super::evaluated::Evaluated;
use super::table::ExpressionType::{Number, Span, Text};
use super::table::{ExpressionType, Predicate, word};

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
