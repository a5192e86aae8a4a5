//! Finds the request that the ring draws: the command on a key that the last press has sent.
//!
//! It depends only on the run, so a rewind, a reload and a shared link find the same one.

use super::hops::master_of;
use super::index::is_typed;
use crate::simulation::run::Run;
use bytes::Bytes;
use slotlab_client_tools::cli::args::reads_commands;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::client::application::traffic::traffic;
use slotlab_engine::sim::history::{ClientKind, Operation, Outcome};
use slotlab_engine::sim::{Action, World};
use slotlab_engine::story::StoryOutcome;

/// The number of the latest operations that are searched.
const RECENT: usize = 512;
/// How long a request hides the streams of a running application.
const SHOWN_OVER_STREAMS: Millis = Millis(6000);
/// An application with a longer pause between its calls has hops instead of streams.
const SLOW_INTERVAL: Millis = Millis(2000);

fn recent(world: &World) -> impl Iterator<Item = &Operation> {
    world.history().operations().rev().take(RECENT).filter(|it| !it.is_auxiliary)
}

fn is_command(operation: &Operation, name: &str) -> bool {
    operation.command.first().is_some_and(|it| it.eq_ignore_ascii_case(name.as_bytes()))
}

/// Commands before `since` are the setup of a lesson or a lab.
pub(super) fn find(run: &Run, since: Time) -> Option<&Operation> {
    typed(run, since).or_else(|| single_call(run.world()))
}

/// The last command on a key that redis-cli has sent, unless a later action or event has outdated it.
fn typed(run: &Run, since: Time) -> Option<&Operation> {
    let world = run.world();
    let last = recent(world).find(|it| is_typed(it))?;
    let &(last_action_at, ref action) = run.timeline().applied_actions().last()?;
    let has_opened_prompt =
        matches!(action, Action::OpenClient { argv, .. } if reads_commands(argv));
    let has_streams = traffic(world).is_some() || world.clients().any(|it| it.is_writing);
    let is_over = |ended: Time| {
        last.started_at < last_action_at && ended <= last_action_at
            || has_streams && ended + SHOWN_OVER_STREAMS <= world.now()
            || last.outcome != Outcome::Acknowledged && has_promotion_since(run, ended)
    };
    if last.kind != ClientKind::RedisCli || has_opened_prompt || last.ended_at.is_some_and(is_over)
    {
        return None;
    }
    let previous = || recent(world).find(|it| it.client == last.client && !is_command(it, "wait"));
    let request =
        if is_command(last, "wait") { previous().filter(|it| it.is_write())? } else { last };
    Some(request)
        .filter(|it| since <= it.started_at && it.slot().is_some() && !is_command(it, "migrate"))
}

fn has_promotion_since(run: &Run, since: Time) -> bool {
    let is_since = |at| since < at && at <= run.world().now();
    run.stories()
        .all()
        .any(|it| matches!(it.outcome, StoryOutcome::TookOver { at, .. } if is_since(at)))
}

/// The last call of an application that makes too few of them for a stream.
fn single_call(world: &World) -> Option<&Operation> {
    let last = recent(world).find(|it| it.kind == ClientKind::Application)?;
    let client = world.application(last.client).filter(|_| traffic(world).is_none())?;
    let is_single =
        client.is_finished || client.spec.count == Some(1) || SLOW_INTERVAL <= client.spec.interval;
    is_single.then_some(last)
}

/// The last `WAIT` that the client sent after a write.
pub(crate) fn wait_after<'a>(world: &'a World, write: &Operation) -> Option<&'a Operation> {
    let later = world.history().operations().rev().take_while(|it| write.id < it.id);
    later.take(RECENT).find(|it| it.client == write.client && is_command(it, "wait"))
}

/// Whether a replica answered this read without the last acknowledged write to one of its keys. A write that left the
/// value as it was, or that came with a moved slot, does not count.
pub(crate) fn is_stale_read(world: &World, read: &Operation) -> bool {
    let replica = read.node().and_then(|ix| Some((ix, world.node(ix)?)));
    let Some((ix, node)) = replica.filter(|it| it.1.cluster().is_replica()) else { return false };
    let master = master_of(world, node).and_then(|it| world.node(it));
    let is_stale = |key: &Bytes| {
        let mut earlier = recent(world).filter(|it| it.id < read.id && it.lost_at().is_none());
        let write = earlier.find(|it| 0 < it.times_applied() && it.keys().contains(key));
        write.is_some_and(|it| !world.node_has_write(ix, it))
            && !master.is_some_and(|it| it.keyspace().same_value(node.keyspace(), key))
    };
    read.outcome == Outcome::Acknowledged && read.keys().iter().any(is_stale)
}

/// The last write to a key of this read, if it was acknowledged and the node that answered has lost it.
pub(crate) fn lost_write_before<'a>(world: &'a World, read: &Operation) -> Option<&'a Operation> {
    let node = read.node().filter(|_| !read.is_write())?;
    let is_lost = |write: &&Operation| {
        write.lost_at().is_some_and(|at| at <= read.started_at)
            && !world.node_has_write(node, write)
    };
    read.keys().iter().find_map(|key| {
        let mut earlier = recent(world).filter(|it| it.id < read.id && it.is_write());
        earlier.find(|it| 0 < it.times_applied() && it.keys().contains(key)).filter(is_lost)
    })
}
