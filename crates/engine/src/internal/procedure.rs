//! Re-exports the types that report a running script's state and errors, for rehearsing a procedure.

pub use crate::sim::terminal::observed::{ScriptView, acl_users};
pub use crate::sim::terminal::script_errors::{ScriptError, script_errors};
pub use crate::sim::terminal::unmodelled::Unmodelled;
