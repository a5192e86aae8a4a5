//! The syntax tree of an `awk` program.

use crate::shell::regex::Regex;

pub(super) enum Expr {
    Number(f64),
    Text(String),
    Regex(Regex),
    Variable(String),
    Element(String, Vec<Expr>),
    Field(Box<Expr>),
    /// `(subscripts) in array`
    In(Vec<Expr>, String),
    /// `!`, `-` or `+`.
    Unary(&'static str, Box<Expr>),
    /// The operator of concatenation is empty.
    Binary(&'static str, Box<[Expr; 2]>),
    Conditional(Box<[Expr; 3]>),
    /// `=`, `+=` and the like: the target, then the value.
    Assign(&'static str, Box<[Expr; 2]>),
    Increment {
        target: Box<Expr>,
        amount: f64,
        is_prefix: bool,
    },
    Call(&'static str, Vec<Expr>),
}

impl Expr {
    pub(super) fn is_assignable(&self) -> bool {
        matches!(self, Expr::Variable(_) | Expr::Element(..) | Expr::Field(_))
    }
}

/// How a statement ends.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Control {
    Normal,
    Break,
    Continue,
    Next,
    Exit,
}

pub(super) enum Statement {
    Expr(Expr),
    Print {
        is_formatted: bool,
        args: Vec<Expr>,
        to_stderr: bool,
    },
    Block(Vec<Statement>),
    If(Expr, Box<[Statement; 2]>),
    /// `while`, `do` and `for`: the body, then the step.
    Loop {
        condition: Expr,
        tests_first: bool,
        parts: Box<[Statement; 2]>,
    },
    ForIn {
        variable: String,
        array: String,
        body: Box<Statement>,
    },
    /// Without subscripts, the whole array.
    Delete(String, Vec<Expr>),
    Exit(Option<Expr>),
    Jump(Control),
}

pub(super) enum Pattern {
    Begin,
    End,
    If(Expr),
    Range(Expr, Expr),
}

pub(super) struct Rule {
    pub(super) pattern: Pattern,
    pub(super) action: Statement,
}
