//! Limits of the engine that are reported when they are reached.

pub use crate::node::limits::*;

pub use crate::sim::access::{MAX_RECORDED_ATTEMPTS, has_skipped_data_removal};
