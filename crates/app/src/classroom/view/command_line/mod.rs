//! What `slotlab grade` does with a gradebook.

pub mod results;
pub mod roster;
pub mod submitters;
