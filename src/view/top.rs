//! The top bar: the state of the cluster.

use super::state::{self, PillState};
use crate::say::word;
use crate::session::Session;
use crate::session::page::ConsoleTab;
use crate::words::token::{self, Token};
use serde::{Deserialize, Serialize};

/// The top bar.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Top {
    /// `pill`, `pill idle`, `pill down`, `pill warn`.
    #[serde(with = "token")]
    pub tone: Token,
    /// `Cluster ok`
    pub state: String,
    /// `5461 slots`
    pub detail: String,
    /// Whether the log is open.
    pub log: bool,
}

/// The top bar of a session.
pub fn draw(session: &Session) -> Top {
    let lang = session.page.lang;
    let PillState { tone, title, detail } = match &session.run {
        None => {
            let title = word(lang, "state-nothing");
            PillState { tone: "pill idle", title, detail: String::new() }
        }
        Some(run) => state::of(lang, run),
    };
    let page = &session.page;
    let log = page.open.console && page.console == ConsoleTab::Log;
    Top { tone, state: title, detail, log }
}
