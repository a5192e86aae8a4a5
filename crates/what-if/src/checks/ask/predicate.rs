//! Defines the built-in functions of the check language, in which lessons state conditions on the cluster, and the
//! types of their arguments and results.

use crate::checks::check_context::CheckContext;
use crate::checks::evaluated::Evaluated;
use crate::checks::topology::NameKind;

/// The type of a value in a check expression.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExpressionType {
    /// A boolean.
    Truth,
    /// A number.
    Number,
    /// A duration.
    Span,
    /// A quoted string, such as the name of a server or a key.
    Text,
    /// A key in quotes, or the number of a slot.
    Place,
}

impl ExpressionType {
    /// The type's name in the locale files.
    pub const fn key(self) -> &'static str {
        match self {
            ExpressionType::Truth => "truth",
            ExpressionType::Number => "number",
            ExpressionType::Span => "span",
            ExpressionType::Text => "text",
            ExpressionType::Place => "place",
        }
    }
}

/// A built-in function of the check language, such as `master_of`.
#[derive(Debug)]
pub struct Predicate {
    /// The name by which a check calls it.
    pub name: &'static str,
    /// The types of its arguments.
    pub args: &'static [ExpressionType],
    /// The type of its result.
    pub gives: ExpressionType,
    /// The possible results, if they are a fixed set of names. Otherwise empty.
    pub values: &'static [&'static str],
    /// Whether it can also be evaluated at an earlier time, as `within` requires.
    pub past: bool,
    /// A one-sentence description for lesson authors.
    pub says: &'static str,
    /// Whether it counts or searches the history of operations, which may have dropped some.
    pub reads_history: bool,
    /// Whether its first argument is the name of a node.
    pub(crate) takes_node: bool,
    /// Whether its arguments are key patterns.
    pub(crate) takes_patterns: bool,
    /// The kind of name that it returns (node, host or zone), if it returns a name.
    pub result_name: Option<NameKind>,
    /// Whether its result is from a key's name or value, where case matters.
    pub gives_data: bool,
    pub evaluate: fn(&CheckContext<'_>, &[Evaluated]) -> Evaluated,
}

impl PartialEq for Predicate {
    fn eq(&self, other: &Predicate) -> bool {
        self.name == other.name
    }
}

impl Predicate {
    /// The signature as shown to lesson authors, such as `master_of("key" or slot)`.
    pub fn usage(&self) -> String {
        let arg = |kind: &ExpressionType| match kind {
            ExpressionType::Place => "\"key\" or slot",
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

pub(crate) const fn word(
    name: &'static str,
    args: &'static [ExpressionType],
    gives: ExpressionType,
    says: &'static str,
    evaluate: fn(&CheckContext<'_>, &[Evaluated]) -> Evaluated,
) -> Predicate {
    Predicate {
        name,
        args,
        gives,
        values: &[],
        past: true,
        says,
        reads_history: false,
        takes_node: false,
        takes_patterns: false,
        result_name: None,
        gives_data: false,
        evaluate,
    }
}

/// Marks a function that can be evaluated only at the present time.
pub(crate) const fn present_only(word: Predicate) -> Predicate {
    Predicate { past: false, ..word }
}

pub(crate) const fn of_history(word: Predicate) -> Predicate {
    Predicate { reads_history: true, ..word }
}

pub(crate) const fn of_node(word: Predicate) -> Predicate {
    Predicate { takes_node: true, ..word }
}

pub(crate) const fn of_patterns(word: Predicate) -> Predicate {
    Predicate { takes_patterns: true, ..word }
}

pub(crate) const fn naming(kind: NameKind, word: Predicate) -> Predicate {
    Predicate { result_name: Some(kind), ..word }
}

pub(crate) const fn of_data(word: Predicate) -> Predicate {
    Predicate { gives_data: true, ..word }
}

pub(crate) const fn one_of(
    values: &'static [&'static str],
    word: Predicate,
) -> Predicate {
    Predicate { values, ..word }
}
