//! The time that passes before a command whatever its output: a stated wait, and the end of a join.

use super::EVENTS_PER_POLL;
use super::execution::{check_wait_limit, wait_until};
use crate::app::Session;
use crate::app::session::block_command::skip_narration;
use crate::facade::agrees_with;
use crate::node::Node;
use crate::shapes::Fact;
use crate::sim::{ContainerState, Entry, What, World};
use crate::words::{Millis, Slot, Time};

/// Whole seconds keep the wait that `--update` writes exact.
const JOIN_STEP: Millis = Millis::from_s(1);
/// Nodes that cannot reach each other never agree.
const JOIN_TIMEOUT: Millis = Millis::from_s(30);

#[derive(Debug)]
pub(in crate::api::door) struct Delay {
    started: Time,
    length: Millis,
    awaits_join: bool,
    was_playing: bool,
}

impl Delay {
    /// The error says why the `stated` time cannot pass.
    pub(in crate::api::door) fn start(
        session: &mut Session,
        stated: Millis,
        awaits_join: bool,
    ) -> Result<Delay, String> {
        check_wait_limit(stated.0.saturating_mul(1000))?;
        let started = session.run.as_ref().ok_or("nothing runs")?.world().now();
        let was_playing = session.playback.playing;
        session.playback.pause();
        Ok(Delay { started, length: stated, awaits_join, was_playing })
    }

    /// Does a bounded amount of work, and returns the length of the delay once it has ended.
    #[inline(never)]
    pub(in crate::api::door) fn poll(&mut self, session: &mut Session) -> Option<Millis> {
        let mut budget = EVENTS_PER_POLL;
        loop {
            wait_until(session, self.started..self.started + self.length, &mut budget)?;
            let run =
                session.run.as_ref().filter(|_| self.awaits_join && self.length < JOIN_TIMEOUT);
            if run.is_none_or(|it| JOIN_STEP <= self.length && has_settled(it.world())) {
                break;
            }
            self.length = Millis(self.length.0 + JOIN_STEP.0);
        }
        if 0 < self.length.0 {
            skip_narration(session);
        }
        session.playback.play_if(self.was_playing);
        Some(self.length)
    }
}

/// Whether a node has begun to join a cluster or a shard. `log` has the entries from `since` on.
pub(super) fn has_join_since(world: &World, log: &[Entry], since: Time) -> bool {
    if log.iter().any(|it| matches!(it.what, What::Fact(Fact::HandshakeStarted { .. }))) {
        return true;
    }
    let mut recent = world.history().operations().rev().take_while(|it| since <= it.started_at);
    recent.any(|operation| {
        let has = |at: usize, word: &[u8]| {
            operation.command.get(at).is_some_and(|it| it.eq_ignore_ascii_case(word))
        };
        has(0, b"cluster") && has(1, b"replicate") && operation.error_code().is_none()
    })
}

/// Whether the nodes that know each other agree. Unlike [`World::is_settled`], it allows servers that have not joined
/// yet, and unassigned slots. A handshake with an address at which nothing answers does not count.
fn has_settled(world: &World) -> bool {
    let awake = world.nodes().filter(|(ix, _)| world.state(*ix) != ContainerState::Paused);
    let nodes: Vec<&Node> = awake.map(|(_, node)| node).collect();
    let known_by = |node: &&Node| -> Vec<bool> {
        nodes.iter().map(|it| node.cluster().find(&it.cluster().myself()).is_some()).collect()
    };
    let known: Vec<_> = nodes.iter().map(known_by).collect();
    nodes.iter().enumerate().all(|(own, node)| {
        let mut peers = (0..nodes.len()).filter(|peer| known[own][*peer] && known[*peer][own]);
        !is_about_to_serve(node)
            && peers.all(|peer| known[own] == known[peer] && agrees_with(node, &[nodes[peer]]))
    })
}

/// A master that has just learnt of all slots reports `cluster_state:fail` for a few more seconds.
fn is_about_to_serve(node: &Node) -> bool {
    let view = node.cluster();
    !view.state_ok()
        && view.assigned() == Slot::COUNT
        && view.peers().all(|(_, it)| !it.has_failed() || !it.owns_slots())
}
