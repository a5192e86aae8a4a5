//! A snapshot of the cluster in Redis's own terms, which the embed API sends to an article's script.

use crate::Session;
use crate::simulation::run::Run;
use crate::simulation::run::formation::has_cluster;
use crate::simulation::run::view::cluster_status;
use crate::simulation::run::view::server_state::{Member, Members};
use serde::Serialize;
use slotlab_common::model::message::Flags;
use slotlab_common::primitives::Slot;

/// The state of the cluster.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct ClusterStatus {
    /// The simulated seconds since the start of the run.
    pub at: f64,
    /// Whether the simulation is playing.
    pub playing: bool,
    /// The availability for clients: `ok`, `part` (some slots are served), `down`, or `none` before there is a cluster.
    pub cluster: &'static str,
    /// The availability as a sentence in the page's language.
    #[serde(rename = "says")]
    pub description: String,
    /// Its nodes.
    pub nodes: Vec<NodeStatus>,
}

/// The state of one node.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct NodeStatus {
    /// The node's display name, such as `7001`.
    pub name: String,
    /// `master` or `replica`, in the node's own view, or its last one if it is down.
    pub role: &'static str,
    /// Whether its process responds.
    pub up: bool,
    /// The name of its master, if it is a replica.
    #[serde(rename = "of")]
    pub master: Option<String>,
    /// Its slot ranges, such as `0-5460`.
    pub slots: String,
}

impl ClusterStatus {
    /// The state of a session; None if nothing runs.
    pub fn of(session: &Session) -> Option<ClusterStatus> {
        let run = session.run.as_ref()?;
        let members = Members::all(run);
        let status = cluster_status::of(session.page.lang, run);
        let description = [status.title, status.detail].join(", ");
        Some(ClusterStatus {
            at: seconds(run),
            playing: session.playback.playing && !session.is_suspended(),
            cluster: match run.world().availability().up() {
                _ if !has_cluster(run) => "none",
                0 => "down",
                served if served < u32::from(Slot::COUNT) => "part",
                _ => "ok",
            },
            description: description.trim_end_matches(", ").to_owned(),
            nodes: members.0.iter().map(|member| node(member, &members)).collect(),
        })
    }
    /// Whether it differs in more than the time.
    pub fn differs(&self, other: &ClusterStatus) -> bool {
        ClusterStatus { at: other.at, ..self.clone() } != *other
    }
}

/// The run's time in seconds with three decimals, as everywhere on the page.
fn seconds(run: &Run) -> f64 {
    let micros = run.world().now().0 as i64 - run.zero().0 as i64;
    (micros / 1000) as f64 / 1000.0
}

fn node(member: &Member, members: &Members) -> NodeStatus {
    let entry = member.own_entry().or(member.saved_entry.as_ref());
    let master = entry.and_then(|line| line.master);
    let is_master = |other: &&Member| master.is_some() && other.id == master;
    NodeStatus {
        name: member.name.clone(),
        role: if entry.is_some_and(|line| line.flags.has(Flags::REPLICA)) {
            "replica"
        } else {
            "master"
        },
        up: member.is_responsive(),
        master: members.0.iter().find(is_master).map(|master| master.name.clone()),
        slots: entry.map(|line| line.slots.to_string()).unwrap_or_default(),
    }
}
