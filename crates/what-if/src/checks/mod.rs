//! The check language, in which a lesson's goals and a search's goal are conditions on a run. [`Expression`] is a parsed
//! check, and [`TABLE`] lists the functions that it can call.
//!
//! Invariant: a check tests the cluster's state and history, never what was typed.

pub mod application;
mod arithmetic;
pub mod check_value;
pub mod context;
pub mod error;
pub mod expression;
mod key_checks;
mod key_damage;
pub mod key_pattern;
pub mod memory;
mod operations;
mod parser;
mod probe;
mod replies;
pub mod suggestion;
pub mod table;
pub mod tokens;
pub mod topology;

pub use check_value::CheckValue;
pub use context::CheckContext;
pub use error::LessonError;
pub use expression::Expression;
pub use replies::ANSWERS;
pub use table::{ACTION_NAMES, CheckFunction, ExpressionType, TABLE};
pub use topology::NameKind;
