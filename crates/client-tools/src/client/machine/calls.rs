//! A call from its start to its result: choosing a node, sending, and the call's timeout.

use super::io::{CallId, CallResult, ClientEffect, SendPurpose};
use super::pipeline::{CallMode, FailureCause};
use super::{Call, CallCounters, ClusterClient, NextAttempt, Stage, Timer, Waiter};
use crate::cli::io::LinkId;
use crate::client::address::NodeAddress;
use crate::client::failure::Failure;
use crate::client::policy::{Disconnected, DiscoveryOrder, Offline};
use slotlab_common::primitives::{Argv, Millis, Reply, Slot, Time};

/// The timeout of `WAIT`, in milliseconds.
const WAIT_TIMEOUT: u32 = 500;

impl ClusterClient {
    /// Begins a call. The previous one must have its result.
    pub(crate) fn call(
        &mut self,
        now: Time,
        command: Argv,
        slot: Slot,
        wait_replicas: u32,
    ) -> CallId {
        self.current = Some(CallId(self.next_call));
        self.begin_call(now, command, slot, wait_replicas, CallMode::Blocking)
    }

    pub(super) fn begin_call(
        &mut self,
        now: Time,
        command: Argv,
        slot: Slot,
        wait_replicas: u32,
        mode: CallMode,
    ) -> CallId {
        let id = CallId(self.next_call);
        (self.now, self.next_call) = (now, id.0.wrapping_add(1));
        let call = Call {
            command,
            slot,
            wait_replicas,
            started_at: now,
            stage: Stage::Sent,
            node: None,
            is_guess: false,
            is_asking: false,
            may_be_applied: false,
            counts: CallCounters::default(),
            mode,
            cause: None,
        };
        self.calls.insert(id, call);
        if let Some(timeout) = self.policy.timeouts.call.filter(|_| !self.has_call_timer) {
            self.start_call_timer(timeout);
        }
        if self.policy.has_slot_map() && !self.map.is_loaded || self.is_reload_due() {
            self.wait_for_refresh(id, NextAttempt::Mapped, None);
        } else {
            self.proceed(id, NextAttempt::Mapped);
        }
        id
    }

    /// Makes the next try of a call, or fails it.
    pub(super) fn proceed(&mut self, id: CallId, next: NextAttempt) {
        let Some(&Call { slot, mode, .. }) = self.calls.get(&id) else { return };
        let is_asking = matches!(next, NextAttempt::Asking(_));
        let target = match next {
            NextAttempt::Fail(error) => return self.fail(id, error),
            NextAttempt::Node(node) | NextAttempt::Asking(node) => Some(node),
            NextAttempt::RandomMaster => None,
            NextAttempt::Mapped => match self.look_up(slot) {
                None if self.policy.on_uncovered.is_some() => {
                    return self.on_failure(id, &Failure::Uncovered(slot));
                }
                Some(master) if mode == CallMode::ReplicaRead => Some(self.next_reader(master)),
                node => node,
            },
        };
        let usable = target.clone().filter(|node| !self.is_avoided(node));
        let is_guess = usable.is_none();
        let node = usable.unwrap_or_else(|| self.any_node());
        let Some(call) = self.calls.get_mut(&id) else { return };
        if let Some(target) = target.filter(|_| call.node.is_none()) {
            self.effects.push(ClientEffect::Routed(id, target));
        }
        (call.node, call.is_guess, call.is_asking) = (Some(node.clone()), is_guess, is_asking);
        let link = self.link_to(&node);
        let reconnect = self.policy.reconnect().filter(|_| self.is_reconnecting(link));
        match reconnect.map_or(Offline::Queue, |it| it.offline) {
            Offline::Reject => self.on_failure(id, &Failure::Offline),
            Offline::Drop => self.set_stage(id, Stage::Dropped),
            Offline::Queue => {
                self.set_stage(id, Stage::Queued(link));
                self.enqueue(link, Waiter::Call(id));
            }
        }
    }

    /// The slot's master in the cached map. Without a slot map, the connected node or the current seed.
    fn look_up(&mut self, slot: Slot) -> Option<NodeAddress> {
        if !self.policy.has_slot_map() {
            return self.pool.keys().next().or(self.seeds.get(self.seed_index)).cloned();
        }
        self.reload_if_expired();
        self.map.master_of(slot).cloned()
    }

    fn is_avoided(&self, node: &NodeAddress) -> bool {
        matches!(self.policy.connections.when_disconnected, Disconnected::Avoid)
            && self.node_failures.contains_key(node)
    }

    #[inline(never)]
    fn any_node(&mut self) -> NodeAddress {
        let masters: Vec<_> = self.map.masters().filter(|it| !self.is_avoided(it)).collect();
        if masters.is_empty() || self.policy.discovery.order == DiscoveryOrder::Rotating {
            return self.map.nodes.first().unwrap_or(&self.seeds[0]).clone();
        }
        masters[self.rng.below(masters.len() as u64) as usize].clone()
    }

    pub(super) fn set_stage(&mut self, id: CallId, stage: Stage) {
        if let Some(call) = self.calls.get_mut(&id) {
            call.stage = stage;
        }
    }

    /// Sends a call's command on a connection that is ready.
    pub(super) fn send_call(&mut self, link: LinkId, id: CallId) {
        if self.calls.get(&id).is_some_and(|call| call.mode == CallMode::ReplicaRead) {
            self.allow_replica_reads(link);
        }
        let Some(call) = self.calls.get_mut(&id) else { return };
        call.stage = Stage::Sent;
        let command = call.command.clone();
        if std::mem::take(&mut call.is_asking) {
            if !self.policy.connections.pipelines_asking {
                return self.send(
                    link,
                    "ASKING".into(),
                    SendPurpose::Auxiliary,
                    Waiter::Asking(id),
                );
            }
            self.send(link, "ASKING".into(), SendPurpose::Auxiliary, Waiter::Discard);
        }
        self.send(link, command, SendPurpose::Call(id), Waiter::Call(id));
    }

    pub(super) fn on_call_reply(&mut self, link: LinkId, id: CallId, reply: Reply) {
        let Some(call) = self.calls.get_mut(&id) else { return };
        if let Reply::Error(error) = &reply {
            return self.on_failure(id, &Failure::Reply(String::from_utf8_lossy(error).into()));
        }
        if call.wait_replicas == 0 || self.current != Some(id) {
            return self.succeed(id, reply);
        }
        call.may_be_applied = true;
        let wait = Argv::from(format!("WAIT {} {WAIT_TIMEOUT}", call.wait_replicas).as_str());
        self.send(link, wait, SendPurpose::Auxiliary, Waiter::Wait(id, reply));
    }

    pub(super) fn on_wait_reply(&mut self, id: CallId, write_reply: Reply, reply: &Reply) {
        let Some(call) = self.calls.get(&id) else { return };
        match (reply, reply.as_error()) {
            (Reply::Int(count), _) if i64::from(call.wait_replicas) <= *count => {
                self.succeed(id, write_reply)
            }
            (_, Some(error)) => self.fail(id, self.describe(id, &Failure::Reply(error.into()))),
            (_, None) => {
                self.calls.remove(&id);
                self.report(id, CallResult::Unknown(None));
            }
        }
    }

    fn succeed(&mut self, id: CallId, reply: Reply) {
        let Some(call) = self.calls.remove(&id) else { return };
        if let Some(node) = call.node.filter(|_| call.mode != CallMode::Blocking) {
            return self.ended_calls.push((id, Ok((node, reply))));
        }
        let CallCounters { moved_redirects, ask_redirects, .. } = call.counts;
        self.report(id, CallResult::Ok { reply, moved_redirects, ask_redirects });
    }

    pub(super) fn fail(&mut self, id: CallId, error: String) {
        match self.calls.remove(&id) {
            Some(call) if call.mode != CallMode::Blocking => {
                self.ended_calls.push((id, Err(call.cause.unwrap_or(FailureCause::NoConnection))));
            }
            Some(call) if call.may_be_applied => self.report(id, CallResult::Unknown(Some(error))),
            Some(_) => self.report(id, CallResult::Rejected(error)),
            None => {}
        }
    }

    fn report(&mut self, id: CallId, result: CallResult) {
        if self.current.take_if(|current| *current == id).is_some() {
            self.result = Some(result);
        }
    }

    pub(super) fn describe(&self, id: CallId, failure: &Failure) -> String {
        let node = self.calls.get(&id).and_then(|call| call.node.as_ref());
        self.policy.messages.describe(failure, node)
    }

    fn start_call_timer(&mut self, after: Millis) {
        self.has_call_timer = true;
        self.start_timer(after, Timer::CallTimeout);
    }

    #[inline(never)]
    pub(super) fn on_call_timer(&mut self) {
        self.has_call_timer = false;
        let timeouts = self.policy.timeouts;
        let Some((id, timeout)) = self.current.zip(timeouts.call) else { return };
        let Some(call) = self.calls.get_mut(&id) else { return };
        let elapsed = self.now.since(call.started_at);
        if elapsed < timeout {
            return self.start_call_timer(Millis(timeout.0 - elapsed.0));
        }
        let failure = match call.stage {
            Stage::Sent if !timeouts.covers_sent => return,
            Stage::Sent => Failure::CallTimeout(timeout),
            Stage::Backoff(..) | Stage::Refresh(_) | Stage::Queued(_) | Stage::Dropped => {
                Failure::QueueTimeout(timeout)
            }
        };
        let error = self.policy.messages.describe(&failure, call.node.as_ref());
        if timeouts.keeps_command {
            return self.report(id, CallResult::Unknown(Some(error)));
        }
        call.may_be_applied |= timeouts.covers_sent;
        if let Stage::Queued(link) = call.stage
            && let Some(link) = self.links.get_mut(&link)
        {
            link.queue.retain(|waiter| *waiter != Waiter::Call(id));
        }
        self.fail(id, error);
    }
}
