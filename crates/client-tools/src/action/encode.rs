//! Writes a [`SimAction`] as the released [`Action`], which is its stored form.
//!
//! An action without a variant of its own is stored as a job whose first argument names it. Stored data must keep
//! opening, so these names and arguments never change.

use super::{ScriptMode, SimAction};
use crate::key_set::KeySet;
use crate::model::action::{Action, Place};
use crate::pins::Pins;
use crate::workload::keys::spec::{Access, AddKeys, SetTraffic};
use serde::Serialize;

pub(super) const ADD_PROGRAM: &str = "slotlab-add-keys";
pub(super) const CANCEL_PROGRAM: &str = "slotlab-cancel-add-keys";
pub(super) const TRAFFIC_PROGRAM: &str = "slotlab-traffic";
pub(super) const PIN_PROGRAM: &str = "slotlab-pin";
/// The `$0` of a job that copies mounted files, and its index among the arguments.
pub(super) const MOUNTS: (&str, usize) = ("mounts", 3);

impl SimAction {
    /// The stored form, from which [`SimAction::decode`] gives this action again.
    ///
    /// # Panics
    /// If a `CopyFiles` has no files, or both writes and removes some. [`mount_files`] splits such a list.
    pub fn encode(self) -> Action {
        match self {
            Self::Kill(ix) => Action::Kill(ix),
            Self::Crash(ix) => Action::Crash(ix),
            Self::KillProcess(ix) => Action::KillProcess(ix),
            Self::Terminate(ix) => Action::Terminate(ix),
            Self::Stop(ix) => Action::Stop(ix),
            Self::Start(ix) => Action::Start(ix),
            Self::Restart(ix) => Action::Restart(ix),
            Self::Remove { node, volumes } => Action::Remove { node, volumes },
            Self::Pause(ix) => Action::Pause(ix),
            Self::Resume(ix) => Action::Resume(ix),
            Self::LoseDisk(ix) => Action::LoseDisk(ix),
            Self::LosePower(nodes) => Action::LosePower(nodes),
            Self::Clock { node, change } => Action::Clock { node, change },
            Self::AddServer { like } => Action::AddServer { like },
            Self::NewAddress(fault) => Action::new_address(&fault.nodes, fault.keeps_disk),
            Self::Rule(rule) => Action::Rule(rule),
            Self::Lift(rule) => Action::Lift(rule),
            Self::Heal => Action::Heal,
            Self::Latency(latency) => Action::Latency(latency),
            Self::DropPacket(id) => Action::DropPacket(id),
            Self::DelayPacket(id, delay) => Action::DelayPacket(id, delay),
            Self::DeliverNow(id) => Action::DeliverNow(id),
            Self::OpenClient { at, argv } => Action::OpenClient { at, argv },
            Self::RunJob { at, argv, stdin } => Action::RunJob { at, argv, stdin },
            Self::Script { at, line, mode } => script(at, line, mode),
            Self::Shell { at, line } => Action::Shell { at, line },
            Self::Type { client, line } => Action::Type { client, line },
            Self::Command { node, argv } => Action::Command { node, argv },
            Self::StartLoad { at, door, load } => Action::StartLoad { at, door, load },
            Self::StartApplication { at, spec } => spec.start(at),
            Self::StartWriter { at, writer } => writer.start(at),
            Self::AddKeys { at, spec } => job(at, [ADD_PROGRAM.into(), json(&spec), spec.keys]),
            Self::CancelAddKeys => job(Place::Host, [CANCEL_PROGRAM.into()]),
            Self::SetTraffic { at, spec } => job(at, [TRAFFIC_PROGRAM.into(), json(&spec)]),
            Self::Dial { to } => Action::Dial { to },
            Self::Bytes { client, bytes } => Action::Bytes { client, bytes },
            Self::Took { client, bytes } => Action::Took { client, bytes },
            Self::CloseClient(client) => Action::CloseClient(client),
            Self::Interrupt(client) => Action::Interrupt(client),
            Self::CopyFiles { at, files, is_mounted } => copy_files(at, files, is_mounted),
            Self::Pin(pins) => job(Place::Host, [PIN_PROGRAM.into(), json(&*pins)]),
            Self::InvalidScript { at } => job(at, ["bash".into(), "-c".into()]),
        }
    }
}

fn job(at: Place, argv: impl Into<Vec<String>>) -> Action {
    Action::RunJob { at, argv: argv.into(), stdin: None }
}

fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).unwrap_or_default()
}

fn script(at: Place, line: String, mode: ScriptMode) -> Action {
    match mode {
        ScriptMode::Terminal => Action::script(at, &line),
        ScriptMode::Job => Action::script_job(at, &line),
        ScriptMode::Procedure => {
            let argv = vec!["bash".into(), "-c".into(), line];
            Action::RunJob { at, argv, stdin: Some(String::new()) }
        }
    }
}

fn copy_files(at: Place, files: Vec<(String, Option<String>)>, is_mounted: bool) -> Action {
    let Ok([Action::RunJob { mut argv, .. }]) = <[Action; 1]>::try_from(Action::copy_files(files))
    else {
        panic!("one action either writes or removes files");
    };
    if is_mounted {
        argv[MOUNTS.1] = MOUNTS.0.into();
    }
    job(at, argv)
}

/// The actions that update mounted files, which a server reads at every start. A file without a text is removed.
pub fn mount_files(files: Vec<(String, Option<String>)>) -> Vec<Action> {
    let (removed, written): (Vec<_>, Vec<_>) = files.into_iter().partition(|it| it.1.is_none());
    let copy = |files| SimAction::CopyFiles { at: Place::Host, files, is_mounted: true }.encode();
    [removed, written].into_iter().filter(|files| !files.is_empty()).map(copy).collect()
}

impl AddKeys {
    /// The action that adds these keys.
    pub fn action(at: Place, keys: &KeySet, access: Access) -> Action {
        let spec = Box::new(AddKeys { keys: keys.to_string(), count: keys.count(), access });
        SimAction::AddKeys { at, spec }.encode()
    }

    /// The action that stops all adding of keys.
    pub fn cancel() -> Action {
        SimAction::CancelAddKeys.encode()
    }
}

impl SetTraffic {
    /// The action that sets this traffic.
    pub fn action(&self, at: Place) -> Action {
        SimAction::SetTraffic { at, spec: Box::new(self.clone()) }.encode()
    }
}

impl Pins {
    /// The action that applies these pins.
    pub fn action(&self) -> Action {
        SimAction::Pin(self.clone().into()).encode()
    }
}
