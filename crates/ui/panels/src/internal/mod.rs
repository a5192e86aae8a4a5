//! Components that the page's crates share. No part of the API: they can change in any release.

mod dropdown;
mod failures;
mod header;
mod inspector;
mod keys;
mod more_menu;
pub(crate) mod node_keys;
mod nodes;
mod pins;

pub use failures::{FailuresPanel, fault_list, node_list, quick_cuts};
pub use header::Header;
pub use inspector::InspectorPanel;
pub use keys::KeysPanel;
pub use more_menu::{MoreMenu, more_entry};
pub use nodes::{NodesPanel, comparison, masters, move_fields};
pub use pins::PinStrip;
