//! The public paths of the application layer, which stay valid however `app` is laid out.
//!
//! Only re-exports and conversions belong here, and nothing else in this crate imports them.

pub mod backstage;
mod lessons;
pub mod session;
pub mod view;
mod whole_view;
