//! The backend and the view of the whole page.

pub use crate::app::view::{View, of as view};
pub use crate::backend::session_access::*;
pub use crate::backend::{Backend, Gauges};
