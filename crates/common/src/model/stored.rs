//! The stored form of an [`Action`]: the JSON in links, recordings, hand-ins and saved labs.
//!
//! This JSON never changes. Stored data must keep opening, and a hand-in's bytes are its id in a
//! gradebook, so an action that is read and written again gives the same bytes.
//!
//! # Why some actions are stored as jobs
//!
//! Versions 2 to 8 of the format have no variants for the actions that they add. They store each
//! as a job, with `bash -c` or a reserved program name such as `slotlab-new-address` as its first
//! argument (`jobs.rs`). A build from before that version would pass the arguments to redis-cli,
//! so the higher version of the recording makes it refuse the recording instead.
//!
//! # Adding an action
//!
//! A new action gets a real stored variant and a new format version, never another job. Add the
//! variant to `StoredAction` and to both conversions, raise [`RECORDING_VERSION`], and return that
//! number from [`Action::format_version`].
//!
//! # Binary formats
//!
//! The page and its worker are of one build, so they exchange an action as it is. The page's
//! program therefore contains neither the conversions nor a JSON parser.

mod jobs;

use super::action::{Action, ClientId, ClockChange, PacketId, Place, Rule};
use super::application::ApplicationSpec;
use super::spec::{ContainerIx, Latency};
use super::workload::{Application, Load};
use crate::primitives::Millis;
use bytes::Bytes;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::net::SocketAddrV4;

/// The newest version of a recording's JSON that this build reads. Each version adds a feature:
///
/// - 2: shell scripts or writers among the actions
/// - 3: a server that is not Redis 7.0.15
/// - 4: a restart at a new address, or an application with a client library
/// - 5: pins for `--cluster create`
/// - 6: a client configuration that earlier builds would misread
/// - 7: key sets or traffic
/// - 8: an article's pins
pub const RECORDING_VERSION: u32 = 8;

/// The names of its variants and fields are the format.
#[derive(Serialize, Deserialize)]
#[serde(rename = "Action")]
enum StoredAction {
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
    Rule(Rule),
    Lift(Rule),
    Heal,
    Latency(Latency),
    DropPacket(PacketId),
    DelayPacket(PacketId, Millis),
    DeliverNow(PacketId),
    OpenClient {
        at: Place,
        argv: Vec<String>,
    },
    Shell {
        at: Place,
        line: String,
    },
    Type {
        client: ClientId,
        line: String,
    },
    Interrupt(ClientId),
    CloseClient(ClientId),
    Command {
        node: ContainerIx,
        argv: Vec<String>,
    },
    RunJob {
        at: Place,
        argv: Vec<String>,
        stdin: Option<String>,
    },
    Dial {
        to: SocketAddrV4,
    },
    Bytes {
        client: ClientId,
        #[serde(with = "crate::primitives::quote::serde_bytes")]
        bytes: Bytes,
    },
    Took {
        client: ClientId,
        bytes: u64,
    },
    StartLoad {
        at: Place,
        door: ContainerIx,
        load: Load,
    },
    StartApplication {
        at: Place,
        door: ContainerIx,
        application: Application,
    },
}

impl Serialize for Action {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            encode(self.clone()).serialize(serializer)
        } else {
            Action::serialize(self, serializer)
        }
    }
}

impl<'de> Deserialize<'de> for Action {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Action, D::Error> {
        if deserializer.is_human_readable() {
            StoredAction::deserialize(deserializer).map(decode)
        } else {
            Action::deserialize(deserializer)
        }
    }
}

impl Action {
    /// The action that a replay gets after this one is stored.
    ///
    /// It differs only if the user gives redis-cli the arguments of a stored job, such as `bash -c`.
    pub fn as_replayed(self) -> Action {
        match self {
            Action::OpenClient { at, argv } => jobs::read_terminal(at, argv),
            Action::RunJob { at, argv, stdin } => jobs::read_job(at, argv, stdin),
            other => other,
        }
    }

    /// Checks that its stored form can be read.
    ///
    /// # Errors
    /// For a workload whose JSON is damaged, or whose numbers are outside their limits.
    pub fn check_stored_form(&self) -> Result<(), String> {
        match self {
            Action::RunJob { at, argv, .. } => jobs::read_json(*at, argv).transpose().map(|_| ()),
            Action::StartApplication { spec, .. } if !has_variant(spec) => spec.check(),
            _ => Ok(()),
        }
    }

    /// The first version of recordings that has this action. A client library's options may need a later one.
    pub fn format_version(&self) -> u32 {
        match self {
            Action::StartApplication { spec, .. } if has_variant(spec) => 1,
            Action::StartApplication { .. } => 4,
            Action::AddKeys { .. }
            | Action::CancelAddKeys
            | Action::SetTraffic { .. }
            | Action::CopyFiles { is_mounted: true, .. } => 7,
            Action::Pin(_) => 8,
            Action::NewAddress(_) => 4,
            Action::Script { .. }
            | Action::CopyFiles { .. }
            | Action::InvalidScript { .. }
            | Action::StartWriter { .. } => 2,
            Action::Kill(_)
            | Action::Crash(_)
            | Action::KillProcess(_)
            | Action::Terminate(_)
            | Action::Stop(_)
            | Action::Start(_)
            | Action::Restart(_)
            | Action::Remove { .. }
            | Action::Pause(_)
            | Action::Resume(_)
            | Action::LoseDisk(_)
            | Action::LosePower(_)
            | Action::Clock { .. }
            | Action::AddServer { .. }
            | Action::Rule(_)
            | Action::RemoveRule(_)
            | Action::Heal
            | Action::Latency(_)
            | Action::DropPacket(_)
            | Action::DelayPacket(..)
            | Action::DeliverNow(_)
            | Action::OpenClient { .. }
            | Action::RunJob { .. }
            | Action::Shell { .. }
            | Action::Type { .. }
            | Action::Command { .. }
            | Action::StartLoad { .. }
            | Action::Dial { .. }
            | Action::Bytes { .. }
            | Action::BytesAccepted { .. }
            | Action::CloseClient(_)
            | Action::Interrupt(_) => 1,
        }
    }
}

/// Whether the application is stored as `StoredAction::StartApplication`, and not as a job.
fn has_variant(spec: &ApplicationSpec) -> bool {
    spec.as_built_in().is_some() && !spec.seeds.is_empty()
}

fn encode(action: Action) -> StoredAction {
    match action {
        Action::Kill(ix) => StoredAction::Kill(ix),
        Action::Crash(ix) => StoredAction::Crash(ix),
        Action::KillProcess(ix) => StoredAction::KillProcess(ix),
        Action::Terminate(ix) => StoredAction::Terminate(ix),
        Action::Stop(ix) => StoredAction::Stop(ix),
        Action::Start(ix) => StoredAction::Start(ix),
        Action::Restart(ix) => StoredAction::Restart(ix),
        Action::Remove { node, volumes } => StoredAction::Remove { node, volumes },
        Action::Pause(ix) => StoredAction::Pause(ix),
        Action::Resume(ix) => StoredAction::Resume(ix),
        Action::LoseDisk(ix) => StoredAction::LoseDisk(ix),
        Action::LosePower(nodes) => StoredAction::LosePower(nodes),
        Action::Clock { node, change } => StoredAction::Clock { node, change },
        Action::AddServer { template: like } => StoredAction::AddServer { like },
        Action::NewAddress(fault) => jobs::new_address(&fault),
        Action::Rule(rule) => StoredAction::Rule(rule),
        Action::RemoveRule(rule) => StoredAction::Lift(rule),
        Action::Heal => StoredAction::Heal,
        Action::Latency(latency) => StoredAction::Latency(latency),
        Action::DropPacket(id) => StoredAction::DropPacket(id),
        Action::DelayPacket(id, delay) => StoredAction::DelayPacket(id, delay),
        Action::DeliverNow(id) => StoredAction::DeliverNow(id),
        Action::OpenClient { at, argv } => StoredAction::OpenClient { at, argv },
        Action::RunJob { at, argv, stdin } => StoredAction::RunJob { at, argv, stdin },
        Action::Script { at, line, mode } => jobs::script(at, line, mode),
        Action::Shell { at, line } => StoredAction::Shell { at, line },
        Action::Type { client, line } => StoredAction::Type { client, line },
        Action::Command { node, argv } => StoredAction::Command { node, argv },
        Action::StartLoad { at, entry_node: door, load } => {
            StoredAction::StartLoad { at, door, load }
        }
        Action::StartApplication { at, spec } => match (spec.as_built_in(), spec.seeds.first()) {
            (Some(application), Some(&door)) => {
                StoredAction::StartApplication { at, door, application }
            }
            _ => jobs::application(at, *spec),
        },
        Action::StartWriter { at, writer } => jobs::writer(at, &writer),
        Action::AddKeys { at, spec } => jobs::add_keys(at, *spec),
        Action::CancelAddKeys => jobs::cancel_add_keys(),
        Action::SetTraffic { at, spec } => jobs::set_traffic(at, &spec),
        Action::Dial { to } => StoredAction::Dial { to },
        Action::Bytes { client, bytes } => StoredAction::Bytes { client, bytes },
        Action::BytesAccepted { client, bytes } => StoredAction::Took { client, bytes },
        Action::CloseClient(client) => StoredAction::CloseClient(client),
        Action::Interrupt(client) => StoredAction::Interrupt(client),
        Action::CopyFiles { at, files, is_mounted } => jobs::copy_files(at, files, is_mounted),
        Action::Pin(pins) => jobs::pin(&pins),
        Action::InvalidScript { at, args, has_terminal, stdin } => {
            jobs::bash(at, args, has_terminal, stdin)
        }
    }
}

fn decode(stored: StoredAction) -> Action {
    match stored {
        StoredAction::Kill(ix) => Action::Kill(ix),
        StoredAction::Crash(ix) => Action::Crash(ix),
        StoredAction::KillProcess(ix) => Action::KillProcess(ix),
        StoredAction::Terminate(ix) => Action::Terminate(ix),
        StoredAction::Stop(ix) => Action::Stop(ix),
        StoredAction::Start(ix) => Action::Start(ix),
        StoredAction::Restart(ix) => Action::Restart(ix),
        StoredAction::Pause(ix) => Action::Pause(ix),
        StoredAction::Resume(ix) => Action::Resume(ix),
        StoredAction::LoseDisk(ix) => Action::LoseDisk(ix),
        StoredAction::Remove { node, volumes } => Action::Remove { node, volumes },
        StoredAction::LosePower(nodes) => Action::LosePower(nodes),
        StoredAction::Clock { node, change } => Action::Clock { node, change },
        StoredAction::AddServer { like } => Action::AddServer { template: like },
        StoredAction::Rule(rule) => Action::Rule(rule),
        StoredAction::Lift(rule) => Action::RemoveRule(rule),
        StoredAction::Heal => Action::Heal,
        StoredAction::Latency(latency) => Action::Latency(latency),
        StoredAction::DropPacket(id) => Action::DropPacket(id),
        StoredAction::DelayPacket(id, delay) => Action::DelayPacket(id, delay),
        StoredAction::DeliverNow(id) => Action::DeliverNow(id),
        StoredAction::OpenClient { at, argv } => jobs::read_terminal(at, argv),
        StoredAction::RunJob { at, argv, stdin } => jobs::read_job(at, argv, stdin),
        StoredAction::Shell { at, line } => Action::Shell { at, line },
        StoredAction::Type { client, line } => Action::Type { client, line },
        StoredAction::Command { node, argv } => Action::Command { node, argv },
        StoredAction::StartLoad { at, door, load } => {
            Action::StartLoad { at, entry_node: door, load }
        }
        StoredAction::Dial { to } => Action::Dial { to },
        StoredAction::Bytes { client, bytes } => Action::Bytes { client, bytes },
        StoredAction::Took { client, bytes } => Action::BytesAccepted { client, bytes },
        StoredAction::CloseClient(client) => Action::CloseClient(client),
        StoredAction::Interrupt(client) => Action::Interrupt(client),
        StoredAction::StartApplication { at, door, application } => {
            ApplicationSpec::built_in(&application, vec![door]).start(at)
        }
    }
}
