//! The inputs of a running simulation: faults, network rules and client activity.
//!
//! Start with [`Action`]. A run is determined by its specification, its seed, and its actions with
//! their times.

mod constructors;

use super::application::ApplicationSpec;
use super::key_workload::{AddKeys, SetTraffic};
use super::new_address::NewAddress;
use super::pins::Pins;
use super::workload::Load;
use super::writer::Writer;
use crate::model::spec::{ContainerIx, Latency, Port};
use crate::primitives::Millis;
use bytes::Bytes;
use serde::{Deserialize, Serialize};
use std::net::SocketAddrV4;
use std::sync::Arc;

/// Identifies a packet within a run. Packets are numbered from 1.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct PacketId(pub u64);

/// Identifies a client or job within a run. They are numbered from 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct ClientId(pub u32);

/// Where on the network a client or server runs.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub enum Place {
    /// On the machine that runs the containers.
    #[default]
    Host,
    /// Inside a container (`docker exec`), in its network.
    Container(ContainerIx),
}

/// A set of places: the sources or destinations that a network [`Rule`] matches.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum PlaceSet {
    /// The host and every container.
    Everyone,
    /// Only the listed places.
    #[serde(rename = "These")]
    Only(Vec<Place>),
    /// Every place except those listed.
    AllBut(Vec<Place>),
}

impl PlaceSet {
    /// The group of exactly these containers.
    pub fn of(containers: impl IntoIterator<Item = ContainerIx>) -> PlaceSet {
        PlaceSet::Only(containers.into_iter().map(Place::Container).collect())
    }
    /// The group of the host and every container except these.
    pub fn all_but(containers: impl IntoIterator<Item = ContainerIx>) -> PlaceSet {
        PlaceSet::AllBut(containers.into_iter().map(Place::Container).collect())
    }
    /// Whether the group contains `place`.
    pub fn has(&self, place: Place) -> bool {
        match self {
            PlaceSet::Everyone => true,
            PlaceSet::Only(places) => places.contains(&place),
            PlaceSet::AllBut(places) => !places.contains(&place),
        }
    }
}

/// What happens to packets that a rule matches.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum RuleEffect {
    /// Packets are silently dropped, and the sender keeps retransmitting.
    Drop,
    /// Packets are rejected with ICMP, as by iptables's default `REJECT`. New connections are
    /// refused; established ones keep retransmitting.
    Reject,
    /// Packets are answered with a TCP reset. New connections are refused; established ones break.
    Reset,
    /// Packets are delayed by this many additional microseconds.
    Slow(u64),
    /// Each packet is lost with this probability, in thousandths, and is then retransmitted.
    Lossy(u16),
    /// Packets are delivered normally, even if an older rule matches them.
    Pass,
}

/// A network rule that blocks or delays packets. The most recently added matching rule applies.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Rule {
    /// The sources to match.
    pub from: PlaceSet,
    /// The destinations to match.
    pub to: PlaceSet,
    /// Matches only connections to this port; `None` matches both the client port and the bus port.
    pub port: Option<Port>,
    /// What happens to matching packets.
    pub verdict: RuleEffect,
    /// Whether packets in the other direction are matched too.
    pub both_ways: bool,
}

impl Rule {
    /// Whether the rule matches a packet from `from` to `to` on a connection to `port`.
    pub fn matches(&self, from: Place, to: Place, port: Port) -> bool {
        let is_forward = self.from.has(from) && self.to.has(to);
        let is_backward = self.both_ways && self.from.has(to) && self.to.has(from);
        self.port.is_none_or(|rule_port| rule_port == port) && (is_forward || is_backward)
    }
}

/// An input to a simulation, such as a fault or a client's command.
///
/// `World::apply` performs it at the current simulated time, or returns a
/// [`Refusal`](super::refusal::Refusal). As JSON it has its [stored form](super::stored).
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
// The derived functions become inherent ones, which `stored` calls for binary formats.
#[serde(remote = "Self")]
pub enum Action {
    /// Kills a container, as `docker kill` does. Its restart policy does not apply.
    Kill(ContainerIx),
    /// Sends SIGKILL from inside a container. Its restart policy applies.
    Crash(ContainerIx),
    /// Kills only the server process. The container and its network stay up, so Docker restarts
    /// nothing.
    KillProcess(ContainerIx),
    /// Sends SIGTERM from inside a container, for a graceful shutdown. Its restart policy applies.
    Terminate(ContainerIx),
    /// Stops a container, as `docker stop` does: SIGTERM, then SIGKILL after ten seconds. Its
    /// restart policy does not apply.
    Stop(ContainerIx),
    /// Starts a container, as `docker start` does.
    Start(ContainerIx),
    /// Stops a container and starts it again, as `docker restart` does.
    Restart(ContainerIx),
    /// Stops and removes one container, as `docker compose down` does. Files outside named volumes
    /// and bind mounts are lost, and the next start creates a new container.
    Remove {
        /// The container to remove.
        node: ContainerIx,
        /// Whether to delete its named volume too (`-v`).
        volumes: bool,
    },
    /// Suspends a server, as SIGSTOP does. It keeps its state.
    Pause(ContainerIx),
    /// Resumes a paused server, as SIGCONT does.
    Resume(ContainerIx),
    /// Deletes the files of a container that is down.
    LoseDisk(ContainerIx),
    /// Cuts the power to these containers at the same instant. Their peers receive no FIN or reset.
    LosePower(Vec<ContainerIx>),
    /// Changes the system clock that a container sees.
    Clock {
        /// The container whose clock changes.
        node: ContainerIx,
        /// The change to make.
        change: ClockChange,
    },
    /// Creates and starts an empty server, without joining it to the cluster. See
    /// [`Spec::add_server_like`](crate::model::Spec::add_server_like).
    AddServer {
        /// The server whose configuration is copied.
        template: ContainerIx,
    },
    /// Kills servers, and starts each at an unused IP address. See [`Action::new_address`].
    NewAddress(NewAddress),

    /// Adds a network rule. [`Action::partition`] builds the rule for a partition.
    Rule(Rule),
    /// Removes the most recently added network rule that equals this one.
    RemoveRule(Rule),
    /// Removes all network rules.
    Heal,
    /// Sets the network's normal latency.
    Latency(Latency),
    /// Drops one packet in flight. TCP retransmits it.
    DropPacket(PacketId),
    /// Delays one packet in flight, and those behind it on its connection.
    DelayPacket(PacketId, Millis),
    /// Delivers one packet in flight immediately, with those ahead of it on its connection.
    DeliverNow(PacketId),

    /// Runs `redis-cli` on a terminal. To run a shell command line instead, use [`Action::script`].
    OpenClient {
        /// Where the client runs.
        at: Place,
        /// The arguments without the program name, such as `["-c", "-p", "7001"]`.
        argv: Vec<String>,
    },
    /// Records a shell command line in the log without running it. Its effects follow as separate
    /// actions.
    Shell {
        /// Where the shell runs.
        at: Place,
        /// The line, without its newline.
        line: String,
    },
    /// Types a line into a terminal.
    Type {
        /// The client that reads the line.
        client: ClientId,
        /// The line, without its newline.
        line: String,
    },
    /// Presses Ctrl-C in a terminal.
    Interrupt(ClientId),
    /// Closes a terminal, a job or an external client's connection.
    CloseClient(ClientId),
    /// Sends one command to a server, as `redis-cli` in its container would.
    Command {
        /// The server.
        node: ContainerIx,
        /// The command name and its arguments.
        argv: Vec<String>,
    },
    /// Runs `redis-cli`, or a container's own `sh -c`, without a terminal until it exits.
    RunJob {
        /// Where the job runs.
        at: Place,
        /// The arguments of `redis-cli`, such as `--cluster create ...`, or `sh -c ...` for a
        /// script in a container.
        argv: Vec<String>,
        /// The job's standard input.
        stdin: Option<String>,
    },
    /// Runs a command line in the terminal's shell.
    Script {
        /// Where the shell runs.
        at: Place,
        /// The command line.
        line: String,
        /// How it runs.
        mode: ScriptMode,
    },
    /// A `bash -c` without exactly one argument. It is logged and not run.
    InvalidScript {
        /// Where the shell would run.
        at: Place,
        /// The arguments after `-c`.
        args: Vec<String>,
        /// Whether it would run on a terminal.
        has_terminal: bool,
        /// Its standard input, if it has no terminal.
        stdin: Option<String>,
    },
    /// Copies files to the host. Build it with [`Action::mount_files`].
    CopyFiles {
        /// Where the copy runs.
        at: Place,
        /// Absolute paths. Either all have a text and are written, or none has and they are removed.
        files: Vec<(String, Option<String>)>,
        /// Whether every start of a server reads them, and not only `docker start` and `restart`.
        is_mounted: bool,
    },
    /// Fixes random outcomes for the servers and programs that start from now on.
    Pin(Arc<Pins>),
    /// Opens a connection from the host for an external client: a real program outside the
    /// simulation.
    Dial {
        /// The simulated address to connect to.
        to: SocketAddrV4,
    },
    /// Sends bytes on an external client's connection.
    Bytes {
        /// The client that [`Action::Dial`] created.
        client: ClientId,
        /// The raw bytes, which need not be a complete request.
        #[serde(with = "crate::primitives::quote::serde_bytes")]
        bytes: Bytes,
    },
    /// Reports that an external client's socket has accepted some of the reply bytes.
    BytesAccepted {
        /// The client that [`Action::Dial`] created.
        client: ClientId,
        /// The number of bytes accepted.
        bytes: u64,
    },
    /// Starts a client that pushes a fixed number of values to lists. Typing `check` into it with
    /// [`Action::Type`] makes it read them back.
    StartLoad {
        /// Where the client runs.
        at: Place,
        /// The server that the client connects to first.
        entry_node: ContainerIx,
        /// The workload's parameters.
        load: Load,
    },
    /// Starts an application that logs the outcome of each write. Build it with
    /// [`ApplicationSpec::start`].
    StartApplication {
        /// Where the client runs.
        at: Place,
        /// Its client library and workload.
        spec: Box<ApplicationSpec>,
    },
    /// Starts a client that keeps writing to one shard.
    StartWriter {
        /// Where the client runs.
        at: Place,
        /// The workload's parameters.
        writer: Box<Writer>,
    },
    /// Starts a client that writes a key set.
    AddKeys {
        /// Where the client runs.
        at: Place,
        /// The keys, and how it connects.
        spec: Box<AddKeys>,
    },
    /// Stops every client that writes a key set.
    CancelAddKeys,
    /// Starts, replaces or stops the client that sends requests for the existing keys.
    SetTraffic {
        /// Where the client runs.
        at: Place,
        /// The requests, and how it connects.
        spec: Box<SetTraffic>,
    },
}

/// A change to a container's system clock.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum ClockChange {
    /// Steps the clock forward by this many milliseconds, or backward if negative (`date -s`).
    Jump(i64),
    /// Makes the clock run fast by this many parts per million, or slow if negative.
    Drift(i32),
    /// Restores the correct time and removes any drift.
    #[serde(rename = "Right")]
    Reset,
}

/// How a [`Action::Script`] runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ScriptMode {
    /// On a terminal.
    Terminal,
    /// Without a terminal. Its input stays open.
    Job,
    /// On the host, with its input closed and its steps tracked for a rehearsal.
    Procedure,
}

/// Groups the actions for code that treats all of a group alike.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ActionCategory {
    /// Changes a container, or its process, disk, clock or address.
    Container,
    /// Adds or removes network rules.
    NetworkRule,
    /// Changes when packets arrive.
    Delivery,
    /// A command whose reply the user waits for.
    Command,
    /// Starts or controls a client that sends commands by itself.
    Workload,
    /// An external client's traffic, or the end of any client.
    Connection,
    /// Concerns the terminal, and runs no command.
    Terminal,
}

impl Action {
    /// The group that the action belongs to.
    pub fn category(&self) -> ActionCategory {
        match self {
            Self::Kill(_)
            | Self::Crash(_)
            | Self::KillProcess(_)
            | Self::Terminate(_)
            | Self::Stop(_)
            | Self::Start(_)
            | Self::Restart(_)
            | Self::Remove { .. }
            | Self::Pause(_)
            | Self::Resume(_)
            | Self::LoseDisk(_)
            | Self::LosePower(_)
            | Self::Clock { .. }
            | Self::AddServer { .. }
            | Self::NewAddress(_) => ActionCategory::Container,
            Self::Rule(_) | Self::RemoveRule(_) | Self::Heal => ActionCategory::NetworkRule,
            Self::Latency(_)
            | Self::DropPacket(_)
            | Self::DelayPacket(..)
            | Self::DeliverNow(_) => ActionCategory::Delivery,
            Self::OpenClient { .. }
            | Self::RunJob { .. }
            | Self::Script { .. }
            | Self::Shell { .. }
            | Self::Type { .. }
            | Self::Command { .. } => ActionCategory::Command,
            Self::StartLoad { .. }
            | Self::StartApplication { .. }
            | Self::StartWriter { .. }
            | Self::AddKeys { .. }
            | Self::CancelAddKeys
            | Self::SetTraffic { .. } => ActionCategory::Workload,
            Self::Dial { .. }
            | Self::Bytes { .. }
            | Self::BytesAccepted { .. }
            | Self::CloseClient(_) => ActionCategory::Connection,
            Self::Interrupt(_)
            | Self::Pin(_)
            | Self::CopyFiles { .. }
            | Self::InvalidScript { .. } => ActionCategory::Terminal,
        }
    }

    /// Whether it injects or repairs a fault in a container or the network.
    pub fn is_fault(&self) -> bool {
        use ActionCategory as Category;
        match self.category() {
            Category::Container | Category::NetworkRule | Category::Delivery => true,
            Category::Command | Category::Workload | Category::Connection | Category::Terminal => {
                false
            }
        }
    }

    /// The container that the action targets or runs in; the first one for [`Action::LosePower`].
    pub fn container(&self) -> Option<ContainerIx> {
        let container_of = |place: &Place| match place {
            Place::Host => None,
            Place::Container(ix) => Some(*ix),
        };
        match self {
            Action::Kill(ix)
            | Action::Crash(ix)
            | Action::KillProcess(ix)
            | Action::Terminate(ix)
            | Action::Stop(ix)
            | Action::Start(ix)
            | Action::Restart(ix)
            | Action::Pause(ix)
            | Action::Resume(ix)
            | Action::LoseDisk(ix)
            | Action::Clock { node: ix, .. }
            | Action::Remove { node: ix, .. }
            | Action::AddServer { template: ix }
            | Action::Command { node: ix, .. } => Some(*ix),
            Action::LosePower(all) => all.first().copied(),
            Action::OpenClient { at, .. }
            | Action::RunJob { at, .. }
            | Action::Script { at, .. }
            | Action::InvalidScript { at, .. }
            | Action::CopyFiles { at, .. }
            | Action::StartWriter { at, .. }
            | Action::AddKeys { at, .. }
            | Action::SetTraffic { at, .. }
            | Action::StartLoad { at, .. }
            | Action::StartApplication { at, .. } => container_of(at),
            Action::Rule(_)
            | Action::RemoveRule(_)
            | Action::Heal
            | Action::NewAddress(_)
            | Action::Pin(_)
            | Action::CancelAddKeys
            | Action::Latency(_)
            | Action::DropPacket(_)
            | Action::DelayPacket(..)
            | Action::DeliverNow(_)
            | Action::Shell { .. }
            | Action::Type { .. }
            | Action::Interrupt(_)
            | Action::CloseClient(_)
            | Action::Dial { .. }
            | Action::Bytes { .. }
            | Action::BytesAccepted { .. } => None,
        }
    }
}
