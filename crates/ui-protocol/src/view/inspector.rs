//! The panel of the selected node.

use crate::page::InspectorTab;
use crate::view::disc::Disc;
use crate::view::keys::KeysListing;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::token::{self, Token};

/// The panel of a selected server.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Inspector {
    /// Its name on the stage.
    pub name: String,
    /// `127.0.0.1:7004`, or its container's name.
    pub title: String,
    /// A subtitle with its role and container.
    pub subtitle: String,
    /// Its drawing on the stage.
    pub disc: Option<Disc>,
    /// A note that this is the node's own view of the cluster. The ring shows what clients get, which may differ.
    pub perspective_note: String,
    /// Its properties: each name, with glossary terms marked, and the value.
    pub values: Vec<(Rich, String)>,
    /// The open tab.
    pub tab: InspectorTab,
    /// How many keys it has.
    pub key_count: String,
    /// The body of the open tab.
    pub body: TabView,
}

/// The body of a tab.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum TabView {
    /// Its node table, with one row per node.
    Nodes {
        /// As a table.
        rows: Vec<BeliefRow>,
        /// As `CLUSTER NODES` prints it.
        text: String,
    },
    /// Its keys.
    Keys(Box<KeysListing>),
    /// Its log, oldest first.
    Log {
        /// As sentences.
        lines: Vec<(String, String)>,
        /// In the server's own log format, oldest first.
        text: String,
    },
    /// A message on why the tab is empty.
    Empty(String),
}

/// One entry of the server's node table.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct BeliefRow {
    /// Its name.
    pub name: String,
    /// Its flags, each a word.
    pub flags: Vec<String>,
    /// Its master's name.
    pub master: String,
    /// Its config epoch.
    pub epoch: String,
    /// Its slots, each a range; the last may say how many more there are.
    pub slots: Vec<String>,
    /// `me`, `fail`, `pfail`.
    #[serde(with = "token")]
    pub class: Token,
}

/// An entry in the list of servers that can be inspected.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ServerChoice {
    /// The server's container.
    pub node: ContainerIx,
    /// Its name on the stage.
    pub name: String,
    /// Its role and state.
    pub description: String,
    /// Its drawing on the stage.
    pub disc: Option<Disc>,
}
