//! Describes how far a lesson's check is from holding. Each predicate has a message `progress-of-<name>`.

pub(crate) use crate::lessons::output::shown;

use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_what_if::checks::{
    CheckContext, CheckFunction, CheckValue, Expression, ExpressionType, TABLE,
};
use std::cmp::Ordering;

/// Why a check does not hold; empty if it does.
#[inline(never)]
pub(super) fn progress(lang: Lang, check: &Expression, context: &CheckContext<'_>) -> String {
    if check.is_unknown(context) {
        return word(lang, "lesson-check-unknown");
    }
    if check.holds(context) {
        return String::new();
    }
    match check.failing_comparison(context) {
        Some((_, value, true)) => {
            text(lang, "lesson-too-long", &[("value", shown(lang, &value).into())])
        }
        _ => describe(lang, check, context),
    }
}

/// Whether no further action can make a check hold.
pub(super) fn needs_restart(check: &Expression, context: &CheckContext<'_>) -> bool {
    check.is_unknown(context)
        || matches!(check.failing_comparison(context), Some((.., true)))
        || is_ruled_out(check, context)
}

fn is_ruled_out(check: &Expression, context: &CheckContext<'_>) -> bool {
    match check {
        Expression::Logical(a, true, b) => is_ruled_out(a, context) || is_ruled_out(b, context),
        Expression::Logical(a, false, b) => is_ruled_out(a, context) && is_ruled_out(b, context),
        Expression::Not(event) => {
            matches!(**event, Expression::Used(_) | Expression::Answered(_)) && event.holds(context)
        }
        // A count of past operations, such as lost writes, does not return to zero.
        Expression::Compare(count, [Ordering::Equal], limit) => {
            matches!(**count, Expression::Call(it, _) if it.reads_history && it.supports_past)
                && matches!(**limit, Expression::Literal(CheckValue::Number(0)))
                && !check.holds(context)
        }
        Expression::Within(_, span) => {
            context.since.plus_micros(*span) < context.now && !check.holds(context)
        }
        _ => false,
    }
}

/// Describes the first fact that determines the check's current value.
fn describe(lang: Lang, check: &Expression, context: &CheckContext<'_>) -> String {
    let event = |id: &str, name: &str| {
        text(lang, id, &[("a", name.into()), ("value", yes_or_no(check.holds(context)))])
    };
    match check {
        Expression::Literal(_) => String::new(),
        Expression::Call(..) => describe_call(lang, check, context, None),
        Expression::Answered(reply) => event("progress-answered", reply),
        Expression::Used(method) => {
            event("progress-used", &text(lang, "progress-method", &[("a", method.as_str().into())]))
        }
        Expression::Within(_, span) if is_ruled_out(check, context) => text(
            lang,
            "progress-late",
            &[("value", shown(lang, &CheckValue::Duration(*span)).into())],
        ),
        Expression::Not(inner) | Expression::Within(inner, _) => describe(lang, inner, context),
        Expression::Logical(a, _, b) => {
            describe(lang, if a.holds(context) == check.holds(context) { a } else { b }, context)
        }
        Expression::Compare(a, orders, b) => match &**a {
            Expression::Call(predicate, _)
                if is_calculation(predicate) || predicate.result_name.is_some() =>
            {
                // The other side of a key's value is often the answer that the student has to find.
                let reads_key = a.subexpressions().iter().any(
                    |it| matches!(it, Expression::Call(function, _) if function.name == "value"),
                );
                let other = (!reads_key).then_some(b);
                joined([a].into_iter().chain(other).map(|it| describe(lang, it, context)))
            }
            Expression::Call(..) => describe_call(
                lang,
                a,
                context,
                target(&a.value(context), orders, &b.value(context)),
            ),
            Expression::Literal(_) => describe(lang, b, context),
            _ => describe(lang, a, context),
        },
    }
}

fn is_calculation(predicate: &CheckFunction) -> bool {
    TABLE.iter().all(|row| row.name != predicate.name)
}

/// Describes a predicate call by its value. A calculation, or a call without a value, is described by its operands
/// instead.
fn describe_call(
    lang: Lang,
    call: &Expression,
    context: &CheckContext<'_>,
    target: Option<i64>,
) -> String {
    let Expression::Call(predicate, operands) = call else { return String::new() };
    if let Some(names) = context.fatal_losses(predicate.name) {
        return text(lang, "progress-fatal-losses", &[("a", names.into())]);
    }
    match (call.defined_value(context), operands.first()) {
        (Some(value), _) if !is_calculation(predicate) => {
            let arguments: Vec<_> = operands.iter().map(|it| it.value(context)).collect();
            fact(lang, predicate, &arguments, &value, target)
        }
        (None, Some(Expression::Literal(CheckValue::Text(name)))) if !call.is_computed() => {
            let exists = context.names().iter().any(|(_, it)| it == name);
            let id = if exists { "progress-no-value" } else { "progress-no-node" };
            text(lang, id, &[("a", name.as_str().into())])
        }
        _ => joined(operands.iter().map(|it| describe(lang, it, context))),
    }
}

fn joined(facts: impl Iterator<Item = String>) -> String {
    facts.filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" · ")
}

/// The count that a value still has to rise to.
fn target(value: &CheckValue, orders: &[Ordering], bound: &CheckValue) -> Option<i64> {
    let (CheckValue::Number(value), CheckValue::Number(bound)) = (value, bound) else {
        return None;
    };
    let least = bound.saturating_add(i64::from(!orders.contains(&Ordering::Equal)));
    (!orders.contains(&Ordering::Less) && *value < least).then_some(least)
}

fn fact(
    lang: Lang,
    predicate: &CheckFunction,
    args: &[CheckValue],
    value: &CheckValue,
    target: Option<i64>,
) -> String {
    let subject = |(kind, arg): (&ExpressionType, &CheckValue)| match (kind, arg) {
        (ExpressionType::KeyOrSlot, CheckValue::Number(slot)) => {
            text(lang, "progress-slot", &[("n", slot.to_string().into())]).into()
        }
        _ => Arg::from(shown(lang, arg)),
    };
    let mut message_args: Vec<_> =
        ["a", "b"].into_iter().zip(predicate.args.iter().zip(args).map(subject)).collect();
    message_args.push(match value {
        CheckValue::Bool(holds) => ("value", yes_or_no(*holds)),
        _ => ("value", shown(lang, value).into()),
    });
    if let CheckValue::Number(count) = *value {
        let id = if target.is_some() { "progress-count-of" } else { "progress-count" };
        let last = target.unwrap_or(count);
        let counts = [("n", count.to_string().into()), ("of", last.to_string().into())];
        message_args
            .extend([("count", text(lang, id, &counts).into()), ("n", last.unsigned_abs().into())]);
    }
    text(lang, &format!("progress-of-{}", predicate.name.replace('_', "-")), &message_args)
}

fn yes_or_no(holds: bool) -> Arg {
    if holds { "yes" } else { "no" }.into()
}
