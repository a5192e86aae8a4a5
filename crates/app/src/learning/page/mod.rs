//! The Learn page. It has no state of its own.

pub(crate) mod view;
