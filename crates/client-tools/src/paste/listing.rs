//! All that a pasted text shows: the views of the cluster, a table of pods, and the servers' status and version.

use super::homes::is_local;
use super::origin::Origin;
use super::platform::KUBERNETES;
use super::pods::{self, Pod};
use super::replies::{self, Reply};
use super::status::{self, Status};
use super::{PasteSource, Pasted, cleaned, read_views, shards, values, zones};
use crate::shapes::Profile;
use crate::shapes::topology::NodeLine;
use crate::words::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// A cluster listing with the other output around it: `kubectl get pods -o wide`, `INFO`, `CLUSTER INFO` and `CONFIG GET`.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct Listing {
    /// The views of the cluster.
    pub pasted: Pasted,
    /// The version to simulate, instead of the one that the text shows.
    pub server: Option<Profile>,
    pub(super) pods: Vec<Pod>,
    /// The zone of each worker, by its name and addresses.
    pub(super) zones: BTreeMap<String, String>,
    pub(super) status: BTreeSet<Status>,
    pub(super) replies: Vec<Reply>,
    /// Where each node was asked for its view.
    pub(super) asked: BTreeMap<NodeId, Origin>,
}

impl From<Pasted> for Listing {
    fn from(pasted: Pasted) -> Listing {
        Listing { pasted, ..Listing::default() }
    }
}

impl Listing {
    /// Reads a text. What cannot be read is named in the notes of [`Listing::pasted`].
    #[inline(never)]
    pub fn read(text: &str) -> Listing {
        let (text, notes) = cleaned(text);
        let mut lines: Vec<&str> = text.lines().collect();
        let (pods, mut status) = (pods::take(&mut lines), status::take(&mut lines));
        let zones = zones::take(&mut lines);
        let replies = replies::take(&mut lines);
        let (pasted, unwrapped) = read_views(lines.join("\n"), notes);
        if unwrapped.contains("loading") {
            let loading = shards::loading(&values::of(&unwrapped));
            status.extend(loading.into_iter().map(Status::Loading));
        }
        Listing {
            asked: asked(&pasted, &lines),
            replies,
            pasted,
            server: None,
            pods,
            zones,
            status,
        }
    }

    /// Adds another text about the same cluster.
    pub fn join(&mut self, other: Listing) {
        self.pasted.join(other.pasted);
        self.pods.extend(other.pods);
        self.zones.extend(other.zones);
        self.status.extend(other.status);
        self.replies.extend(other.replies);
        self.asked.extend(other.asked);
    }

    /// Whether the text has a table of pods.
    #[doc(hidden)]
    pub fn has_pods(&self) -> bool {
        !self.pods.is_empty()
    }

    /// The worker node of the pod with this IP address or DNS name.
    #[doc(hidden)]
    pub fn worker_at(&self, host: &str) -> Option<&str> {
        pods::at(&self.pods, host)?.worker.as_deref()
    }

    pub(super) fn pod_of(&self, node: &NodeLine) -> Option<&Pod> {
        let by_command = || {
            let args = &self.asked.get(&node.id)?.places;
            pods::find(&self.pods, &|pod| args.contains(&pod.name))
        };
        // The command comes first: after a restart, a node's own line may still show its old address.
        by_command()
            .or_else(|| pods::at(&self.pods, &node.address.ip))
            .or_else(|| pods::at(&self.pods, node.address.hostname.as_deref()?))
    }

    /// What restarts a crashed server, if the text shows it.
    pub(super) fn supervisor(&self) -> Option<&str> {
        let named = self.status.iter().find_map(|status| match status {
            Status::Supervisor(name) => Some(*name),
            _ => None,
        });
        let reported = self.replies.iter().find_map(|it| match it.field("process_supervised")? {
            "systemd" | "auto" => Some("systemd"),
            "upstart" => Some("upstart"),
            _ => None,
        });
        self.has_pods().then_some(KUBERNETES).or(named).or(reported)
    }

    /// The versions that the text shows, as image names. Only without `INFO` does the client count.
    pub(super) fn versions(&self) -> Vec<&str> {
        let mut versions = Vec::new();
        for status in &self.status {
            if let Status::Version(image) = status {
                versions.push(image.as_str());
            }
        }
        if versions.is_empty() && self.status.contains(&Status::ValkeyCli) {
            versions.push("valkey-cli");
        }
        versions
    }

    /// The version that the servers run here.
    pub(super) fn profile(&self) -> Profile {
        let shown = self.versions().into_iter().filter_map(Profile::of_image).min();
        self.server.or(shown).unwrap_or_default()
    }
}

fn asked(pasted: &Pasted, lines: &[&str]) -> BTreeMap<NodeId, Origin> {
    let (mut all, mut start) = (BTreeMap::new(), 0);
    for view in &pasted.views {
        let end = view.line as usize;
        let above = lines.get(std::mem::replace(&mut start, end)..end).unwrap_or_default();
        let is_entry =
            |it: &&NodeLine| view.source == PasteSource::Check && is_local(&it.address.ip);
        let node = view.teller().or_else(|| view.known.nodes.first().filter(is_entry));
        let origin = above.iter().rev().find_map(|line| Origin::of_command(line));
        all.extend(node.map(|node| node.id).zip(origin));
    }
    all
}
