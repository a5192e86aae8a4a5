//! Collects everything that a pasted text shows: the views of the cluster, a table of pods, and the servers' status and
//! version.

use super::origin::Origin;
use super::platform::KUBERNETES;
use super::pods::{self, Pod};
use super::replies::{self, Reply};
use super::requests::{self, Requests};
use super::status::{self, Status};
use super::{ParsedPaste, cleaned, outdated, read_views, shards, values, zones};
use slotlab_common::model::Profile;
use slotlab_common::model::topology::NodeLine;
use slotlab_common::primitives::NodeId;
use slotlab_common::primitives::order::Gather;
use std::collections::{BTreeMap, BTreeSet};

/// A cluster listing with the other output around it: `kubectl get pods -o wide`, `INFO`, `CLUSTER INFO` and `CONFIG GET`.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct Listing {
    /// The views of the cluster.
    pub pasted: ParsedPaste,
    /// The version to simulate, instead of the one that the text shows.
    pub server: Option<Profile>,
    pub(super) pods: Vec<Pod>,
    /// The zone of each worker, by its name and addresses.
    pub(super) zones: BTreeMap<String, String>,
    pub(super) status: BTreeSet<Status>,
    pub(super) replies: Vec<Reply>,
    /// Where each node was asked for its view.
    pub(super) view_origins: BTreeMap<NodeId, Origin>,
    /// The servers that were asked and did not answer, and whether each refused the connection.
    pub(super) unanswered: Vec<(Origin, bool)>,
}

impl From<ParsedPaste> for Listing {
    fn from(pasted: ParsedPaste) -> Listing {
        Listing { pasted, ..Listing::default() }
    }
}

impl Listing {
    /// Reads a text. What cannot be read is named in the notes of [`Listing::pasted`].
    #[inline(never)]
    pub fn read(text: &str) -> Listing {
        let (text, notes) = cleaned(text);
        let original: Vec<&str> = text.lines().collect();
        let mut lines = original.clone();
        let pods = pods::take(&mut lines);
        let mut current = lines.clone();
        status::clear_restart_policies(&mut lines);
        let zones = zones::take(&mut lines);
        let mut replies = replies::take(&mut lines);
        outdated::remove_replies(&mut replies).into_iter().for_each(|index| current[index] = "");
        let mut status = status::read(&current);
        requests::clear(&mut lines);
        let pairs = (1..).zip(original.iter().zip(&lines));
        let emptied = pairs.filter(|(_, (before, now))| before != now).map(|it| it.0).gather();
        let (mut pasted, unwrapped) = read_views(lines.join("\n"), &emptied, notes);
        let requests = Requests::read(&original, &pasted);
        pasted.notes.extend(requests.failure(&pasted));
        let view_origins = requests.origins(&pasted);
        outdated::remove_views(&mut pasted.views, &|view| requests.is_filtered(view));
        if unwrapped.contains("loading") {
            let loading = shards::loading(&values::of(&unwrapped));
            status.extend(loading.into_iter().map(Status::Loading));
        }
        Listing {
            view_origins,
            unanswered: requests.unanswered(),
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
        let have_views = !self.pasted.views.is_empty() && !other.pasted.views.is_empty();
        self.pasted.join(other.pasted);
        if have_views {
            outdated::remove_views(&mut self.pasted.views, &|_| false);
        }
        self.unanswered.extend(other.unanswered);
        self.pods.extend(other.pods);
        self.zones.extend(other.zones);
        self.status.extend(other.status);
        self.replies.extend(other.replies);
        self.view_origins.extend(other.view_origins);
    }

    /// Whether the text has a table of pods.
    pub fn has_pods(&self) -> bool {
        !self.pods.is_empty()
    }

    /// The worker node of the pod with this IP address or DNS name.
    pub fn worker_at(&self, host: &str) -> Option<&str> {
        pods::at(&self.pods, host)?.worker.as_deref()
    }

    pub(super) fn pod_of(&self, node: &NodeLine) -> Option<&Pod> {
        let by_command = || {
            let args = &self.view_origins.get(&node.id)?.places;
            pods::find(&self.pods, &|pod| args.contains(&pod.name))
        };
        // The command comes first: after a restart, a node's own line may still show its old address.
        by_command()
            .or_else(|| pods::at(&self.pods, &node.address.ip))
            .or_else(|| pods::at(&self.pods, node.address.hostname.as_deref()?))
    }

    /// The supervisor that restarts a crashed server, if the text shows one.
    pub(super) fn supervisor(&self) -> Option<&str> {
        let from_status = self.status.iter().find_map(|status| match status {
            Status::Supervisor(name) => Some(*name),
            _ => None,
        });
        let reported = self.replies.iter().find_map(|it| match it.field("process_supervised")? {
            "systemd" | "auto" => Some("systemd"),
            "upstart" => Some("upstart"),
            _ => None,
        });
        self.has_pods().then_some(KUBERNETES).or(from_status).or(reported)
    }

    /// The versions that the text shows, as image names. The use of `valkey-cli` counts only if no `INFO` gives a
    /// version.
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
