//! Defines the built-in functions of the check language, in which lessons state conditions on the cluster, and the
//! types of their arguments and results.

use crate::checks::check_value::CheckValue;
use crate::checks::context::CheckContext;
use crate::checks::topology::NameKind;

/// The type of a value in a check expression.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExpressionType {
    /// A boolean.
    Bool,
    /// A number.
    Number,
    /// A duration.
    Duration,
    /// A quoted string, such as the name of a server or a key.
    Text,
    /// A key in quotes, or the number of a slot.
    KeyOrSlot,
}

impl ExpressionType {
    /// The type's name in the locale files.
    pub const fn key(self) -> &'static str {
        match self {
            ExpressionType::Bool => "truth",
            ExpressionType::Number => "number",
            ExpressionType::Duration => "span",
            ExpressionType::Text => "text",
            ExpressionType::KeyOrSlot => "place",
        }
    }
}

/// A built-in function of the check language, such as `master_of`.
#[derive(Debug)]
pub struct CheckFunction {
    /// The name by which a check calls it.
    pub name: &'static str,
    /// The types of its arguments.
    pub args: &'static [ExpressionType],
    /// The type of its result.
    pub result_type: ExpressionType,
    /// The possible results, if they are a fixed set of names. Otherwise empty.
    pub values: &'static [&'static str],
    /// Whether it can also be evaluated at an earlier time, as `within` requires.
    pub supports_past: bool,
    /// A one-sentence description for lesson authors.
    pub description: &'static str,
    /// Whether it counts or searches the history of operations, which may have dropped some.
    pub reads_history: bool,
    /// Whether its first argument is the name of a node.
    pub(crate) takes_node: bool,
    /// Whether its arguments are key patterns.
    pub(crate) takes_patterns: bool,
    /// The kind of name that it returns (node, host or zone), if it returns a name.
    pub result_name: Option<NameKind>,
    /// Whether its result is from a key's name or value, where case matters.
    pub returns_data: bool,
    /// Computes the result from the values of the arguments.
    pub evaluate: fn(&CheckContext<'_>, &[CheckValue]) -> CheckValue,
}

impl PartialEq for CheckFunction {
    fn eq(&self, other: &CheckFunction) -> bool {
        self.name == other.name
    }
}

impl CheckFunction {
    /// The signature as shown to lesson authors, such as `master_of("key" or slot)`.
    pub fn usage(&self) -> String {
        let arg = |kind: &ExpressionType| match kind {
            ExpressionType::KeyOrSlot => "\"key\" or slot",
            ExpressionType::Number => "number",
            _ => "\"name\"",
        };
        let args: Vec<&str> = self.args.iter().map(arg).collect();
        if args.is_empty() {
            self.name.into()
        } else {
            format!("{}({})", self.name, args.join(", "))
        }
    }
}

pub(crate) const fn function(
    name: &'static str,
    args: &'static [ExpressionType],
    result_type: ExpressionType,
    description: &'static str,
    evaluate: fn(&CheckContext<'_>, &[CheckValue]) -> CheckValue,
) -> CheckFunction {
    CheckFunction {
        name,
        args,
        result_type,
        values: &[],
        supports_past: true,
        description,
        reads_history: false,
        takes_node: false,
        takes_patterns: false,
        result_name: None,
        returns_data: false,
        evaluate,
    }
}

/// Marks a function that can be evaluated only at the present time.
pub(crate) const fn present_only(base: CheckFunction) -> CheckFunction {
    CheckFunction { supports_past: false, ..base }
}

pub(crate) const fn with_history(base: CheckFunction) -> CheckFunction {
    CheckFunction { reads_history: true, ..base }
}

pub(crate) const fn with_node_arg(base: CheckFunction) -> CheckFunction {
    CheckFunction { takes_node: true, ..base }
}

pub(crate) const fn with_pattern_args(base: CheckFunction) -> CheckFunction {
    CheckFunction { takes_patterns: true, ..base }
}

pub(crate) const fn with_result_name(kind: NameKind, base: CheckFunction) -> CheckFunction {
    CheckFunction { result_name: Some(kind), ..base }
}

pub(crate) const fn with_data_result(base: CheckFunction) -> CheckFunction {
    CheckFunction { returns_data: true, ..base }
}

pub(crate) const fn one_of(values: &'static [&'static str], base: CheckFunction) -> CheckFunction {
    CheckFunction { values, ..base }
}
