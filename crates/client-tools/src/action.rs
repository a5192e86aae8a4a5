//! Every action that Slotlab knows, as one enum.
//!
//! The released `Action` is the stored form. It cannot grow, so it holds newer actions in the
//! arguments of a job. [`SimAction::decode`] reads those, and all other code matches the result.

mod decode;
mod encode;
#[doc(hidden)]
pub mod notes;

pub(crate) use decode::{check_encoding, recording_version};
pub use encode::mount_files;

use crate::client::ApplicationSpec;
use crate::model::action::{ClientId, ClockChange, PacketId, Place, Rule};
use crate::model::new_address::NewAddress;
use crate::model::spec::{ContainerIx, Latency};
use crate::model::workload::Load;
use crate::model::writer::Writer;
use crate::pins::Pins;
use crate::primitives::Millis;
use crate::workload::keys::spec::{AddKeys, SetTraffic};
use bytes::Bytes;
use std::net::SocketAddrV4;
use std::sync::Arc;

/// A decoded action. A variant without a comment means the same as in `Action`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SimAction {
    Kill(ContainerIx),
    Crash(ContainerIx),
    KillProcess(ContainerIx),
    Terminate(ContainerIx),
    Stop(ContainerIx),
    Start(ContainerIx),
    Restart(ContainerIx),
    Remove {
        node: ContainerIx,
        volumes: bool,
    },
    Pause(ContainerIx),
    Resume(ContainerIx),
    LoseDisk(ContainerIx),
    LosePower(Vec<ContainerIx>),
    Clock {
        node: ContainerIx,
        change: ClockChange,
    },
    AddServer {
        like: ContainerIx,
    },
    /// Kills servers, and starts each at an unused IP address.
    NewAddress(NewAddress),

    Rule(Rule),
    Lift(Rule),
    Heal,
    Latency(Latency),
    DropPacket(PacketId),
    DelayPacket(PacketId, Millis),
    DeliverNow(PacketId),

    /// Runs `redis-cli` on a terminal.
    OpenClient {
        at: Place,
        argv: Vec<String>,
    },
    /// Runs `redis-cli`, or a container's own `sh -c`, without a terminal.
    RunJob {
        at: Place,
        argv: Vec<String>,
        stdin: Option<String>,
    },
    /// Runs a command line in the terminal's shell.
    Script {
        at: Place,
        line: String,
        mode: ScriptMode,
    },
    Shell {
        at: Place,
        line: String,
    },
    Type {
        client: ClientId,
        line: String,
    },
    Command {
        node: ContainerIx,
        argv: Vec<String>,
    },

    StartLoad {
        at: Place,
        door: ContainerIx,
        load: Load,
    },
    /// Starts an application with Slotlab's own client or with a client library.
    StartApplication {
        at: Place,
        spec: Box<ApplicationSpec>,
    },
    /// Starts a client that keeps writing to one shard.
    StartWriter {
        at: Place,
        writer: Box<Writer>,
    },
    /// Starts a client that writes a key set.
    AddKeys {
        at: Place,
        spec: Box<AddKeys>,
    },
    /// Stops every client that writes a key set.
    CancelAddKeys,
    /// Starts, replaces or stops the client that sends requests for the existing keys.
    SetTraffic {
        at: Place,
        spec: Box<SetTraffic>,
    },

    Dial {
        to: SocketAddrV4,
    },
    Bytes {
        client: ClientId,
        bytes: Bytes,
    },
    Took {
        client: ClientId,
        bytes: u64,
    },
    CloseClient(ClientId),

    Interrupt(ClientId),
    /// Copies files to the host, by path. A file without a text is removed.
    CopyFiles {
        at: Place,
        files: Vec<(String, Option<String>)>,
        /// Whether every start of a server reads them. In earlier recordings only `docker start` and `restart` do.
        is_mounted: bool,
    },
    /// Fixes random outcomes for the servers and programs that start from now on.
    Pin(Arc<Pins>),
    /// A `bash -c` without exactly one argument. It is logged and not run.
    InvalidScript {
        at: Place,
    },
}

/// How a [`SimAction::Script`] runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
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

impl SimAction {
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
            Self::Rule(_) | Self::Lift(_) | Self::Heal => ActionCategory::NetworkRule,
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
            Self::Dial { .. } | Self::Bytes { .. } | Self::Took { .. } | Self::CloseClient(_) => {
                ActionCategory::Connection
            }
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
}
