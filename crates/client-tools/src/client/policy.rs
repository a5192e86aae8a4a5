//! The parameters of the client state machine: everything in which libraries differ.

use super::failure::Messages;
use super::option::{OptionKind, OptionValue};
use slotlab_common::primitives::{Millis, Rng};

/// How a client finds nodes, waits and retries.
#[derive(Clone, Copy, Debug)]
pub struct Policy {
    pub(super) routing: Routing,
    pub(super) endpoints: Endpoints,
    pub(super) discovery: Discovery,
    pub(super) triggers: ReloadTriggers,
    pub(super) timeouts: Timeouts,
    pub(super) connections: Connections,
    pub(super) retry_limits: RetryLimits,
    /// Whether `MOVED` updates that slot's entry in the map directly.
    pub(super) patches_on_moved: bool,
    pub(super) on_moved: Reaction,
    pub(super) on_ask: Reaction,
    /// The reaction when no connection could be opened.
    pub(super) on_refused: Reaction,
    /// The reaction when the connection ended or timed out before the reply.
    pub(super) on_closed: Reaction,
    /// The reaction when the connection was closed because its node left the slot map.
    pub(super) on_removed: Reaction,
    /// The reaction when the map has no master for the slot. `None` sends the command to any node.
    pub(super) on_uncovered: Option<Reaction>,
    /// Temporary errors, by their codes. Other error replies reach the caller.
    pub(super) on_error: &'static [(&'static [&'static str], Reaction)],
    pub(super) messages: &'static Messages,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Routing {
    SlotMap,
    /// One connection, to the first seed.
    FirstSeed,
    /// One connection, to the next seed after each connection error.
    EachSeed,
}

/// Which announced addresses a client understands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Endpoints {
    IpOnly,
    /// Hostnames too.
    Named,
    /// Also an empty host, which stands for that of the replying node.
    Any,
}

/// How the slot map is loaded.
#[derive(Clone, Copy, Debug)]
pub(super) struct Discovery {
    pub(super) order: DiscoveryOrder,
    /// Whether the node that just failed is asked last.
    pub(super) avoids_failed: bool,
    /// Whether the seeds are still asked after the first load.
    pub(super) keeps_seeds: bool,
    /// A timeout for each node, in addition to those of connections.
    pub(super) timeout: Option<Millis>,
}

/// Which nodes are asked. Except with `All`, the first reply to `CLUSTER SLOTS` is used.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum DiscoveryOrder {
    /// Every node ever seen, beginning after the one that failed, on the connections for commands.
    Rotating,
    SeedsFirst,
    Sorted,
    Shuffled,
    /// Waits for a connection to every node, then for `CLUSTER NODES` from each.
    All,
}

/// When the slot map is reloaded, apart from a [`Reaction`].
#[derive(Clone, Copy, Debug)]
pub(super) struct ReloadTriggers {
    /// Whether anything but the period starts a reload in the background.
    pub(super) is_adaptive: bool,
    /// The least time between two background or deferred reloads.
    pub(super) min_interval: Millis,
    pub(super) period: Option<Millis>,
    pub(super) max_age: Option<Millis>,
    /// Only every nth `MOVED` reloads.
    pub(super) moved_count: u32,
    /// A call pauses and reloads only after this many connection errors in a row.
    pub(super) error_count: u32,
    /// The slot map is reloaded on this reconnect attempt and on every later one.
    pub(super) reconnect_count: Option<u32>,
    pub(super) reconnect_time: Option<Millis>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Timeouts {
    pub(super) connect: Option<Millis>,
    /// The read timeout, which closes the connection.
    pub(super) read: Option<Millis>,
    /// Whether each command that is sent restarts `read`, as with an idle timeout.
    pub(super) restarts_on_send: bool,
    /// The timeout of a call, which fails the call and keeps the connection.
    pub(super) call: Option<Millis>,
    /// Whether `call` also covers commands that were sent.
    pub(super) covers_sent: bool,
    /// Whether a command is still sent and retried after its call has timed out.
    pub(super) keeps_command: bool,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Connections {
    /// Whether a connection is used only after a successful round trip.
    pub(super) has_handshake: bool,
    /// Whether a closed idle connection is noticed before a command is sent on it.
    pub(super) notices_close: bool,
    /// Whether a command follows `ASKING` without waiting for its reply.
    pub(super) pipelines_asking: bool,
    pub(super) when_disconnected: Disconnected,
    /// The time after which the connection to a node that left the map is closed.
    pub(super) close_removed_after: Option<Millis>,
}

/// What happens to the commands for a node without a connection.
#[derive(Clone, Copy, Debug)]
pub(super) enum Disconnected {
    /// The try fails.
    Fail,
    /// The try fails. Later ones go to other masters until a reload or `MOVED` names the node.
    Avoid,
    /// The try fails after `dials` connection attempts, or after one once `max_failures` tries did.
    Redial {
        dials: u32,
        pause: Millis,
        max_failures: u32,
    },
    Reconnect(Reconnect),
}

/// A client that reconnects in the background.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reconnect {
    pub(super) delay: Delay,
    /// Whether it connects to every master at once. Otherwise it only restores used connections.
    pub(super) is_eager: bool,
    pub(super) offline: Offline,
    /// Whether unanswered commands are sent again.
    pub(super) replays: bool,
}

/// What happens to a new command while the client reconnects.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Offline {
    Queue,
    /// It is never sent, and its call waits for the timeout.
    Drop,
    Reject,
}

/// The limits on the tries of one call.
#[derive(Clone, Copy, Debug)]
pub(super) struct RetryLimits {
    pub(super) retries: u32,
    /// The maximum number of redirections. The count restarts after each retry.
    pub(super) redirects: u32,
    pub(super) deadline: Option<Millis>,
    /// Whether the failure of the last try still updates the slot map.
    pub(super) last_try_updates_map: bool,
}

/// The reaction to a failed try: a pause, then a reload of the slot map, then the next try.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reaction {
    /// The limit that the next try counts against. `None` fails the call.
    pub(super) limit: Option<Limit>,
    pub(super) delay: Delay,
    pub(super) reload: Reload,
    pub(super) target: Target,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Limit {
    Retries,
    Redirects,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Reload {
    No,
    Background,
    /// The call waits for the reload.
    Blocking,
    /// The next try of any call waits for the reload.
    Deferred,
}

/// Where a retry goes, unless it follows a redirection.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Target {
    Mapped,
    /// The first retry goes to the same node, and later ones follow the map.
    SameOnce,
    RandomMaster,
}

/// The pause before the nth retry or reconnect, in milliseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Delay {
    Fixed(u64),
    /// No pause for the first `immediate_attempts` attempts.
    AfterImmediate {
        immediate_attempts: u32,
        pause: u64,
    },
    Linear {
        step: u64,
        cap: u64,
    },
    /// Doubles from `first`, and is rounded up to the timer's `tick`.
    Doubling {
        first: u64,
        cap: u64,
        tick: u64,
        jitter: u64,
    },
    /// `min` plus a random part of `base` × 2ⁿ.
    Jittered {
        min: u64,
        base: u64,
        cap: u64,
    },
    /// A random part of the time until the deadline, divided by the square of the tries left.
    UntilDeadline,
}

impl Delay {
    /// `nth` counts from 1. `max_pause` is the upper bound for [`Delay::UntilDeadline`].
    pub(super) fn sample(self, nth: u32, max_pause: Millis, rng: &mut Rng) -> Millis {
        let factor = 1_u64 << nth.min(20);
        Millis(match self {
            Delay::Fixed(pause) => pause,
            Delay::AfterImmediate { immediate_attempts, pause } => {
                pause * u64::from(immediate_attempts < nth)
            }
            Delay::Linear { step, cap } => (step * u64::from(nth)).min(cap),
            Delay::Doubling { first, cap, tick, jitter } => {
                (first * factor / 2).min(cap).next_multiple_of(tick) + rng.below(jitter + 1)
            }
            Delay::Jittered { min, base, cap } => (min + rng.below(base * factor)).min(cap),
            Delay::UntilDeadline => rng.below(max_pause.0 + 1),
        })
    }
}

impl Reaction {
    pub(super) const FAIL: Reaction = Reaction {
        limit: None,
        delay: Delay::Fixed(0),
        reload: Reload::No,
        target: Target::Mapped,
    };
    pub(super) const RETRY: Reaction = Reaction { limit: Some(Limit::Retries), ..Reaction::FAIL };
    pub(super) const REDIRECT: Reaction =
        Reaction { limit: Some(Limit::Redirects), ..Reaction::FAIL };

    pub(super) const fn with_delay(self, delay: Delay) -> Reaction {
        Reaction { delay, ..self }
    }
    pub(super) const fn with_reload(self, reload: Reload) -> Reaction {
        Reaction { reload, ..self }
    }
    pub(super) const fn with_target(self, target: Target) -> Reaction {
        Reaction { target, ..self }
    }
}

/// The policy that presets start from: a client that never times out, retries or reloads.
pub(super) const BASE: Policy = Policy {
    routing: Routing::SlotMap,
    endpoints: Endpoints::Any,
    discovery: Discovery {
        order: DiscoveryOrder::Shuffled,
        avoids_failed: false,
        keeps_seeds: true,
        timeout: None,
    },
    triggers: ReloadTriggers {
        is_adaptive: true,
        min_interval: Millis(0),
        period: None,
        max_age: None,
        moved_count: 1,
        error_count: 1,
        reconnect_count: None,
        reconnect_time: None,
    },
    timeouts: Timeouts {
        connect: None,
        read: None,
        restarts_on_send: false,
        call: None,
        covers_sent: true,
        keeps_command: false,
    },
    connections: Connections {
        has_handshake: true,
        notices_close: true,
        pipelines_asking: true,
        when_disconnected: Disconnected::Fail,
        close_removed_after: None,
    },
    retry_limits: RetryLimits {
        retries: 0,
        redirects: 0,
        deadline: None,
        last_try_updates_map: true,
    },
    patches_on_moved: false,
    on_moved: Reaction::REDIRECT,
    on_ask: Reaction::REDIRECT,
    on_refused: Reaction::FAIL,
    on_closed: Reaction::FAIL,
    on_removed: Reaction::FAIL,
    on_uncovered: None,
    on_error: &[],
    messages: &Messages::PLAIN,
};

impl Policy {
    /// Whether the client keeps a slot map.
    pub fn has_slot_map(&self) -> bool {
        self.routing == Routing::SlotMap
    }
    /// Whether refused connections lead to a reload of the slot map.
    pub fn reloads_after_disconnect(&self) -> bool {
        let ReloadTriggers { is_adaptive, reconnect_count, reconnect_time, .. } = self.triggers;
        self.reloads(self.on_refused)
            || is_adaptive && (reconnect_count.is_some() || reconnect_time.is_some())
    }
    /// Whether a node that does not reply leads to a reload of the slot map.
    pub fn reloads_after_timeout(&self) -> bool {
        let Timeouts { read, restarts_on_send, .. } = self.timeouts;
        // Calls that time out sooner are followed by new ones, so the connection is never idle.
        let is_postponed = restarts_on_send && self.reply_timeout() < read;
        read.is_some() && !is_postponed && self.reloads_after_disconnect()
    }
    /// How long the client waits for a reply; `None` if it waits for ever.
    pub fn reply_timeout(&self) -> Option<Millis> {
        let Timeouts { read, call, covers_sent, .. } = self.timeouts;
        min_timeout(read, call.filter(|_| covers_sent))
    }
    /// Whether a command that got no reply may be sent again.
    pub fn resends(&self) -> bool {
        self.reconnect().is_some_and(|it| it.replays)
            || self.on_closed.limit.is_some() && 0 < self.retry_limits.retries
    }

    fn reloads(&self, reaction: Reaction) -> bool {
        reaction.reload != Reload::No && self.triggers.is_adaptive
    }

    pub(super) fn reconnect(&self) -> Option<Reconnect> {
        match self.connections.when_disconnected {
            Disconnected::Reconnect(reconnect) => Some(reconnect),
            Disconnected::Fail | Disconnected::Avoid | Disconnected::Redial { .. } => None,
        }
    }

    pub(super) fn apply(&mut self, option: OptionKind, value: OptionValue) {
        let (duration, count) = (value.duration(), value.count().unwrap_or(0));
        let is_on = value == OptionValue::On;
        match option {
            OptionKind::CommandTimeout | OptionKind::QueueTimeout => self.timeouts.call = duration,
            OptionKind::RejectInFlight => self.timeouts.covers_sent = is_on,
            OptionKind::SocketTimeout => self.timeouts.read = duration,
            OptionKind::ConnectTimeout => self.timeouts.connect = duration,
            OptionKind::RefreshPeriod => self.triggers.period = duration,
            OptionKind::MaxMapAge => self.triggers.max_age = duration,
            OptionKind::AdaptiveRefresh => self.triggers.is_adaptive = is_on,
            OptionKind::RefreshAfterReconnecting => self.triggers.reconnect_time = duration,
            OptionKind::MaxRedirects => self.retry_limits.redirects = count,
            OptionKind::MaxRetries => self.retry_limits.retries = count,
            OptionKind::MaxAttempts => self.retry_limits.retries = count.saturating_sub(1),
            OptionKind::RetryDeadline => self.retry_limits.deadline = duration,
            OptionKind::RetryDelay => {
                for it in [&mut self.on_refused, &mut self.on_closed, &mut self.on_removed] {
                    *it = duration
                        .map_or(Reaction::FAIL, |pause| it.with_delay(Delay::Fixed(pause.0)));
                }
            }
            OptionKind::DisableReplay
            | OptionKind::DisableOfflineQueue
            | OptionKind::RejectWhileDisconnected
                if !is_on => {}
            OptionKind::DisableReplay => self.change_reconnect(|it| it.offline = Offline::Drop),
            OptionKind::DisableOfflineQueue => {
                self.change_reconnect(|it| it.offline = Offline::Reject)
            }
            OptionKind::RejectWhileDisconnected => {
                self.change_reconnect(|it| (it.offline, it.replays) = (Offline::Reject, false));
                // There is no queue to move to another node.
                self.on_removed = Reaction::FAIL;
            }
        }
    }

    fn change_reconnect(&mut self, change: fn(&mut Reconnect)) {
        if let Disconnected::Reconnect(reconnect) = &mut self.connections.when_disconnected {
            change(reconnect);
        }
    }
}

/// The shorter of two timeouts, where `None` is no limit.
pub(super) fn min_timeout(a: Option<Millis>, b: Option<Millis>) -> Option<Millis> {
    a.into_iter().chain(b).min()
}
