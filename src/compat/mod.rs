//! The public paths of the application layer, which stay valid however `app` is laid out.
//!
//! Only re-exports, conversions and released items that the page does not use belong here, and nothing else in this crate imports them.

pub mod backstage;
pub mod help;
mod key_form;
mod lessons;
pub mod session;
mod stage;
pub mod view;
mod whole_view;
