//! Connections: opening, the handshake, matching replies to commands, and reconnecting.

use super::io::{ClientEffect, SendPurpose};
use super::pipeline::CallMode;
use super::{ClusterClient, Link, Phase, Stage, Timer, Waiter};
use crate::cli::io::LinkId;
use crate::client::address::NodeAddress;
use crate::client::failure::{Failure, Messages};
use crate::client::policy::{Disconnected, Offline, Reconnect, Routing, min_timeout};
use slotlab_common::primitives::{Argv, Millis, Reply, Time};
use std::collections::VecDeque;
use std::mem::{replace, take};

impl ClusterClient {
    /// The connection for a node's commands, which is opened if there is none.
    pub(super) fn link_to(&mut self, node: &NodeAddress) -> LinkId {
        if let Some(id) = self.pool.get(node) {
            return *id;
        }
        if !self.policy.has_slot_map()
            && let Some(previous) = self.next_link.checked_sub(1)
        {
            self.close(LinkId(previous));
        }
        let id = self.open(node.clone(), false);
        self.pool.insert(node.clone(), id);
        id
    }

    pub(super) fn open(&mut self, address: NodeAddress, is_dedicated: bool) -> LinkId {
        let id = LinkId(self.next_link);
        self.next_link = id.0.wrapping_add(1);
        let link = Link {
            address,
            phase: Phase::Connecting,
            is_dedicated,
            was_ready: false,
            is_readonly: false,
            dialed_at: self.now,
            failures_since_ready: 0,
            failing_since: self.now,
            timer: None,
            replied_at: Time::default(),
            queue: Vec::new(),
            pending: VecDeque::new(),
        };
        self.links.insert(id, link);
        self.dial(id);
        id
    }

    fn dial(&mut self, id: LinkId) {
        let Some(link) = self.links.get_mut(&id) else { return };
        (link.phase, link.dialed_at) = (Phase::Connecting, self.now);
        self.effects.push(ClientEffect::Connect(id, link.address.clone()));
        let discovery_timeout = self.policy.discovery.timeout.filter(|_| link.is_dedicated);
        let timeout = min_timeout(
            discovery_timeout,
            self.policy.timeouts.connect.or(self.policy.timeouts.read),
        );
        self.set_link_timer(id, timeout.map(|it| (it, Timer::Abort(id, Failure::ConnectTimeout))));
    }

    pub(super) fn redial(&mut self, id: LinkId) {
        self.dial(id);
        let Some(link) = self.links.get_mut(&id) else { return };
        let triggers = self.policy.triggers;
        if triggers.reconnect_count.is_some_and(|count| count <= link.failures_since_ready)
            || triggers.reconnect_time.is_some_and(|time| link.failing_since + time <= self.now)
        {
            link.failing_since = self.now;
            self.refresh.failed_node = Some(link.address.clone());
            self.reload_in_background();
        }
    }

    pub(super) fn is_reconnecting(&self, id: LinkId) -> bool {
        self.policy.reconnect().is_some()
            && self.links.get(&id).is_some_and(|it| 0 < it.failures_since_ready)
    }

    pub(super) fn on_connected(&mut self, id: LinkId) {
        let Some(link) = self.links.get_mut(&id) else { return };
        link.phase = Phase::Handshake;
        self.node_failures.remove(&link.address);
        // One round trip stands for a library's HELLO, CLIENT SETINFO or readiness check.
        let ping = || self.policy.connections.has_handshake.then(|| Argv::from("PING"));
        match self.auth.clone().or_else(ping) {
            Some(command) => self.send(id, command, SendPurpose::Internal, Waiter::Handshake),
            None => self.on_ready(id),
        }
    }

    fn on_ready(&mut self, id: LinkId) {
        self.set_link_timer(id, None);
        let Some(link) = self.links.get_mut(&id) else { return };
        (link.phase, link.was_ready, link.failures_since_ready) = (Phase::Ready, true, 0);
        for waiter in take(&mut link.queue) {
            self.enqueue(id, waiter);
        }
    }

    /// Lets a call or the reload use a connection, as soon as that is ready.
    pub(super) fn enqueue(&mut self, id: LinkId, waiter: Waiter) {
        let Some(link) = self.links.get_mut(&id) else { return };
        match (link.phase, waiter) {
            (Phase::Ready, Waiter::Call(call)) => self.send_call(id, call),
            (Phase::Ready, _) => self.on_source_ready(id),
            (Phase::Connecting | Phase::Handshake | Phase::Paused, it) => link.queue.push(it),
            (Phase::Broken, waiter) => {
                link.queue.push(waiter);
                link.dialed_at = self.now;
                self.fail_link(id, &Failure::Closed);
            }
        }
    }

    pub(super) fn send(&mut self, id: LinkId, argv: Argv, purpose: SendPurpose, waiter: Waiter) {
        let Some(link) = self.links.get_mut(&id) else { return };
        self.effects.push(ClientEffect::Send(id, argv, purpose));
        link.pending.push_back(waiter);
        if link.pending.len() == 1 || self.policy.timeouts.restarts_on_send {
            self.restart_read_timer(id);
        }
    }

    fn restart_read_timer(&mut self, id: LinkId) {
        let policy = &self.policy;
        let timeout = self.links.get(&id).and_then(|link| match link.pending.front()? {
            _ if link.is_dedicated => min_timeout(policy.discovery.timeout, policy.reply_timeout()),
            Waiter::Handshake => policy.reply_timeout(),
            _ => policy.timeouts.read,
        });
        self.set_link_timer(id, timeout.map(|it| (it, Timer::Abort(id, Failure::ReadTimeout(it)))));
    }

    fn set_link_timer(&mut self, id: LinkId, timer: Option<(Millis, Timer)>) {
        let new = timer.map(|(after, timer)| self.start_timer(after, timer));
        let old = self.links.get_mut(&id).and_then(|it| replace(&mut it.timer, new));
        if let Some(old) = old {
            self.timers.remove(&old);
        }
    }

    pub(super) fn on_reply(&mut self, id: LinkId, reply: Reply) {
        let Some(link) = self.links.get_mut(&id) else { return };
        let waiter = link.pending.pop_front();
        // Pipelined replies that arrive together share one timer, because every timer stays queued until it is due.
        let is_same_moment = replace(&mut link.replied_at, self.now) == self.now;
        let is_pipelined = matches!(link.pending.front(), Some(Waiter::Call(next))
            if self.calls.get(next).is_some_and(|it| it.mode != CallMode::Blocking));
        if !(is_same_moment && is_pipelined) {
            self.restart_read_timer(id);
        }
        match waiter {
            Some(Waiter::Call(call)) => self.on_call_reply(id, call, reply),
            Some(Waiter::Asking(call)) => self.send_call(id, call),
            Some(Waiter::Wait(call, write_reply)) => self.on_wait_reply(call, write_reply, &reply),
            Some(Waiter::Refresh) => self.on_source_reply(id, &reply),
            Some(Waiter::Handshake) => match reply.as_error().filter(|it| refuses_client(it)) {
                Some(error) if self.policy.connections.has_handshake => {
                    self.abort(id, &Failure::Reply(error.into()));
                }
                _ => self.on_ready(id),
            },
            Some(Waiter::Discard) | None => {}
        }
    }

    pub(super) fn on_closed(&mut self, id: LinkId, failure: &Failure) {
        let Some(link) = self.links.get_mut(&id) else { return };
        let is_idle = link.phase == Phase::Ready && link.pending.is_empty();
        if is_idle && !self.policy.connections.notices_close {
            link.phase = Phase::Broken;
        } else {
            self.fail_link(id, failure);
        }
    }

    /// Closes a connection that has no waiters.
    pub(super) fn close(&mut self, id: LinkId) {
        self.effects.push(ClientEffect::Close(id));
        self.remove_link(id);
    }

    /// Closes a connection, and fails whatever waits for it.
    pub(super) fn abort(&mut self, id: LinkId, failure: &Failure) {
        self.effects.push(ClientEffect::Close(id));
        self.fail_link(id, failure);
    }

    fn remove_link(&mut self, id: LinkId) -> Option<Link> {
        self.set_link_timer(id, None);
        let link = self.links.remove(&id)?;
        if self.pool.get(&link.address) == Some(&id) {
            self.pool.remove(&link.address);
        }
        Some(link)
    }

    /// Handles a connection that has ended or could not be opened.
    #[inline(never)]
    pub(super) fn fail_link(&mut self, id: LinkId, failure: &Failure) {
        let Some(link) = self.links.get_mut(&id) else { return };
        self.retry_stats.connection_errors = self.retry_stats.connection_errors.saturating_add(1);
        link.failures_since_ready += 1;
        link.report_unsent(failure, &mut self.effects);
        let is_pooled = self.pool.get(&link.address) == Some(&id);
        let failures = self.node_failures.get(&link.address).copied().unwrap_or(0);
        match self.policy.connections.when_disconnected {
            Disconnected::Reconnect(it) if is_pooled && (link.was_ready || it.is_eager) => {
                return self.reconnect(id, it, failure);
            }
            Disconnected::Redial { dials, pause, max_failures }
                if link.phase == Phase::Connecting
                    && link.failures_since_ready < dials
                    && failures < max_failures =>
            {
                link.phase = Phase::Paused;
                return self.set_link_timer(id, Some((pause, Timer::Redial(id))));
            }
            _ => {}
        }
        let Some(link) = self.remove_link(id) else { return };
        if is_pooled {
            self.node_failures.insert(link.address.clone(), failures.saturating_add(1));
        }
        if self.policy.routing == Routing::EachSeed {
            self.seed_index = (self.seed_index + 1) % self.seeds.len();
        }
        self.on_source_failed(id, &link.address, failure);
        for waiter in link.pending.iter().chain(&link.queue) {
            self.fail_waiter(waiter, failure);
        }
    }

    fn reconnect(&mut self, id: LinkId, policy: Reconnect, failure: &Failure) {
        let Some(link) = self.links.get_mut(&id) else { return };
        if link.failures_since_ready == 1 {
            link.failing_since = self.now;
        }
        link.phase = Phase::Paused;
        let mut failed = Vec::new();
        // Without replay, the queue is written right behind the handshake and fails with it.
        if policy.offline == Offline::Reject
            || !policy.replays && link.pending.front() == Some(&Waiter::Handshake)
        {
            failed = take(&mut link.queue);
        }
        for (index, waiter) in take(&mut link.pending).into_iter().enumerate() {
            // The error of a reset is delivered to the oldest command.
            let is_replayed = policy.replays && (0 < index || *failure != Failure::Reset);
            if let Waiter::Call(call) = &waiter
                && let Some(call) = self.calls.get_mut(call).filter(|_| is_replayed)
            {
                (call.stage, call.may_be_applied) = (Stage::Queued(id), true);
                link.queue.push(waiter);
            } else {
                failed.push(waiter);
            }
        }
        let pause = policy.delay.sample(link.failures_since_ready, Millis(0), &mut self.rng);
        self.set_link_timer(id, Some((pause, Timer::Redial(id))));
        for waiter in &failed {
            self.fail_waiter(waiter, failure);
        }
    }

    fn fail_waiter(&mut self, waiter: &Waiter, failure: &Failure) {
        match *waiter {
            Waiter::Call(call) | Waiter::Asking(call) => self.on_failure(call, failure),
            // On another connection, WAIT would say nothing about this write.
            Waiter::Wait(call, _) => self.fail(call, self.describe(call, failure)),
            Waiter::Handshake | Waiter::Refresh | Waiter::Discard => {}
        }
    }
}

impl Link {
    /// Reports a failed connection attempt for each call that waits for it.
    fn report_unsent(&self, failure: &Failure, effects: &mut Vec<ClientEffect>) {
        for waiter in self.queue.iter().filter(|_| self.phase != Phase::Paused) {
            let Waiter::Call(call) = *waiter else { continue };
            let (address, since) = (self.address.clone(), self.dialed_at);
            let error =
                (self.phase != Phase::Broken).then(|| Messages::PLAIN.describe(failure, None));
            effects.push(ClientEffect::NotSent { call, address, since, error });
        }
    }
}

/// Whether an error in the handshake makes the connection useless.
fn refuses_client(error: &str) -> bool {
    matches!(error.split(' ').next(), Some("NOAUTH" | "WRONGPASS" | "DENIED" | "ERR"))
}
