//! The facts that a pasted text shows about one server, and that its configuration and `nodes.conf` cannot hold.

use super::Variables;
use crate::model::spec::Container;
use serde::{Deserialize, Serialize};

/// A pasted server. The field names are stored in labs.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct ListedServer {
    /// `used_memory` in bytes. Without its own `INFO`, the largest value that may apply to it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub used_memory: Option<u64>,
    /// The number of its keys, chosen in the same way.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keys: Option<u64>,
    /// Whether its own `INFO` shows keys, or a replication offset beyond that of an empty start.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_data: bool,
    /// The replication offset in its own `INFO`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub offset: Option<u64>,
    /// The link to its master, if that is down.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub link: Option<ListedLink>,
    /// Its name in a table of pods.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pod: Option<String>,
    /// Whether the text has its own `CLUSTER NODES`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_view: bool,
    /// Whether the text has its own `INFO replication`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_info: bool,
    /// Whether it was asked, and did not answer.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_silent: bool,
    /// Whether it refused the connection, and so is known not to run.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_refused: bool,
    /// Whether its replication link went down while its master still answered other nodes.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_behind: bool,
    /// The faults that the text shows for it, and that its simulated copy does not have.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub faults: Vec<ListedFault>,
    /// Whether it answered at another address than the one that its peers know.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_moved: bool,
    /// Whether it is listed only as `noaddr`, so that its address is a placeholder.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_no_address: bool,
    /// Whether it and a peer both answer but suspect each other, for a reason that is not shown.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_cut_off: bool,
    /// The directives for which the text has several values that may be its own.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub ambiguous: Vec<String>,
}

/// A fault of one pasted server.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ListedFault {
    /// It cannot write a file. Holds the fields of `INFO` that show it, as do the next two.
    FailedSave(String),
    /// It has reached `maxmemory`, and evicts nothing.
    MemoryFull(String),
    /// It has paused its clients.
    WritesPaused(String),
    /// It announces this address, where a peer does not reach it, and has answered at another.
    WrongAddress(String),
    /// It and a peer suspect each other, although both answer at their listed addresses.
    Partitioned,
    /// It answers, but no other node lists it.
    NotMember,
    /// It is down, and only replicas still list it as the owner of its slots.
    Forgotten,
    /// No pod has its address. Holds the IP address of one of the running pods that no node has.
    NoPod(String),
}

/// A replication link that is down. Times are in seconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ListedLink {
    /// The link has been down for this long, according to `master_link_down_since_seconds`.
    DownFor(u64),
    /// `master_link_down_since_seconds` is -1: the replica has not synced since its start.
    NeverUp,
    /// The replica is assumed to have been in sync until its master was last heard.
    AssumedDownFor(u64),
    /// The replica has not taken over, and the text does not show why. It starts as one that never synced.
    Unexplained,
}

impl ListedServer {
    /// Reads the facts from a container's variables. Empty if the server was not pasted.
    #[inline(never)]
    pub fn of(container: &Container) -> ListedServer {
        Variables::of(container).listed.and_then(|json| json.decode()).unwrap_or_default()
    }
}
