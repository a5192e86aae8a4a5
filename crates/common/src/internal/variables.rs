//! The `SLOTLAB_*` variables of a container.

pub use crate::shapes::variables::gaps::{GapKind, ListingGap, ServerGap, server_gap};
pub use crate::shapes::variables::listed::{ListedFault, ListedLink, ListedServer};
pub use crate::shapes::variables::placement::Placement;
pub use crate::shapes::variables::{Json, SERVER_GAPS, Variables, is_hidden};
