//! The `SLOTLAB_*` variables of a container.

pub use crate::model::variables::gaps::{GapKind, ListingGap, ServerGap, server_gap};
pub use crate::model::variables::listed::{ListedFault, ListedLink, ListedServer};
pub use crate::model::variables::placement::Placement;
pub use crate::model::variables::{Json, SERVER_GAPS, Variables, is_hidden};
