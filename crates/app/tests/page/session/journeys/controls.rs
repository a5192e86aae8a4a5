//! The steps that use the controls Keys, Nodes and Failures, or remove keys.

use crate::tab::Tab;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, OperationMessage};
use slotlab_ui_protocol::view::failures_panel::{FailuresMessage, FaultKind};
use slotlab_ui_protocol::view::keys_panel::{KeysMessage, TrafficMode};
use slotlab_ui_protocol::view::nodes_panel::{NodesMessage, Role};
use slotlab_ui_protocol::view::pins::PinsMessage;

/// The name of a key with a deadline is this and the deadline in Unix ms.
pub(super) const EXPIRING_PREFIX: &str = "until:";

/// A server's position in the lab, from 1 and wrapping around: 1 is 7001 in the tutorial.
pub(super) type Node = usize;

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Control {
    AddKeys(&'static str),
    Delete(&'static str),
    Pin(&'static str),
    /// Gives the selected pinned key a new value.
    WritePinned,
    /// Types `set` for a new key that expires after this many milliseconds.
    Expire(u64),
    /// With or without reads from replicas.
    Traffic(TrafficMode, bool),
    AddMaster,
    AddReplica,
    Rebalance,
    StopMoving,
    Drain(Node),
    /// Opens the slot of the hash tag `b` for a move from the first node to this one, key by key.
    OpenSlot(Node),
    MoveNextKey,
    FinishMove,
    /// Gives a replica to a master.
    MoveReplica(Node, Node),
    Inject(FaultKind, Node),
}

impl Control {
    pub(super) fn take(self, tab: &mut Tab) {
        for message in self.messages(tab) {
            tab.send(message);
            tab.browser.settle(&mut tab.session);
        }
    }

    fn messages(self, tab: &Tab) -> Vec<Message> {
        let keys = |all: &[KeysMessage]| all.iter().cloned().map(Message::Keys).collect();
        let nodes = |all: &[NodesMessage]| all.iter().cloned().map(Message::Nodes).collect();
        match self {
            Control::AddKeys(pattern) => keys(&[KeysMessage::AddPattern(pattern.into())]),
            Control::Delete(key) => vec![Message::Pins(PinsMessage::Delete(key.into()))],
            Control::Pin(key) => keys(&[KeysMessage::Select(key.into())]),
            Control::WritePinned => {
                let value = PinsMessage::TypeValue(tab.world().now().unix_ms().to_string());
                [value, PinsMessage::Write].map(Message::Pins).into()
            }
            Control::Expire(ms) => {
                let at = tab.world().now().unix_ms() + ms;
                vec![Message::Console(ConsoleMessage::RunLine(format!(
                    "set {EXPIRING_PREFIX}{at} 1 pxat {at}"
                )))]
            }
            Control::Traffic(mode, from_replicas) => {
                keys(&[KeysMessage::Traffic(mode), KeysMessage::ReplicaReads(from_replicas)])
            }
            Control::AddMaster => nodes(&[NodesMessage::Add(Role::Master)]),
            Control::AddReplica => nodes(&[NodesMessage::Add(Role::Replica(None))]),
            Control::Rebalance => nodes(&[NodesMessage::Rebalance]),
            Control::StopMoving => nodes(&[NodesMessage::Stop]),
            Control::Drain(node) => {
                vec![Message::Operation(OperationMessage::Drain(server(tab, node)))]
            }
            Control::OpenSlot(target) => nodes(&[
                NodesMessage::OpenForm(server(tab, 1)),
                NodesMessage::SetFirst("3300".into()),
                NodesMessage::SetLast("3300".into()),
                NodesMessage::SetTarget(server(tab, target)),
                NodesMessage::SetKeyByKey(true),
                NodesMessage::SubmitForm,
            ]),
            Control::MoveNextKey => nodes(&[NodesMessage::MoveNextKey]),
            Control::FinishMove => nodes(&[NodesMessage::FinishMove]),
            Control::MoveReplica(replica, master) => nodes(&[
                NodesMessage::HoldReplica { replica: server(tab, replica), is_dragged: false },
                NodesMessage::DropReplica(Some(server(tab, master))),
            ]),
            Control::Inject(kind, node) => vec![fault(tab, kind, server(tab, node))],
        }
    }
}

pub(super) fn server(tab: &Tab, node: Node) -> ContainerIx {
    let servers = tab.session.run.as_ref().expect("it runs").shown_servers();
    servers[(node - 1) % servers.len()]
}

fn fault(tab: &Tab, kind: FaultKind, node: ContainerIx) -> Message {
    match kind {
        FaultKind::Kill => Message::Act(Action::KillProcess(node)),
        FaultKind::Freeze => Message::Act(Action::Pause(node)),
        FaultKind::CutOff => Message::Failures(FailuresMessage::CutOff(node)),
        FaultKind::LoseHost => Message::Act(Action::LosePower(tab.world().servers_on_host(node))),
        FaultKind::WipeDisk => Message::Operation(OperationMessage::LoseDisk(node)),
        other => panic!("no journey has {other:?}"),
    }
}
