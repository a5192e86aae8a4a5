//! Defines gaps: things in a project or a pasted listing that are unclear or not simulated, and that may make an
//! analysis withhold its verdict. They are stored in a container's variables.

use super::Variables;
use crate::model::spec::Container;
use serde::{Deserialize, Serialize};

/// The kind of a gap. The names are stored in recordings.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum GapKind {
    /// A setting that affects replication or failover is ignored.
    Setting,
    /// Its release and another server's are more or less compatible than the simulated ones.
    Versions,
    /// Its start-up command deletes or replaces its files.
    Deletes,
    /// Its files are in memory.
    Tmpfs,
    /// Its data and its `nodes.conf` are on different mounts.
    SplitStorage,
    /// Its files are on no volume, so a recreated container lacks them.
    NoVolume,
    /// A Compose key that affects how Docker stops or starts it is ignored.
    Lifecycle,
    /// A loop or supervisord starts it again when it exits.
    Supervised,
    /// Another server writes the data file that it would load.
    SharedFiles,
    /// Its start-up command fails on the files that the first start has left.
    StartsOnce,
}

/// Something that a project does to a server but that is not simulated.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ServerGap {
    /// The kind of gap.
    pub kind: GapKind,
    /// Where the project causes it, as `file:line`.
    #[serde(rename = "place")]
    pub location: String,
    /// The setting or command.
    #[serde(rename = "what")]
    pub detail: String,
}

impl ServerGap {
    /// The container's first gap of one of these kinds.
    #[inline(never)]
    pub fn find(container: &Container, kinds: &[GapKind]) -> Option<ServerGap> {
        let gaps = Variables::of(container).server_gaps?.decode()?;
        gaps.into_iter().find(|gap| kinds.contains(&gap.kind))
    }
}

/// A gap with these fields.
pub fn server_gap(kind: GapKind, location: String, detail: String) -> ServerGap {
    ServerGap { kind, location, detail }
}

/// Something that a pasted listing leaves unclear, or that was assumed about it. The names are stored in labs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ListingGap {
    /// The text exceeds the size limit.
    TooLong,
    /// Lines of a listing cannot be read.
    UnreadLines,
    /// Nodes are missing from it.
    Incomplete,
    /// A node that answers is unreachable for another.
    Partitioned,
    /// A node is unreachable, but not marked as failed.
    Suspected,
    /// A node has no address.
    NoAddress,
    /// `--cluster check` could not connect to these addresses, and lists replicas without their masters.
    Omitted,
    /// A replica's master is not listed.
    NoMaster,
    /// A node is still joining.
    Handshake,
    /// The views differ in roles or slots.
    Disagreement,
    /// Only one side of a slot migration is known.
    HalfOpen,
    /// A replica is loading or behind.
    NotSynced,
    /// The cluster is down although all slots have a master.
    Down,
    /// A listed node's pod is not running.
    PodStopped,
    /// The servers have different versions.
    MixedVersions,
    /// It shows a setting that the copy does not have.
    Settings,
    /// Only some hosts have a zone.
    Zones,
    /// A node refuses commands.
    Refuses,
    /// Lines that are no part of a listing. They qualify a verdict, and do not withhold it.
    Skipped,
    /// An entry without address or slots is assumed to be dead. This and the following gaps withhold no verdict.
    LeftOver,
    /// A replica follows another replica.
    Chain,
    /// The cluster seems to belong to a managed service.
    Managed,
    /// Settings were taken from the text.
    SettingsUsed,
    /// Settings in the text are not simulated.
    SettingsUnused,
    /// Passwords that are not shown are assumed to match.
    AssumedPassword,
    /// Something restarts the servers.
    Supervisor,
    /// An unreachable node is assumed to be stopped.
    AssumedStopped,
    /// A master without an address is assumed to be running.
    AssumedRunning,
    /// A replica is assumed to have been in sync until its master stopped.
    AssumedInSync,
    /// A replica has not taken over, for a reason that is not shown.
    Unexplained,
    /// Running nodes cannot reach each other, for a reason that is not shown.
    CutOff,
}
