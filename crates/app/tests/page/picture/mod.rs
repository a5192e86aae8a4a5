//! Tests of the ring and the other views.

mod client;
pub(crate) mod data;
pub(crate) mod geometry;
mod room;
pub(crate) mod stage;
pub(crate) mod views;
mod waiting;
