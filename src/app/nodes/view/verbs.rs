//! The buttons that change the layout, for the Nodes panel and the node menu.

use super::drag;
use crate::app::Session;
use crate::app::controls::cluster_commands::comment;
use crate::app::controls::drain;
use crate::app::nodes::cluster;
use crate::app::run::Run;
use crate::app::run::host_access::address;
use crate::app::run::view::server_state::Members;
use crate::protocol::internal::Message;
use crate::protocol::internal::bar::Section;
use crate::protocol::internal::button::Button;
use crate::protocol::internal::nodes::{NodesMessage, Role};
use crate::protocol::msg::Msg;
use crate::say::word;
use crate::shapes::spec::ContainerIx;

/// What can be done to the place of a node in the layout. Nothing if it is down.
pub(crate) fn verbs(session: &Session, members: &Members, node: ContainerIx) -> Vec<Button> {
    let (Some(run), Some(member)) = (&session.run, members.get(node)) else { return Vec::new() };
    let Some(me) = member.myself() else { return Vec::new() };
    let verbs = Verbs::new(session);
    let all = if member.is_alone() && me.slots.is_empty() {
        vec![
            (Section::AddMaster, verbs.join(run, "nodes-join-master", node, Role::Master)),
            (Section::AddReplica, verbs.join(run, "nodes-join-replica", node, Role::Replica(None))),
        ]
    } else if me.master.is_some() {
        let hold = Message::Nodes(NodesMessage::HoldReplica { replica: node, is_dragged: false });
        let hold = drag::targets(session, run, node).map(|_| hold);
        vec![
            (Section::MoveReplica, button(verbs.word("nodes-move-replica"), hold, None)),
            (Section::RemoveNode, verbs.remove(run, node)),
        ]
    } else {
        vec![
            (Section::AddReplica, verbs.add("nodes-add-replica", Role::Replica(Some(node)))),
            (Section::MoveSlots, verbs.move_slots(Some(node))),
            (Section::RemoveNode, verbs.remove(run, node)),
        ]
    };
    all.into_iter().filter(|(section, _)| session.sections().has(*section)).map(|it| it.1).collect()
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

pub(super) struct Verbs<'a> {
    pub(super) session: &'a Session,
    pub(super) blocker: Option<cluster::Blocker>,
}

impl Verbs<'_> {
    pub(super) fn new(session: &Session) -> Verbs<'_> {
        Verbs { session, blocker: session.layout_blocker() }
    }

    pub(super) fn word(&self, id: &str) -> String {
        word(self.session.page.lang, id)
    }

    /// The message, unless the layout cannot change. `reason` is the id of the text for a missing message.
    fn check(&self, message: Option<Message>, reason: &str) -> Result<Message, String> {
        match self.blocker {
            Some(blocker) => Err(blocker.text(self.session)),
            None => message.ok_or_else(|| self.word(reason)),
        }
    }

    pub(super) fn add(&self, label: &str, role: Role) -> Button {
        let world = self.session.run.as_ref().filter(|_| self.blocker.is_none()).map(Run::world);
        let commands = world.and_then(|world| {
            let address = cluster::next_address(world, role)?;
            let start = comment(self.session.page.lang, "commands-new-server", &address);
            Some([start, cluster::join_command(world, &address, role)?])
        });
        let message = commands.is_some().then_some(Message::Nodes(NodesMessage::Add(role)));
        button(
            self.word(label),
            self.check(message, "nodes-no-room"),
            commands.into_iter().flatten(),
        )
    }

    fn join(&self, run: &Run, label: &str, node: ContainerIx, role: Role) -> Button {
        let world = run.world();
        let is_ready = cluster::is_reachable(world, node)
            && world.node(node).is_some_and(|it| it.keyspace().is_empty());
        let message = is_ready.then_some(Message::Nodes(NodesMessage::Join(node, role)));
        let command = cluster::join_command(world, &address(world, node), role);
        button(self.word(label), self.check(message, "nodes-cannot-join"), command)
    }

    pub(super) fn rebalance(&self) -> Button {
        let world = self.session.run.as_ref().map(Run::world);
        let masters =
            world.into_iter().flat_map(|it| cluster::masters(it).filter_map(|ix| it.node(ix)));
        let is_balanced = cluster::is_balanced(masters.map(|it| it.cluster().me().slots().len()));
        let message = (!is_balanced).then_some(Message::Nodes(NodesMessage::Rebalance));
        let command = world.and_then(cluster::rebalance_command);
        button(self.word("nodes-rebalance"), self.check(message, "nodes-balanced"), command)
    }

    pub(super) fn move_slots(&self, master: Option<ContainerIx>) -> Button {
        let has_other =
            self.session.run.iter().any(|run| 1 < cluster::masters(run.world()).count());
        let message = master.filter(|_| has_other).map(NodesMessage::OpenForm).map(Message::Nodes);
        button(self.word("nodes-move-slots"), self.check(message, "nodes-no-other-master"), None)
    }

    pub(super) fn remove(&self, run: &Run, node: ContainerIx) -> Button {
        let label = if drain::has_slots(run.world(), node) { "drain" } else { "nodes-remove" };
        let commands = drain::commands(run, node);
        let message = commands.is_some().then(|| Msg::Drain(node).into());
        button(
            self.word(label),
            self.check(message, "nodes-last-master"),
            commands.unwrap_or_default(),
        )
    }
}
