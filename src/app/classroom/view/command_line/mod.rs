//! What `slotlab grade` does with a gradebook.

#[doc(hidden)]
pub mod results;
#[doc(hidden)]
pub mod roster;
#[doc(hidden)]
pub mod submitters;
