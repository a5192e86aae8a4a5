//! The types that the page and the engine share: typed quantities (`words`), plain data (`shapes`) and localized
//! messages (`say`).
//!
//! Both programs depend on this crate, so a change here recompiles everything. It contains no behaviour of nodes,
//! simulations or lessons.

pub mod say;
pub mod shapes;
pub mod words;

#[doc(hidden)]
pub mod internal;
