//! `lab.json`: optional project settings that make a run reproducible, such as its start time.

use serde::{Deserialize, Serialize};
use slotlab_common::primitives::{NodeId, Time};
use std::collections::BTreeMap;

/// The file's name in a project.
pub const LAB_FILE: &str = "lab.json";

/// The contents of `lab.json`; every field may be left out.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default)]
pub struct LabFile {
    /// The ID of the project's title in the locale files.
    pub title: String,
    /// The default project name, which `docker compose` would take from the directory.
    pub project: String,
    /// When `docker compose up` runs, in milliseconds since the Unix epoch.
    pub start_ms: u64,
    /// The time zone of log timestamps, in minutes east of UTC.
    pub utc_offset_minutes: i32,
    /// Node ids by service.
    pub ids: BTreeMap<String, NodeId>,
    /// The active Compose profiles.
    pub profiles: Vec<String>,
    /// The services whose containers are created but not started.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub stopped: Vec<String>,
    /// The path of a shared initial `nodes.conf` for the services in `ids` that have none of their
    /// own; empty if there is no such file.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[serde(rename = "known")]
    pub shared_nodes_conf: String,
}

impl Default for LabFile {
    /// A project named `slotlab` that starts on 2024-09-21 at 14:36:06.5 in UTC+9, just before the
    /// tutorial's cluster was created.
    fn default() -> LabFile {
        LabFile {
            title: String::new(),
            project: "slotlab".into(),
            start_ms: 1_726_896_966_500,
            utc_offset_minutes: 9 * 60,
            ids: BTreeMap::new(),
            profiles: Vec::new(),
            stopped: Vec::new(),
            shared_nodes_conf: String::new(),
        }
    }
}

impl LabFile {
    /// `start_ms` as a [`Time`], capped at [`Time::LATEST_START`].
    pub fn start_time(&self) -> Time {
        Time::from_unix_ms(self.start_ms.min(Time::LATEST_START.unix_ms()))
    }
}
