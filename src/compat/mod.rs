//! The public paths of the application layer, which stay valid however `app` is laid out.
//!
//! Only re-exports and one-line delegates belong here, and nothing else in this crate imports them.

mod lessons;
pub mod session;
pub mod view;

/// The engine's side of the protocol with the page.
pub mod backstage {
    pub use crate::backend::*;
}
