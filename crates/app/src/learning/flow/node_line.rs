//! Runs a lesson's [`NodeLine`] with the commands of the Nodes panel, until its change is over.

use crate::Session;
use crate::controls::cluster_commands::{self, is_running};
use crate::controls::nodes::add::add;
use crate::controls::nodes::cluster::{self, Blocker};
use crate::controls::nodes::form::{FormError, MoveForm, error_text};
use crate::controls::nodes::removal;
use crate::controls::{drain, open_slots};
use crate::formats::node_line::NodeLine;
use crate::simulation::context::Context;
use crate::simulation::run::Run;
use crate::simulation::run::operations::sample::{Transfer, open_transfers};
use slotlab_common::i18n::word;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::ClientId;
use slotlab_ui_protocol::view::nodes_panel::Role;

const POLL: Millis = Millis(100);
/// Two simulated minutes.
const MAX_POLLS: usize = 1_200;

/// Runs the line. The error says, in the page's language, why the change was not made.
#[inline(never)]
pub(crate) fn perform(session: &mut Session, line: NodeLine) -> Result<(), String> {
    settle(session, None);
    let is_step = matches!(line, NodeLine::MoveNextKey | NodeLine::FinishMove);
    let ignores_blockers = match &line {
        // A replica can move while other nodes are down.
        NodeLine::Replicate { .. } => true,
        NodeLine::Remove { node } => is_only_forgotten(session, find(session, node)?),
        _ => false,
    };
    match session.layout_blocker().filter(|_| !ignores_blockers) {
        Some(Blocker::OpenSlots) if is_step => {}
        Some(blocker) => return Err(blocker.text(session)),
        None => {}
    }
    let succeeded = match line {
        NodeLine::AddMaster => program(session, |cx| add(cx, Role::Master)),
        NodeLine::AddReplica { master } => {
            let role = Role::Replica(Some(find(session, &master)?));
            program(session, |cx| add(cx, role))
        }
        NodeLine::Rebalance => command(session, |run| cluster::rebalance_command(run.world())),
        NodeLine::Remove { node } => {
            let node = find(session, &node)?;
            remove(session, node)
        }
        NodeLine::Replicate { node, master } => {
            let (node, master) = (find(session, &node)?, find(session, &master)?);
            replicate(session, node, master)
        }
        NodeLine::MoveSlots { first, last, to, is_key_by_key } => {
            let form = MoveForm::new(first.number(), last.number(), Some(find(session, &to)?));
            let Some(run) = &session.run else { return Ok(()) };
            match form.transfer(run) {
                Ok(transfer) if is_key_by_key => {
                    open_slots::open(&mut session.context(), &transfer)
                }
                Ok(transfer) => open_slots::finish(&mut session.context(), &transfer),
                Err(FormError::SameMaster(_)) => true,
                Err(error) => return Err(error_text(session.page.lang, run, error)),
            }
        }
        NodeLine::MoveNextKey => {
            let moved = act_on_open_transfer(session, open_slots::move_next_key);
            return moved.then_some(()).ok_or_else(|| word(session.page.lang, "nodes-no-key-left"));
        }
        NodeLine::FinishMove => act_on_open_transfer(session, open_slots::finish),
    };
    // A figure has no console to refer to.
    let id = if session.embed.figure.is_some() { "figure-failed" } else { "nodes-failed" };
    succeeded.then_some(()).ok_or_else(|| word(session.page.lang, id))
}

fn find(session: &Session, name: &str) -> Result<ContainerIx, String> {
    let lang = session.page.lang;
    session.run.as_ref().ok_or_else(|| word(lang, "nodes-failed"))?.node_named(lang, name)
}

/// Whether the node is removed without being asked, which also works while it or others are down.
fn is_only_forgotten(session: &Session, node: ContainerIx) -> bool {
    let applies =
        |run: &Run| run.hides_removed() && removal::can_only_be_forgotten(run.world(), node);
    session.run.iter().any(applies)
}

fn remove(session: &mut Session, node: ContainerIx) -> bool {
    if !is_only_forgotten(session, node)
        && session.run.iter().any(|run| drain::has_slots(run.world(), node))
    {
        let moved = program(session, |cx| drain::advance(cx, node));
        if !session.run.iter().any(|run| drain::is_drained(run.world(), node)) {
            return moved;
        }
    }
    if session.embed.figure.is_some() || is_only_forgotten(session, node) {
        removal::remove(&mut session.context(), node)
    } else {
        program(session, |cx| drain::advance(cx, node))
    }
}

fn act_on_open_transfer(
    session: &mut Session,
    act: fn(&mut Context<'_>, &Transfer) -> bool,
) -> bool {
    let Some(run) = &session.run else { return false };
    let Some(transfer) = open_transfers(run.world()).into_iter().next() else { return false };
    act(&mut session.context(), &transfer)
}

/// `redis-cli` exits with 0 after an error reply, so the result is read from the node.
fn replicate(session: &mut Session, node: ContainerIx, master: ContainerIx) -> bool {
    command(session, |run| cluster_commands::replicate(run.world(), node, master))
        && session.run.iter().any(|run| drain::replicas(run.world(), master).any(|it| it == node))
}

/// Runs the command line that `line` builds, like `program`. False if it builds none.
fn command(session: &mut Session, line: impl FnOnce(&Run) -> Option<String>) -> bool {
    let Some(line) = session.run.as_ref().and_then(line) else { return false };
    program(session, |cx| cluster_commands::start(cx, line))
}

/// Starts a program and advances the run until it has ended. Returns whether it exited with 0.
fn program(
    session: &mut Session,
    start: impl FnOnce(&mut Context<'_>) -> Option<ClientId>,
) -> bool {
    let Some(client) = start(&mut session.context()) else { return false };
    settle(session, Some(client));
    session.run.iter().any(|run| run.index().exit_code(client, run.log().len()) == Some(0))
}

/// Advances the run until the program has ended and the layout can change again.
fn settle(session: &mut Session, program: Option<ClientId>) {
    let Some(run) = &mut session.run else { return };
    for _ in 0..MAX_POLLS {
        let is_busy = program.is_some_and(|it| is_running(run.world(), it));
        // The `false` says that no commands for moving a slot range are still waiting to be sent.
        if !is_busy && !cluster::blocker(run, false).is_some_and(Blocker::is_temporary) {
            return;
        }
        run.seek(run.world().now() + POLL);
    }
}
