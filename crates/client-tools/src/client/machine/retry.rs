//! Handles a failed try of a call: pauses, reloads the slot map, and then retries or returns an error.

use super::io::CallId;
use super::pipeline::FailureCause;
use super::{Call, ClusterClient, NextAttempt, Stage, Timer};
use crate::client::address::NodeAddress;
use crate::client::failure::Failure;
use crate::client::policy::{Delay, Limit, Reaction, Reload, RetryLimits, Target};
use slotlab_common::primitives::{Millis, Time};

impl ClusterClient {
    #[inline(never)]
    pub(super) fn on_failure(&mut self, id: CallId, failure: &Failure) {
        let Some((mut reaction, redirection)) = self.classify(id, failure) else { return };
        let (limits, messages) = (self.policy.retry_limits, self.policy.messages);
        let Some(call) = self.calls.get_mut(&id) else { return };
        call.cause = Some(FailureCause::of(failure, &call.stage));
        let attempt = reaction.limit.and_then(|limit| call.count_attempt(limit, &limits));
        let error = match (reaction.limit, attempt) {
            (None, _) => Some("{last}"),
            _ if call.time_left(&limits, self.now) == Some(Millis(0)) => Some(messages.deadline),
            (Some(Limit::Retries), None) => Some(messages.no_retries),
            (Some(Limit::Redirects), None) => Some(messages.no_redirects),
            (Some(_), Some(_)) => None,
        };
        let last = || messages.describe(failure, call.node.as_ref());
        let error = error.map(|template| template.replace("{last}", &last()));
        if let Some(error) = &error {
            if reaction.limit.is_some() && !limits.last_try_updates_map {
                return self.fail(id, error.clone());
            }
            // No retry follows, so skip a backoff. A fixed pause is kept because it belongs to the reload.
            if !matches!(reaction.delay, Delay::Fixed(_)) {
                reaction.delay = Delay::Fixed(0);
            }
        }
        let max_pause = call.max_backoff(&limits, self.now);
        let pause = reaction.delay.sample(attempt.unwrap_or(1), max_pause, &mut self.rng);
        let (slot, node) = (call.slot, call.node.clone().filter(|_| !call.is_guess));
        match &redirection {
            Some(next @ (NextAttempt::Node(target) | NextAttempt::Asking(target))) => {
                if self.policy.patches_on_moved && matches!(next, NextAttempt::Node(_)) {
                    self.map.patch(slot, target);
                }
                self.learn_node(target, error.is_none());
            }
            _ => self.note_failed_node(node.clone(), reaction.reload),
        }
        let next =
            error.map(NextAttempt::Fail).or(redirection).unwrap_or(match (reaction.target, node) {
                (Target::SameOnce, Some(node)) if attempt == Some(1) => NextAttempt::Node(node),
                (Target::SameOnce | Target::Mapped, _) => NextAttempt::Mapped,
                (Target::RandomMaster, _) => NextAttempt::RandomMaster,
            });
        self.set_stage(id, Stage::Backoff(reaction.reload, next));
        if pause == Millis(0) {
            self.after_backoff(id);
        } else {
            self.start_timer(pause, Timer::Backoff(id));
        }
    }

    /// Counts a failure. Returns the policy's reaction to it, and where a redirection leads.
    fn classify(
        &mut self,
        id: CallId,
        failure: &Failure,
    ) -> Option<(Reaction, Option<NextAttempt>)> {
        let (policy, call) = (&self.policy, self.calls.get_mut(&id)?);
        let reaction = match failure {
            Failure::Reply(error) => return self.classify_reply(id, error),
            Failure::Connect(_) | Failure::ConnectTimeout => policy.on_refused,
            Failure::Closed | Failure::Reset | Failure::ReadTimeout(_) => {
                call.may_be_applied = true;
                policy.on_closed
            }
            Failure::Removed => {
                call.may_be_applied |= matches!(call.stage, Stage::Sent);
                policy.on_removed
            }
            Failure::Uncovered(_) => policy.on_uncovered.unwrap_or(Reaction::FAIL),
            Failure::Offline | Failure::CallTimeout(_) | Failure::QueueTimeout(_) => Reaction::FAIL,
        };
        call.counts.errors += 1;
        if call.counts.errors < policy.triggers.error_count.min(policy.retry_limits.retries + 1) {
            return Some((reaction.with_delay(Delay::Fixed(0)).with_reload(Reload::No), None));
        }
        call.counts.errors = 0;
        Some((reaction, None))
    }

    fn classify_reply(
        &mut self,
        id: CallId,
        error: &str,
    ) -> Option<(Reaction, Option<NextAttempt>)> {
        let (policy, call) = (&self.policy, self.calls.get_mut(&id)?);
        call.counts.errors = 0;
        let code = error.split(' ').next().unwrap_or_default();
        let target = call.node.as_ref().and_then(|from| policy.endpoints.redirection(error, from));
        Some(match (code, target) {
            ("MOVED", Some(target)) => {
                call.counts.moved_redirects += 1;
                self.retry_stats.moved_redirects += 1;
                let reloads =
                    self.retry_stats.moved_redirects.is_multiple_of(policy.triggers.moved_count);
                let reload = if reloads { policy.on_moved.reload } else { Reload::No };
                (policy.on_moved.with_reload(reload), Some(NextAttempt::Node(target)))
            }
            ("ASK", Some(target)) => {
                call.counts.ask_redirects += 1;
                self.retry_stats.ask_redirects += 1;
                (policy.on_ask, Some(NextAttempt::Asking(target)))
            }
            _ => {
                let temporary = policy.on_error.iter().find(|(codes, _)| codes.contains(&code));
                self.retry_stats.temporary_errors += u32::from(temporary.is_some());
                (temporary.map_or(Reaction::FAIL, |(_, reaction)| *reaction), None)
            }
        })
    }

    /// Records a node that a redirection named.
    fn learn_node(&mut self, node: &NodeAddress, is_followed: bool) {
        self.map.nodes.insert(node.clone());
        self.node_failures.remove(node);
        if is_followed && !self.policy.has_slot_map() {
            self.pool.clear();
        }
    }

    pub(super) fn after_backoff(&mut self, id: CallId) {
        let Some(call) = self.calls.get(&id) else { return };
        let Stage::Backoff(reload, next) = call.stage.clone() else { return };
        match reload {
            Reload::No => {}
            Reload::Background => self.reload_in_background(),
            Reload::Deferred => self.defer_reload(),
            Reload::Blocking => {
                let redirector = call.node.clone().filter(|_| matches!(next, NextAttempt::Node(_)));
                return self.wait_for_refresh(id, next, redirector);
            }
        }
        if matches!(next, NextAttempt::Mapped) && self.is_reload_due() {
            self.wait_for_refresh(id, next, None);
        } else {
            self.proceed(id, next);
        }
    }
}

impl Call {
    /// Counts another try against a limit, and returns its number. `None` if none is left.
    fn count_attempt(&mut self, limit: Limit, limits: &RetryLimits) -> Option<u32> {
        let (used, allowed) = match limit {
            Limit::Redirects => (&mut self.counts.redirects, limits.redirects),
            Limit::Retries => {
                self.counts.redirects = 0;
                (&mut self.counts.retries, limits.retries)
            }
        };
        *used += 1;
        (*used <= allowed).then_some(*used)
    }

    fn time_left(&self, limits: &RetryLimits, now: Time) -> Option<Millis> {
        Some((self.started_at + limits.deadline?).since(now))
    }

    /// The time until the deadline divided by the square of the tries left. Zero without a deadline.
    fn max_backoff(&self, limits: &RetryLimits, now: Time) -> Millis {
        let tries_left = u64::from(limits.retries.saturating_sub(self.counts.retries)) + 1;
        Millis(self.time_left(limits, now).unwrap_or_default().0 / tries_left.pow(2))
    }
}
