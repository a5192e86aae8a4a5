//! What a rehearsal observes of a running script.

pub use crate::sim::terminal::observed::{ScriptView, acl_users};
pub use crate::sim::terminal::unmodelled::Unmodelled;
