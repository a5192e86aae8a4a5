//! Arithmetic in a lesson's checks. An operator is represented as a predicate with two operands.

use super::table::ExpressionType::{Duration, Number, Text};
use super::table::{CheckFunction, ExpressionType, function};
use crate::checks::check_value::{CheckValue, NO_VALUE};
use crate::checks::context::text;

pub(super) const ABS: &CheckFunction =
    &function("abs", &[Number], Number, "", |_, args| match args {
        [CheckValue::Number(it)] => number(it.checked_abs()),
        _ => NO_VALUE,
    });

/// Reads a key's value as an integer.
pub(super) const TO_NUMBER: &CheckFunction =
    &function("number", &[Text], Number, "", |_, args| number(text(args, 0).trim().parse().ok()));

const OPERATORS: &[CheckFunction] = &[
    function("+", &[Number, Number], Number, "", |_, a| number(apply(a, i64::checked_add))),
    function("-", &[Number, Number], Number, "", |_, a| number(apply(a, i64::checked_sub))),
    function("*", &[Number, Number], Number, "", |_, a| number(apply(a, i64::checked_mul))),
    function("/", &[Number, Number], Number, "", |_, a| number(apply(a, i64::checked_div))),
    function("%", &[Number, Number], Number, "", |_, a| number(apply(a, i64::checked_rem))),
    function("+", &[Duration, Duration], Duration, "", |_, a| duration(apply(a, i64::checked_add))),
    function("-", &[Duration, Duration], Duration, "", |_, a| duration(apply(a, i64::checked_sub))),
    function("*", &[Duration, Number], Duration, "", |_, a| duration(apply(a, i64::checked_mul))),
    function("*", &[Number, Duration], Duration, "", |_, a| duration(apply(a, i64::checked_mul))),
    function("/", &[Duration, Number], Duration, "", |_, a| duration(apply(a, i64::checked_div))),
    function("/", &[Duration, Duration], Number, "", |_, a| number(apply(a, i64::checked_div))),
];

pub(super) fn operator(sign: &str, types: [ExpressionType; 2]) -> Option<&'static CheckFunction> {
    OPERATORS.iter().find(|it| it.name == sign && it.args == types)
}

fn apply(args: &[CheckValue], operation: fn(i64, i64) -> Option<i64>) -> Option<i64> {
    let integer = |nth: usize| match args.get(nth)? {
        CheckValue::Number(number) => Some(*number),
        CheckValue::Duration(micros) => i64::try_from(*micros).ok(),
        CheckValue::Bool(_) | CheckValue::Text(_) => None,
    };
    operation(integer(0)?, integer(1)?)
}

fn number(result: Option<i64>) -> CheckValue {
    result.map_or(NO_VALUE, CheckValue::Number)
}

/// A duration is never negative.
fn duration(micros: Option<i64>) -> CheckValue {
    micros.map_or(NO_VALUE, |it| CheckValue::Duration(it.max(0).unsigned_abs()))
}
