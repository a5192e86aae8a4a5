//! The buttons that change the layout, for the Nodes panel and the node menu.

use super::drag;
use crate::Session;
use crate::controls::cluster_commands::comment;
use crate::controls::drain;
use crate::controls::nodes::cluster::{self, Blocker};
use crate::controls::nodes::removal;
use crate::controls::nodes::request::Request;
use crate::simulation::run::Run;
use crate::simulation::run::host_access::is_reachable;
use crate::simulation::run::view::server_state::Member;
use slotlab_common::i18n::word;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Action, Place};
use slotlab_ui_protocol::messages::{Message, OperationMessage};
use slotlab_ui_protocol::view::bar::{ControlTab, Section};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::nodes_panel::{NodesMessage, Role};

/// The layout actions for one node, each with the section that allows it. Only Remove is offered without the Nodes tab.
pub(crate) fn layout_actions(
    session: &Session,
    run: &Run,
    member: &Member,
) -> Vec<(Section, Button)> {
    let (buttons, node) = (LayoutButtons::new(session), member.ix);
    let mut actions = match member.own_entry().filter(|_| session.has_tab(ControlTab::Nodes)) {
        None => Vec::new(),
        Some(me) if member.is_alone() && me.slots.is_empty() => vec![
            (Section::AddMaster, buttons.join(run, "nodes-join-master", node, Role::Master)),
            (
                Section::AddReplica,
                buttons.join(run, "nodes-join-replica", node, Role::Replica(None)),
            ),
        ],
        Some(me) if me.master.is_some() => {
            let hold =
                Message::Nodes(NodesMessage::HoldReplica { replica: node, is_dragged: false });
            let hold = drag::targets(session, run, node).map(|_| hold);
            vec![(Section::MoveReplica, button(buttons.word("nodes-move-replica"), hold, None))]
        }
        Some(_) => vec![
            (Section::AddReplica, buttons.add("nodes-add-replica", Role::Replica(Some(node)))),
            (Section::MoveSlots, buttons.move_slots(Some(node))),
        ],
    };
    if run.hides_removed() || member.is_responsive() && member.has_met() {
        actions.push((Section::RemoveNode, buttons.remove(run, node)));
    }
    actions
}

/// A button with its message, or with the reason why it is disabled.
pub(super) fn button(
    label: String,
    message: Result<Message, String>,
    commands: impl IntoIterator<Item = String>,
) -> Button {
    let reason = message.as_ref().err().cloned().unwrap_or_default();
    Button {
        label,
        message: message.ok(),
        reason,
        commands: commands.into_iter().collect(),
        ..Button::default()
    }
}

/// Builds the buttons that change the cluster's layout.
pub(super) struct LayoutButtons<'a> {
    pub(super) session: &'a Session,
    pub(super) blocker: Option<Blocker>,
}

impl LayoutButtons<'_> {
    pub(super) fn new(session: &Session) -> LayoutButtons<'_> {
        LayoutButtons { session, blocker: session.layout_blocker() }
    }

    pub(super) fn word(&self, id: &str) -> String {
        word(self.session.page.lang, id)
    }

    /// The message, unless something blocks it. `reason` is the id of the text for a missing message.
    fn check(
        &self,
        blocker: Option<Blocker>,
        message: Option<Message>,
        reason: &str,
    ) -> Result<Message, String> {
        match blocker {
            Some(blocker) => Err(blocker.text(self.session)),
            None => message.ok_or_else(|| self.word(reason)),
        }
    }

    /// What keeps a request from being queued.
    fn lasting_blocker(&self, request: Request) -> Option<Blocker> {
        request.blocker(self.session).filter(|it| !it.is_temporary())
    }

    pub(super) fn add(&self, label: &str, role: Role) -> Button {
        let blocker = self.lasting_blocker(Request::Add(role));
        let world = self.session.run.as_ref().filter(|_| blocker.is_none()).map(Run::world);
        let commands = world.and_then(|world| {
            let address = cluster::next_address(world, role)?;
            let start =
                comment(self.session.page.lang, "commands-new-server", &address.to_string());
            Some([vec![start], cluster::join_commands(world, address, role)?].concat())
        });
        let message = commands.is_some().then_some(Message::Nodes(NodesMessage::Add(role)));
        let message = self.check(blocker, message, "nodes-no-room");
        button(self.word(label), message, commands.unwrap_or_default())
    }

    fn join(&self, run: &Run, label: &str, node: ContainerIx, role: Role) -> Button {
        let (world, blocker) = (run.world(), self.lasting_blocker(Request::Join(node, role)));
        let is_ready = is_reachable(world, node)
            && world.node(node).is_some_and(|it| it.keyspace().is_empty());
        let message = is_ready.then_some(Message::Nodes(NodesMessage::Join(node, role)));
        let message = self.check(blocker, message, "nodes-cannot-join");
        let commands = cluster::join_commands(world, world.entry_address(Place::Host, node), role);
        button(self.word(label), message, commands.unwrap_or_default())
    }

    pub(super) fn rebalance(&self) -> Button {
        let world = self.session.run.as_ref().map(Run::world);
        // An unfinished change may add a master.
        let is_useful = self.blocker.is_some()
            || !self.session.controls.nodes.queue.is_empty()
            || world.is_some_and(cluster::needs_rebalance);
        let message = is_useful.then_some(Message::Nodes(NodesMessage::Rebalance));
        let message =
            self.check(self.lasting_blocker(Request::Rebalance), message, "nodes-balanced");
        button(self.word("nodes-rebalance"), message, world.and_then(cluster::rebalance_command))
    }

    pub(super) fn move_slots(&self, master: Option<ContainerIx>) -> Button {
        let has_other =
            self.session.run.iter().any(|run| 1 < cluster::masters(run.world()).count());
        let message = master.filter(|_| has_other).map(NodesMessage::OpenForm).map(Message::Nodes);
        let message = self.check(self.blocker, message, "nodes-no-other-master");
        button(self.word("nodes-move-slots"), message, None)
    }

    pub(super) fn remove(&self, run: &Run, node: ContainerIx) -> Button {
        let (label, reason) = if removal::needs_drain(run.world(), node) {
            ("drain", "nodes-last-master")
        } else {
            ("nodes-remove", "nodes-never-joined")
        };
        let commands = if run.hides_removed() { removal::commands } else { drain::commands };
        let commands = commands(run, node);
        let stop = removal::stop(run, node).filter(|_| run.hides_removed()).map(|it| match it {
            Action::Stop(_) => format!("docker stop {}", run.container_name(node)),
            _ => format!("SLOTLAB KILL {}", run.world().name(node)),
        });
        let message = commands.is_some().then(|| Message::Operation(OperationMessage::Drain(node)));
        let message = self.check(self.lasting_blocker(Request::Remove(node)), message, reason);
        button(self.word(label), message, commands.into_iter().flatten().chain(stop))
    }
}
