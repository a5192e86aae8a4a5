//! The inputs of a running simulation: faults, network rules and client activity.
//!
//! Start with [`Action`]. A run is determined by its specification, its seed, and its actions with
//! their times.

use super::workload::{Application, Load};
use crate::model::spec::{ContainerIx, Latency, Port};
use crate::primitives::Millis;
use bytes::Bytes;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::net::SocketAddrV4;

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
pub enum Group {
    /// The host and every container.
    Everyone,
    /// Only the listed places.
    These(Vec<Place>),
    /// Every place except those listed.
    AllBut(Vec<Place>),
}

impl Group {
    /// The group of exactly these containers.
    pub fn of(containers: impl IntoIterator<Item = ContainerIx>) -> Group {
        Group::These(containers.into_iter().map(Place::Container).collect())
    }
    /// The group of the host and every container except these.
    pub fn all_but(containers: impl IntoIterator<Item = ContainerIx>) -> Group {
        Group::AllBut(containers.into_iter().map(Place::Container).collect())
    }
    /// Whether the group contains `place`.
    pub fn has(&self, place: Place) -> bool {
        match self {
            Group::Everyone => true,
            Group::These(places) => places.contains(&place),
            Group::AllBut(places) => !places.contains(&place),
        }
    }
}

/// What happens to packets that a rule matches.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Verdict {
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
    pub from: Group,
    /// The destinations to match.
    pub to: Group,
    /// Matches only connections to this port; `None` matches both the client port and the bus port.
    pub port: Option<Port>,
    /// What happens to matching packets.
    pub verdict: Verdict,
    /// Whether packets in the other direction are matched too.
    pub both_ways: bool,
}

impl Rule {
    /// Whether the rule matches a packet from `from` to `to` on a connection to `port`.
    pub fn matches(&self, from: Place, to: Place, port: Port) -> bool {
        let there = self.from.has(from) && self.to.has(to);
        let back = self.both_ways && self.from.has(to) && self.to.has(from);
        self.port.is_none_or(|own| own == port) && (there || back)
    }
}

/// An input to a simulation, such as a fault or a client's command.
///
/// `World::apply` performs it at the current simulated time, or returns a [`Refusal`].
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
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
    /// [`Spec::add_beside`](crate::model::Spec::add_beside).
    AddServer {
        /// The server whose configuration is copied.
        like: ContainerIx,
    },

    /// Adds a network rule. [`Action::partition`] builds the rule for a partition.
    Rule(Rule),
    /// Removes the most recently added network rule that equals this one.
    Lift(Rule),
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
    /// Runs `redis-cli` or a shell script as a job: without a terminal, until it exits.
    RunJob {
        /// Where the job runs.
        at: Place,
        /// The arguments of `redis-cli`, such as `--cluster create ...`, or `sh -c ...` for a
        /// script in a container.
        argv: Vec<String>,
        /// The job's standard input.
        stdin: Option<String>,
    },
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
    Took {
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
        door: ContainerIx,
        /// The workload's parameters.
        load: Load,
    },
    /// Starts a client that writes until it is closed, and logs the outcome of each write.
    StartApplication {
        /// Where the client runs.
        at: Place,
        /// The server that the client connects to first.
        door: ContainerIx,
        /// The workload's parameters.
        application: Application,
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
    Right,
}

impl Action {
    /// The container that the action targets or runs in; the first one for [`Action::LosePower`].
    pub fn container(&self) -> Option<ContainerIx> {
        let within = |place: &Place| match place {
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
            | Action::AddServer { like: ix }
            | Action::Command { node: ix, .. } => Some(*ix),
            Action::LosePower(all) => all.first().copied(),
            Action::OpenClient { at, .. }
            | Action::RunJob { at, .. }
            | Action::StartLoad { at, .. }
            | Action::StartApplication { at, .. } => within(at),
            Action::Rule(_)
            | Action::Lift(_)
            | Action::Heal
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
            | Action::Took { .. } => None,
        }
    }
    /// A network partition: drops packets from `a` to `b`, and also from `b` to `a` if `both_ways`.
    pub fn partition(a: Group, b: Group, both_ways: bool) -> Action {
        Action::Rule(Rule { from: a, to: b, port: None, verdict: Verdict::Drop, both_ways })
    }
}

/// Why an [`Action`] cannot be applied.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Refusal {
    /// There is no container with this index.
    NoSuchContainer(ContainerIx),
    /// The container is already running.
    AlreadyRunning(ContainerIx),
    /// The container is not running.
    NotRunning(ContainerIx),
    /// The container is already paused.
    AlreadyPaused(ContainerIx),
    /// The container is not paused.
    NotPaused(ContainerIx),
    /// The container's files are in use. Stop it first.
    DiskInUse(ContainerIx),
    /// The container does not run `redis-server`.
    NotAServer(ContainerIx),
    /// There is no such packet in flight.
    NoSuchPacket(PacketId),
    /// There is no such client, or it has ended.
    NoSuchClient(ClientId),
    /// The command is empty.
    EmptyCommand,
    /// The workload has zero keys.
    NoKeys,
    /// The network has no such rule.
    NoSuchRule,
    /// No port or address is free for another server.
    NoRoom,
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Refusal::NoSuchContainer(ix) => write!(f, "there is no container {}", ix.0),
            Refusal::AlreadyRunning(_) => f.write_str("it runs already"),
            Refusal::NotRunning(_) => f.write_str("it does not run"),
            Refusal::AlreadyPaused(_) => f.write_str("it is paused already"),
            Refusal::NotPaused(_) => f.write_str("it is not paused"),
            Refusal::DiskInUse(_) => f.write_str("its files are in use; stop it first"),
            Refusal::NotAServer(_) => f.write_str("it runs no redis-server"),
            Refusal::NoSuchPacket(id) => write!(f, "packet {} is not in flight", id.0),
            Refusal::NoSuchClient(id) => write!(f, "there is no client {}", id.0),
            Refusal::EmptyCommand => f.write_str("a command has at least one word"),
            Refusal::NoKeys => f.write_str("a workload has at least one list"),
            Refusal::NoSuchRule => f.write_str("the network has no such rule"),
            Refusal::NoRoom => f.write_str("there is no port or address left for another server"),
        }
    }
}

impl std::error::Error for Refusal {}
