//! A client that keeps writing to one shard. It is started as a job, so [`Action`] needs no variant for it.

use super::action::{Action, Place};
use super::spec::ContainerIx;
use crate::primitives::{Millis, from_json};
use serde::{Deserialize, Serialize};

/// The job's first word. Its second is the [`Writer`] as JSON.
const PROGRAM: &str = "slotlab-writer";
const MAX_INTERVAL: Millis = Millis::from_s(3600);

/// The parameters of the writing client.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Writer {
    /// The hash tag of its list, which decides the shard.
    pub tag: String,
    /// The servers that it tries, in turn.
    pub nodes: Vec<ContainerIx>,
    /// The time from one write to the next, unless the reply takes longer.
    pub interval: Millis,
    /// A write counts as acknowledged once `WAIT` has confirmed this many replicas.
    pub wait: u32,
    /// The arguments of `AUTH`; empty if there is no password.
    pub credentials: Vec<String>,
}

impl Writer {
    /// The action that starts it.
    pub fn start(&self, at: Place) -> Action {
        let argv = vec![PROGRAM.to_owned(), serde_json::to_string(self).unwrap_or_default()];
        Action::RunJob { at, argv, stdin: None }
    }

    /// The writer that an action starts, if it starts a valid one.
    pub fn of(action: &Action) -> Option<Writer> {
        match action {
            Action::RunJob { argv, .. } if argv.len() == 2 && argv[0] == PROGRAM => {
                Writer::parse(&argv[1])
            }
            _ => None,
        }
    }

    #[inline(never)] // Keeps the parser out of the page's first download.
    fn parse(json: &str) -> Option<Writer> {
        let writer: Writer = from_json(json).ok()?;
        let is_paced = (Millis(1)..=MAX_INTERVAL).contains(&writer.interval);
        (is_paced && !writer.nodes.is_empty()).then_some(writer)
    }
}
