//! The values that a lesson's checks can read about the simulated application: its downtime, its cached slot map and
//! the outcomes of its calls.

use crate::checks::check_value::CheckValue;
use crate::checks::context::{CheckContext, number, slot_arg};
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::availability::SlotStatus;
use slotlab_engine::sim::history::{ApplicationOutage, ClientKind, Operation, Outcome};
use slotlab_engine::sim::{Action, World};

/// A write that has waited this long counts as failed, because some libraries never time out.
const STALLED: Millis = Millis(2000);

/// A write of an application, as far as it is known at one moment.
#[derive(Clone, Copy, Debug)]
pub struct Call<'a> {
    /// When it began.
    pub started_at: Time,
    /// When it ended, or that moment if it is stalled.
    pub ended_at: Time,
    /// Whether it has failed or is stalled.
    pub has_failed: bool,
    /// The library's error message, if it gave one.
    pub error: Option<&'a str>,
}

/// The writes of applications that have ended or stalled by `now`, the oldest first.
pub fn calls_until(world: &World, now: Time) -> impl DoubleEndedIterator<Item = Call<'_>> {
    let operations = world.history().operations();
    let writes = operations.filter(|it| it.kind == ClientKind::Application && it.is_write());
    writes.filter_map(move |it| {
        let ended_at = it.ended_at.filter(|at| *at <= now);
        (ended_at.is_some() || it.started_at + STALLED <= now).then(|| Call {
            started_at: it.started_at,
            ended_at: ended_at.unwrap_or(now),
            has_failed: ended_at.is_none() || it.outcome != Outcome::Acknowledged,
            error: ended_at.and(it.caller_error()),
        })
    })
}

impl<'a> CheckContext<'a> {
    /// The outages of this part, as far as they are known at `now`. The history may reach further.
    fn application_outages(&self) -> Vec<ApplicationOutage> {
        let mut outages = self.world.application_outages(None, self.since, Some(self.now));
        outages.retain(|outage| outage.from < self.now);
        for outage in &mut outages {
            outage.to = outage.to.filter(|to| *to <= self.now);
        }
        outages
    }
    pub(super) fn application_downtime(&self) -> CheckValue {
        let length = |it: &ApplicationOutage| it.to.unwrap_or(self.now).micros_since(it.from);
        CheckValue::Duration(self.application_outages().iter().map(length).sum())
    }
    pub(super) fn application_recovered(&self) -> CheckValue {
        CheckValue::Bool(self.application_outages().last().is_some_and(|it| it.to.is_some()))
    }
    pub(super) fn application_restarted(&self) -> CheckValue {
        let failure = self.service_history.iter().find(|(at, availability)| {
            self.since <= *at
                && availability.spans.iter().any(|span| span.status != SlotStatus::Served)
        });
        let mut later = self.entries().filter(|it| failure.is_some_and(|(at, _)| *at < it.at));
        CheckValue::Bool(
            later.any(|it| matches!(it.action(), Some(Action::StartApplication { .. }))),
        )
    }

    pub(super) fn application_healthy(&self) -> CheckValue {
        let mut successes = calls_until(self.world, self.now).rev().take_while(|it| !it.has_failed);
        let span = successes.next().zip(successes.last());
        CheckValue::Duration(
            span.map_or(0, |(last, first)| last.ended_at.micros_since(first.ended_at)),
        )
    }
    pub(super) fn application_refreshes(&self) -> CheckValue {
        CheckValue::Bool(
            self.world.applications().last().is_some_and(|it| it.next_reload.is_some()),
        )
    }

    pub(super) fn application_client(&self) -> CheckValue {
        let name = self.world.applications().last().map(|it| it.config.preset().name());
        CheckValue::Text(name.unwrap_or_default().to_owned())
    }
    pub(super) fn application_waiting(&self) -> CheckValue {
        let calls = self.world.applications().filter_map(|it| it.waiting);
        CheckValue::Duration(calls.map(|call| self.now.micros_since(call.since)).max().unwrap_or(0))
    }
    pub(super) fn mapped_master(&self, args: &[CheckValue]) -> CheckValue {
        self.name_value(
            self.world.applications().last().and_then(|it| it.range_of(slot_arg(args))?.node),
        )
    }

    /// The application's calls that ended in this part.
    pub(super) fn calls(&self) -> impl Iterator<Item = &'a Operation> {
        self.operations().filter(|it| it.kind == ClientKind::Application)
    }
    pub(super) fn application_error(&self) -> CheckValue {
        let error = self.calls().filter_map(Operation::caller_error).last();
        CheckValue::Text(error.unwrap_or_default().to_owned())
    }
    pub(super) fn duplicated(&self) -> CheckValue {
        number(self.calls().filter(|it| it.is_duplicated()).count())
    }
    pub(super) fn failed_but_applied(&self) -> CheckValue {
        number(self.calls().filter(|it| it.is_failed_but_applied()).count())
    }
}
