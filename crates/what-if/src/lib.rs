//! Questions about a simulated cluster: whether it survives a failure ([`analysis`]), and whether a condition holds
//! ([`checks`]).
//!
//! Most programs should depend on the `slotlab` crate, whose module `what_if` has the documented part of this one.

pub mod analysis;
pub mod checks;
pub mod design;
pub mod hosts;
pub mod redact;
pub mod server_names;
pub mod table_text;
