//! Choosing a request, a hop or a key in the view Requests.

use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

/// An action in the Requests view. None of these changes the cluster or moves the playhead.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum RequestsMessage {
    /// Follows the operation with this number.
    Follow(u64),
    /// Shows the present again, with the request that is followed by default.
    ShowLatest,
    /// Follows the application instead of the last typed command.
    FollowApplication,
    /// Shows the cluster as it was at this hop, counted from 0.
    Hop(usize),
    /// Selects the next hop, or the previous one.
    Step(/** True for the next hop, false for the previous one. */ bool),
    /// Plays the hops in order, or stops playing them.
    TogglePlay,
    /// Lists requests.
    ListRequests(RequestFilter),
    /// Lists the keys of a node.
    ListKeys(ContainerIx),
    /// Shows the complete value of a key on a node.
    ShowValue(ContainerIx, Vec<u8>),
    /// Filters the open list.
    Search(String),
    /// Shows this page of the open list, counted from 0.
    Page(usize),
    /// Closes the list.
    CloseList,
}

/// Which requests are listed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum RequestFilter {
    /// Those of every client.
    All,
    /// Those that no simulated application sent.
    Typed,
    /// Those that wait, failed, were retried or were lost.
    Problems,
}
