//! Page messages.

use crate::page::{ClaimStatus, Dialog, InspectorTab, OpenTerm, Panel, Theme};
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::ContainerIx;

/// The page's panels, dialogs, notices and preferences.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum PageMessage {
    /// Choose the container whose lines `docker compose logs` shows; `None` for all.
    FilterLogs(Option<ContainerIx>),
    /// Show this tab of the inspector.
    Inspector(InspectorTab),
    /// Open a panel, or close it.
    TogglePanel(Panel),
    /// Open a panel.
    ShowPanel(Panel),
    /// Open a dialog, or close the open one.
    Dialog(Option<Dialog>),
    /// Set the search words of the ledger of claims.
    SearchLedger(String),
    /// Show only the ledger's claims with this status.
    FilterLedger(Option<ClaimStatus>),
    /// Open the explanation of a glossary term.
    OpenTerm(OpenTerm),
    /// Close the explanation of the glossary term at this position.
    CloseTerm(u32),
    /// Dismiss the notice.
    Dismiss,
    /// Dismiss the notice that another person shared this lab.
    DismissGreeting,
    /// Show the first steps, or close them.
    Steps(bool),
    /// Change the language.
    Lang(Lang),
    /// Change the theme.
    Theme(Theme),
}
