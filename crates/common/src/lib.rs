//! The types that the page and the engine share: typed quantities (`primitives`), plain data (`model`) and localized
//! messages (`i18n`).
//!
//! Both programs depend on this crate, so a change here recompiles everything. It contains no behaviour of nodes,
//! simulations or lessons.

pub mod i18n;
pub mod model;
pub mod primitives;
