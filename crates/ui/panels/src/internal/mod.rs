//! Components that the page's crates share. No part of the API: they can change in any release.

pub use crate::failures_panel::{FailuresPanel, fault_list, node_list, quick_cuts};
pub use crate::header::Header;
pub use crate::inspector_panel::InspectorPanel;
pub use crate::keys_panel::KeysPanel;
pub use crate::more_menu::{MoreMenu, more_entry};
pub use crate::nodes_panel::{NodesPanel, comparison, masters, move_fields};
pub use crate::pin_strip::PinStrip;
