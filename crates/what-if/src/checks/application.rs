//! The values that a lesson's checks can read about the simulated application: its downtime, its cached slot map and
//! the outcomes of its calls.

use crate::checks::check_value::CheckValue;
use crate::checks::context::{CheckContext, number, slot_arg};
use slotlab_engine::sim::Action;
use slotlab_engine::sim::availability::SlotStatus;
use slotlab_engine::sim::history::{ApplicationOutage, ClientKind, Operation};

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
