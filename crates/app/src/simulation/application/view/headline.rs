//! The panel's headline and explanation, from the state of the cluster and the client at the cursor.

use super::wording;
use crate::simulation::run::Run;
use crate::simulation::run::incident::{
    Downtime, Incident, LONG_WAIT, cluster_downtime, has_failed,
};
use slotlab_client_tools::client::{ClientState, WaitReason};
use slotlab_common::i18n::{Arg, Lang, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::story::{ChapterKind, Fault, Story, StoryOutcome};
use slotlab_ui_protocol::view::rich::{self, Rich, RichPiece};

/// The number of calls that count as recent: one round over the application's keys.
const RECENT_CALLS: usize = 12;

struct Explanation<'a> {
    lang: Lang,
    run: &'a Run,
    text: Rich,
}

pub(super) fn draw(lang: Lang, run: &Run, incident: Option<Incident>) -> (String, Rich) {
    let mut explanation = Explanation { lang, run, text: Rich::default() };
    let title = explanation.write(incident.filter(|it| it.at <= run.world().now()));
    (word(lang, title), explanation.text)
}

/// The last master to fail of those whose slots are still unavailable.
fn unavailable_master(run: &Run) -> Option<ContainerIx> {
    let stories = run.stories().all().filter_map(|story| story.until(run.world().now()));
    let ongoing = stories.filter(|story| story.outage.is_some_and(|it| it.to.is_none()));
    ongoing.max_by_key(|story| story.began).map(|story| story.node)
}

impl Explanation<'_> {
    fn add_sentence(&mut self, id: &str, args: &[(&str, Arg)]) {
        if !self.text.0.is_empty() {
            self.text.0.push(RichPiece::Text(" ".into()));
        }
        self.text.0.extend(rich::text(self.lang, id, args).0);
    }

    /// Writes the explanation, and returns the message ID of the headline.
    fn write(&mut self, incident: Option<Incident>) -> &'static str {
        let (lang, run) = (self.lang, self.run);
        let impact = incident.and_then(|it| it.impact(run));
        let Some(state) = run.world().applications().last() else {
            self.add_sentence(
                if incident.is_some() { "application-choose-after" } else { "application-choose" },
                &[],
            );
            return if impact.is_some() { "application-stopped" } else { "application-none" };
        };
        if !state.has_slot_map {
            self.add_sentence("application-no-map", &[]);
        }
        let Some((incident, impact)) = incident.zip(impact) else {
            return self.without_fault(&state);
        };
        let story = incident.story(run);
        let cluster_outage = cluster_downtime(story.as_ref(), run.world().now());
        let unavailable = unavailable_master(run);
        let args = [
            ("old", run.name_of(unavailable.unwrap_or(incident.node)).into()),
            ("cluster", wording::downtime(lang, cluster_outage).into()),
            ("application", wording::downtime(lang, impact.downtime).into()),
        ];
        let (title, sentence) = match (cluster_outage, impact.downtime) {
            _ if unavailable.is_some() => {
                ("application-cluster-down", Some("application-no-master"))
            }
            (Downtime::Ended(0), Downtime::Ongoing(_)) => ("application-failing", None),
            (_, Downtime::Ongoing(_)) => ("application-stuck", None),
            _ if self.has_errors_since(&state, impact.outages.last().and_then(|it| it.1)) => {
                ("application-failing", None)
            }
            (_, Downtime::Ended(0)) => ("application-unaffected", Some("application-downtimes")),
            (_, Downtime::Ended(_)) => ("application-recovered", Some("application-downtimes")),
            (_, Downtime::Unknown) => ("application-none", Some("application-not-measured")),
        };
        sentence.into_iter().for_each(|id| self.add_sentence(id, &args));
        // The current call may still wait for a master that failed earlier.
        let awaited = run.stories().all().filter(|it| Some(it.node) == impact.waits_for);
        let story = awaited
            .filter_map(|it| it.until(run.world().now()))
            .max_by_key(|it| it.began)
            .or(story);
        story.iter().for_each(|story| self.slot_map(&state, story));
        self.pending_call(&state);
        title
    }

    /// Whether any of the recent calls that started after `since` failed.
    fn has_errors_since(&self, state: &ClientState, since: Option<Time>) -> bool {
        let calls = self.run.application_calls().rev().take(RECENT_CALLS);
        calls.filter(|it| it.client == state.id && since < Some(it.started_at)).any(has_failed)
    }

    /// Explains a run without an incident, and returns the message ID of the headline.
    fn without_fault(&mut self, state: &ClientState) -> &'static str {
        if self.pending_call(state) || self.has_errors_since(state, None) {
            return "application-failing";
        }
        self.add_sentence("application-try", &[]);
        "application-writing"
    }

    /// Explains whether the client's cached slot map reflects the failover, and if not, why.
    fn slot_map(&mut self, state: &ClientState, story: &Story) {
        let StoryOutcome::TookOver { by, at } = story.outcome else { return };
        let Some(range) = story.slots.first().and_then(|it| state.range_of(it.0)) else { return };
        let names =
            [("old", self.run.name_of(story.node).into()), ("new", self.run.name_of(by).into())];
        if range.node == Some(by) {
            return self.add_sentence("application-map-current", &names);
        }
        if range.node != Some(story.node) {
            return;
        }
        self.add_sentence("application-map-stale", &names);
        match story.fault {
            _ if story.first_chapter(|kind| kind == ChapterKind::Returned).is_some() => {}
            Fault::Died | Fault::Stopped => self.add_sentence("application-dead", &[]),
            Fault::Paused => self.add_sentence("application-frozen", &[]),
            Fault::CutOff => self.add_sentence("application-cut-off", &names),
            Fault::Unreachable | Fault::Unresponsive | Fault::ManualFailover => {}
        }
        let now = self.run.world().now();
        match state.next_reload {
            Some(due) if now < due => {
                let span = wording::measured_time(self.lang, due.micros_since(now));
                self.add_sentence("application-reload-due", &[("span", span.into())]);
            }
            None if state.loaded_at < Some(at) => self.add_sentence("application-no-reload", &[]),
            _ => {}
        }
    }

    /// Explains what a long-pending call is waiting for. Returns false if there is no such call.
    fn pending_call(&mut self, state: &ClientState) -> bool {
        let now = self.run.world().now();
        let Some(call) = state.waiting.as_ref().filter(|it| it.since + LONG_WAIT < now) else {
            return false;
        };
        let id = match (call.reason, call.node) {
            (WaitReason::Reply, Some(_)) => "application-waits-reply",
            (WaitReason::Queued, Some(_)) => "application-waits-queued",
            (WaitReason::Dropped, _) => "application-waits-dropped",
            (WaitReason::Refresh, _) => "application-waits-refresh",
            _ => "application-waits-retry",
        };
        let node = call.node.map(|ix| self.run.name_of(ix)).unwrap_or_default();
        let span = wording::whole_seconds(self.lang, now.micros_since(call.since));
        self.add_sentence(id, &[("node", node.into()), ("span", span.into())]);
        true
    }
}
