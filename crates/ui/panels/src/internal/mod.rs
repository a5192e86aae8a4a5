//! Components that the page's crates share. No part of the API: they can change in any release.

mod failures;
mod keys;
mod nodes;

pub use failures::FailuresPanel;
pub use keys::KeysPanel;
pub use nodes::NodesPanel;
