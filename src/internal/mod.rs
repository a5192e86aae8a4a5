//! Types and functions that Slotlab's crates share. Not part of the public API: they can change in any release.

pub mod article;
pub mod design;
pub mod lesson;
pub mod outage;
pub mod page;
pub mod remedy;
pub mod report;
pub mod roster;
pub mod submitters;

pub use slotlab_engine::internal::*;
