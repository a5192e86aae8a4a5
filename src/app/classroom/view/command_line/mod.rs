//! What `slotlab grade` does with a gradebook.

#[doc(hidden)]
pub(crate) mod results;
#[doc(hidden)]
pub(crate) mod roster;
#[doc(hidden)]
pub(crate) mod submitters;
