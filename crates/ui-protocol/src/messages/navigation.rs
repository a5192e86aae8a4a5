//! Navigation messages.

use super::lab_store::LabId;
use super::requests::RequestsMessage;
use crate::page::{NarrationPace, StageKind};
use crate::view::navigation::SideTab;
use serde::{Deserialize, Serialize};

/// Following the page's address, switching views and tabs, and selecting something in a view.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Navigation {
    /// The page has started, with these query parameters and this stored pace.
    Start(Vec<(String, String)>, NarrationPace),
    /// The browser's Back or Forward has led to this lab, with these query parameters.
    Return(LabId, Vec<(String, String)>),
    /// Shows another view.
    View(StageKind),
    /// Shows the view as tables, or as a picture again.
    AsText(bool),
    /// Brings a tab of the side panel to the front.
    Tab(SideTab),
    /// Selects a slot in the view Slots.
    Slot(u16),
    /// Selects a log entry in the view Sequence, by its id, to highlight its causes.
    Event(Option<u64>),
    /// Selects something in the view Requests.
    Requests(RequestsMessage),
}
