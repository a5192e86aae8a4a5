//! The expression tree of a lesson's checks, and its evaluation against a run. A check compares and combines functions
//! from the [`TABLE`](super::TABLE).
//!
//! ```text
//! serves("user:1") and master_of(5461) != "7002"
//! state == ok within 10 s
//! never CLUSTERDOWN
//! not used TAKEOVER
//! ```
//! Invariant: an expression is type-checked when the file is parsed, so evaluating it never fails.

pub(super) mod function;

use self::function::{CheckFunction, ExpressionType};
use super::topology::NameKind;
use crate::checks::check_value::{CheckValue, NO_VALUE};
use crate::checks::context::CheckContext;
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::access::lacks_writes;
use std::cmp::Ordering;

/// An expression that can be evaluated against a run.
#[derive(Clone, PartialEq, Debug)]
pub enum Expression {
    /// A literal value.
    Literal(CheckValue),
    /// A call of a function or operator, with its arguments.
    Call(&'static CheckFunction, Vec<Expression>),
    /// `answered`: a client got this reply, `OK` or an error code.
    Answered(String),
    /// `used`: this action, such as `TAKEOVER`, was used.
    Used(String),
    /// Logical negation.
    Not(Box<Expression>),
    /// Logical `and` if the flag is true, and `or` otherwise.
    Logical(Box<Expression>, bool, Box<Expression>),
    /// A comparison, which holds if the ordering of the two values is among those listed.
    Compare(Box<Expression>, &'static [Ordering], Box<Expression>),
    /// `within`: the expression became true within this many microseconds of the part's start.
    Within(Box<Expression>, u64),
}

impl Expression {
    /// Whether it is known to be true. Returns `false` if that depends on operations which the history has dropped.
    pub fn holds(&self, context: &CheckContext<'_>) -> bool {
        self.value(context) == CheckValue::Bool(true) && !self.is_unknown(context)
    }
    /// Whether operations that the history lacks could change the value.
    pub fn is_unknown(&self, context: &CheckContext<'_>) -> bool {
        if !lacks_writes(context.world.history()) {
            return false;
        }
        let is_unproven = || self.value(context) != CheckValue::Bool(true);
        match self {
            Expression::Literal(_) | Expression::Used(_) => false,
            Expression::Call(function, operands) => {
                function.reads_history && is_unproven()
                    || operands.iter().any(|it| it.is_unknown(context))
            }
            Expression::Answered(_) => is_unproven(),
            Expression::Not(inner) => inner.is_unknown(context),
            Expression::Logical(a, is_and, b) => {
                let decides =
                    |it: &Expression| !it.is_unknown(context) && it.holds(context) != *is_and;
                (a.is_unknown(context) || b.is_unknown(context)) && !decides(a) && !decides(b)
            }
            // A count is a lower bound, which is enough if it already exceeds the other side.
            Expression::Compare(a, _, b) => [(a, b), (b, a)].iter().any(|(side, other)| {
                side.is_unknown(context)
                    && (side.is_computed() || side.value(context) <= other.value(context))
            }),
            Expression::Within(inner, span) => {
                is_unproven() && context.moments(*span).any(|at| inner.is_unknown(&context.at(at)))
            }
        }
    }
    /// Describes the first failing comparison of a function: the function's name, its value, and whether that is a
    /// duration which already exceeds its limit, so that waiting cannot help.
    pub fn failing_comparison(
        &self,
        context: &CheckContext<'_>,
    ) -> Option<(&'static str, CheckValue, bool)> {
        match self {
            Expression::Logical(a, true, b) => {
                if a.holds(context) { b } else { a }.failing_comparison(context)
            }
            Expression::Compare(a, _, b) if !self.holds(context) => {
                let Expression::Call(function, _) = **a else { return None };
                let value = a.value(context);
                let is_too_long = function.supports_past
                    && !a.is_computed()
                    && !b.is_computed()
                    && function.result_type == ExpressionType::Duration
                    && b.value(context) < value;
                Some((function.name, value, is_too_long))
            }
            _ => None,
        }
    }
    /// Evaluates the expression.
    pub fn value(&self, context: &CheckContext<'_>) -> CheckValue {
        CheckValue::Bool(match self {
            Expression::Literal(value) => return value.clone(),
            Expression::Call(word, _) => match self.defined_value(context) {
                Some(value) => return value,
                None if word.result_type == ExpressionType::Bool => false,
                None => return NO_VALUE,
            },
            Expression::Answered(word) => context.answered(word),
            Expression::Used(action) => context.used(action),
            Expression::Not(inner) => !inner.holds(context) && !inner.lacks_value(context),
            Expression::Logical(a, true, b) => a.holds(context) && b.holds(context),
            Expression::Logical(a, false, b) => a.holds(context) || b.holds(context),
            Expression::Compare(a, orderings, b) => {
                let values = a.defined_value(context).zip(b.defined_value(context));
                let order = values.and_then(|(a, b)| a.partial_cmp(&b));
                order.is_some_and(|order| orderings.contains(&order))
            }
            Expression::Within(inner, span) => {
                context.moments(*span).any(|at| inner.holds(&context.at(at)))
            }
        })
    }

    /// The value, or `None` for an undefined calculation and for a property of a node or slot that does not exist.
    pub fn defined_value(&self, context: &CheckContext<'_>) -> Option<CheckValue> {
        let Expression::Call(function, operands) = self else { return Some(self.value(context)) };
        let args: Vec<_> =
            operands.iter().map(|it| it.defined_value(context)).collect::<Option<_>>()?;
        let exists = match args.first() {
            // A node that is yet to be added owns no slots and has not failed, but it has no host or master.
            Some(CheckValue::Text(name))
                if function.takes_node
                    && (function.result_name.is_some() || self.is_computed()) =>
            {
                context.find(name).is_some()
            }
            Some(CheckValue::Number(slot))
                if self.is_computed()
                    && function.args.first() == Some(&ExpressionType::KeyOrSlot) =>
            {
                (0..i64::from(Slot::COUNT)).contains(slot)
            }
            _ => true,
        };
        let value = exists.then(|| (function.evaluate)(context, &args))?;
        (function.result_type == ExpressionType::Text || value != NO_VALUE).then_some(value)
    }

    fn lacks_value(&self, context: &CheckContext<'_>) -> bool {
        self.subexpressions()
            .iter()
            .any(|it| matches!(it, Expression::Call(..)) && it.defined_value(context).is_none())
    }

    /// Whether it is a call with computed arguments, which includes arithmetic.
    pub fn is_computed(&self) -> bool {
        let Expression::Call(_, operands) = self else { return false };
        operands.iter().any(|it| !matches!(it, Expression::Literal(_)))
    }

    /// Itself and all its subexpressions.
    pub fn subexpressions(&self) -> Vec<&Expression> {
        let children: Vec<&Expression> = match self {
            Expression::Literal(_) | Expression::Answered(_) | Expression::Used(_) => Vec::new(),
            Expression::Call(_, operands) => operands.iter().collect(),
            Expression::Not(inner) | Expression::Within(inner, _) => vec![inner],
            Expression::Logical(a, _, b) | Expression::Compare(a, _, b) => vec![a, b],
        };
        [self]
            .into_iter()
            .chain(children.into_iter().flat_map(Expression::subexpressions))
            .collect()
    }

    /// The nodes, hosts and zones that it names in quotes.
    pub fn names(&self) -> Vec<(NameKind, &str)> {
        self.subexpressions().into_iter().filter_map(Expression::own_name).collect()
    }

    fn own_name(&self) -> Option<(NameKind, &str)> {
        let (kind, literal) = match self {
            Expression::Call(function, operands) if function.takes_node => {
                match operands.first()? {
                    Expression::Literal(first) => (NameKind::Node, first),
                    _ => return None,
                }
            }
            Expression::Compare(a, _, b) => match (&**a, &**b) {
                (Expression::Call(function, _), Expression::Literal(other))
                | (Expression::Literal(other), Expression::Call(function, _)) => {
                    (function.result_name?, other)
                }
                _ => return None,
            },
            _ => return None,
        };
        match literal {
            CheckValue::Text(name) if !name.is_empty() => Some((kind, name)),
            _ => None,
        }
    }
}
