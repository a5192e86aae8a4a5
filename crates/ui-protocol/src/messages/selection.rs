//! Selection messages.

use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

/// Selecting a node and opening its menu.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum SelectionMessage {
    /// Select exactly this server.
    Select(ContainerIx),
    /// A node was clicked, tapped or chosen with Space: select it and open its card. While a partition line is being
    /// drawn, put the node behind the line instead.
    Pick(ContainerIx),
    /// Enter on a node: as [`Self::Pick`], but a line that is drawn is finished.
    Enter(ContainerIx),
    /// Enter on a disc that stands for a shard: as [`Self::ExpandShard`], but a line that is drawn is finished if the
    /// shard is behind it.
    EnterShard(ContainerIx),
    /// Show the nodes of a shard that is drawn as one disc, or all shards as one again.
    ExpandShard(Option<ContainerIx>),
    /// Clear the selection.
    Deselect,
    /// Open the menu of a server. Time is paused meanwhile.
    OpenMenu(ContainerIx),
    /// Close that menu.
    CloseMenu,
    /// Focus a node.
    FocusNode,
}
