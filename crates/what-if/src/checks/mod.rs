//! The check language, in which a lesson's goals and a search's goal are conditions on a run. [`Expression`] is a parsed
//! check, and [`TABLE`] lists the functions that it can call.
//!
//! Invariant: a check tests the cluster's state and history, never what was typed.

mod application;
mod arithmetic;
pub mod ask;
pub mod check_context;
mod check_parser;
pub mod error;
pub mod evaluated;
mod key_checks;
pub mod key_pattern;
mod operations;
mod probe;
mod replies;
pub mod suggestion;
pub mod table;
pub mod tokens;
pub mod topology;

pub use ask::Expression;
pub use check_context::CheckContext;
pub use error::LessonError;
pub use evaluated::CheckValue;
pub use table::{ACTION_NAMES, ANSWERS, ExpressionType, CheckFunction, TABLE};
pub use topology::NameKind;
