//! The values that a lesson's checks can read about the simulated application: its downtime, its cached slot map and
//! the outcomes of its calls.

use super::check_context::{CheckContext, number, slot_arg};
use super::evaluated::Evaluated;
use slotlab_engine::sim::Action;
use slotlab_engine::sim::history::{ApplicationOutage, ClientKind, Operation};
use slotlab_engine::sim::service::SlotAnswer;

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
    pub(super) fn application_downtime(&self) -> Evaluated {
        let length = |it: &ApplicationOutage| it.to.unwrap_or(self.now).micros_since(it.from);
        Evaluated::Span(self.application_outages().iter().map(length).sum())
    }
    pub(super) fn application_recovered(&self) -> Evaluated {
        Evaluated::Truth(self.application_outages().last().is_some_and(|it| it.to.is_some()))
    }
    pub(super) fn application_restarted(&self) -> Evaluated {
        let failure = self.services.iter().find(|(at, service)| {
            self.since <= *at && service.spans.iter().any(|span| span.answer != SlotAnswer::Served)
        });
        let mut later = self.entries().filter(|it| failure.is_some_and(|(at, _)| *at < it.at));
        Evaluated::Truth(
            later.any(|it| matches!(it.action(), Some(Action::StartApplication { .. }))),
        )
    }

    pub(super) fn application_client(&self) -> Evaluated {
        let name = self.world.applications().last().map(|it| it.config.preset().name());
        Evaluated::Text(name.unwrap_or_default().to_owned())
    }
    pub(super) fn application_waiting(&self) -> Evaluated {
        let calls = self.world.applications().filter_map(|it| it.waiting);
        Evaluated::Span(calls.map(|call| self.now.micros_since(call.since)).max().unwrap_or(0))
    }
    pub(super) fn mapped_master(&self, args: &[Evaluated]) -> Evaluated {
        self.named(
            self.world.applications().last().and_then(|it| it.range_of(slot_arg(args))?.node),
        )
    }

    /// The application's calls that ended in this part.
    pub(super) fn calls(&self) -> impl Iterator<Item = &'a Operation> {
        self.operations().filter(|it| it.kind == ClientKind::Application)
    }
    pub(super) fn application_error(&self) -> Evaluated {
        let error = self.calls().filter_map(Operation::caller_error).last();
        Evaluated::Text(error.unwrap_or_default().to_owned())
    }
    pub(super) fn duplicated(&self) -> Evaluated {
        number(self.calls().filter(|it| it.is_duplicated()).count())
    }
    pub(super) fn failed_but_applied(&self) -> Evaluated {
        number(self.calls().filter(|it| it.is_failed_but_applied()).count())
    }
}
