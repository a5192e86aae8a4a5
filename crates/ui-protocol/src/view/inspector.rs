//! The panel of the selected node.

use crate::page::InspectorTab;
use crate::shapes::spec::ContainerIx;
use crate::view::actions::NodeActions;
use crate::view::disc::Disc;
use crate::view::keys::KeysListing;
use crate::view::rich::Rich;
use crate::words::token::{self, Token};
use serde::{Deserialize, Serialize};

/// The panel of a selected server.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Inspector {
    /// Its name on the stage.
    pub name: String,
    /// `127.0.0.1:7004`, or its container's name.
    pub title: String,
    /// What it is: role, container.
    pub sub: String,
    /// Its drawing on the stage.
    pub disc: Option<Disc>,
    /// Whose view of the cluster this is; the ring shows what clients get, which may be something else.
    pub whose: String,
    /// Names, the terms that explain them, and values.
    pub values: Vec<(Rich, String)>,
    /// The open tab.
    pub tab: InspectorTab,
    /// How many keys it has.
    pub key_count: String,
    /// The body of the open tab.
    pub body: TabView,
    /// What can be done.
    pub deeds: NodeActions,
}

/// The body of a tab.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum TabView {
    /// Its beliefs, one row a node.
    Nodes {
        /// As a table.
        rows: Vec<BeliefRow>,
        /// As its redis-cli prints it.
        text: String,
    },
    /// Its keys.
    Keys(Box<KeysListing>),
    /// What happened to it, the latest last.
    Log {
        /// As sentences.
        lines: Vec<(String, String)>,
        /// As the server itself writes it, the latest last.
        text: String,
    },
    /// Why there is nothing.
    Empty(String),
}

/// What it believes of one node.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct BeliefRow {
    /// Its name.
    pub name: String,
    /// Its flags, each a word.
    pub flags: Vec<String>,
    /// Its master's name.
    pub of: String,
    /// Its config epoch.
    pub epoch: String,
    /// Its slots, each a range; the last may say how many more there are.
    pub slots: Vec<String>,
    /// `me`, `fail`, `pfail`.
    #[serde(with = "token")]
    pub class: Token,
}

/// A server that can be looked at.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ServerChoice {
    /// Which.
    pub node: ContainerIx,
    /// Its name on the stage.
    pub name: String,
    /// What it is, and how it is.
    pub says: String,
    /// Its drawing on the stage.
    pub disc: Option<Disc>,
}
