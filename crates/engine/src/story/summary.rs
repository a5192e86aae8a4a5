//! Summarizes a failure in a few localized sentences: what happened, which replica took over or why none can, and the
//! effect on clients.

use super::{
    Chapter, ChapterKind, FailoverObstacle, Fault, Metric, Story, StoryMeasurement, StoryOutcome,
};
use crate::story::narrator::{Audience, MAX_RANGES, Narrator, StoryPiece, ranges};
use slotlab_common::i18n::Arg;
use slotlab_common::model::spec::ContainerIx;

/// An ongoing outage shorter than this, in microseconds, is reported without its duration.
const JUST_BEGUN_US: u64 = 100_000;
impl Narrator<'_> {
    /// The full summary: the fault, its detection, the failover or why there can be none, and the effect on clients.
    pub fn summary(&self, story: &Story) -> Vec<StoryPiece> {
        let mut pieces = self.summary_for(Audience::Page, story);
        if matches!(story.outcome, StoryOutcome::Stuck { .. })
            && story.fault != Fault::ManualFailover
        {
            pieces.push(StoryPiece { text: format!(" {}", self.stuck_sentence(story)), at: None });
        }
        pieces
    }

    /// The summary without the reason why an outage lasts.
    pub(crate) fn summary_for(&self, audience: Audience, story: &Story) -> Vec<StoryPiece> {
        let mut pieces = self.opening_for(audience, story);
        self.failover_steps(story, &mut pieces);
        let reason = self.reason(story);
        if !reason.is_empty() {
            pieces.push(StoryPiece { text: format!(" {reason}"), at: None });
        }
        self.append_impact(story, &mut pieces);
        self.append_ending(story, &mut pieces);
        pieces
    }

    /// The opening of the summary: what happened to which server, and when.
    pub fn opening(&self, story: &Story) -> Vec<StoryPiece> {
        self.opening_for(Audience::Page, story)
    }

    fn opening_for(&self, audience: Audience, story: &Story) -> Vec<StoryPiece> {
        let mut pieces = Vec::new();
        let id = match story.fault {
            Fault::Died => "story-died",
            Fault::Stopped => "story-stopped",
            Fault::Paused if audience == Audience::Script => "script-story-paused",
            Fault::CutOff if audience == Audience::Script => "script-story-cut-off",
            Fault::Paused => "story-paused",
            Fault::CutOff => "story-cut-off",
            Fault::Unreachable => "story-unreached",
            Fault::Unresponsive if story.was_only_slow() => "story-late",
            Fault::Unresponsive => "story-unheard",
            Fault::ManualFailover => "story-handover",
        };
        let mut args = self.common_args(story);
        args.push(("at", self.moment(story.began).into()));
        self.append_message(&mut pieces, id, &args, &[("at", Some(story.began))]);
        if story.all_addresses_changed {
            self.append_message(&mut pieces, "story-all-moved", &args, &[]);
        }
        // If the majority side cannot replace it either, the reason is given instead.
        let was_stuck = story.had_outcome(|outcome| matches!(outcome, StoryOutcome::Stuck { .. }));
        if story.fault == Fault::CutOff && !story.slots.is_empty() && !was_stuck {
            self.append_message(&mut pieces, "story-side", &args, &[]);
            if story.first_late_loss.is_some() && !story.writes.lost.is_empty() {
                self.append_message(&mut pieces, "story-side-lost", &args, &[]);
            }
        }
        if let Some(at) = story.request_timed_out {
            let args = [("at", self.moment(at).into())];
            self.append_message(&mut pieces, "story-request-timed-out", &args, &[("at", Some(at))]);
        }
        pieces
    }

    /// The summary without its links.
    pub fn plain_summary(&self, story: &Story) -> String {
        self.summary(story).into_iter().map(|piece| piece.text).collect()
    }

    /// Appends which nodes detected the failure, agreed on it and won the election, and how long each step took.
    fn failover_steps(&self, story: &Story, pieces: &mut Vec<StoryPiece>) {
        let measurements = story.measurements(self.now);
        let found = |metric| measurements.iter().find(|measurement| measurement.metric == metric);
        let names = [
            (Metric::DetectionTime, "noticed"),
            (Metric::AgreementTime, "agreed"),
            (Metric::ElectionTime, "elected"),
        ];
        let known = names.map(|(metric, name)| (name, found(metric)));
        // If the story begins with the first `PFAIL`, that node has already been named.
        let at_once = known[0].1.is_some_and(|measurement| measurement.value == 0);
        let id = match known.map(|(_, measurement)| measurement.is_some()) {
            [_, true, true] if at_once && !story.voters().is_empty() => "story-elected-at-once",
            [_, true, false] if at_once => "story-agreed-at-once",
            [_, false, false] if at_once => return,
            [true, true, true] if !story.voters().is_empty() => "story-elected",
            [_, _, true] if !story.voters().is_empty() => "story-elected-alone",
            [_, _, true] => "story-taken-over",
            [true, true, false] => "story-agreed",
            [true, false, false] => "story-noticed",
            [false, _, false] => return,
        };
        let mut args = self.common_args(story);
        let mut links = Vec::new();
        for (name, measurement) in known {
            let Some(StoryMeasurement { value, at, .. }) = measurement else { continue };
            args.push((name, self.duration(*value).into()));
            links.push((name, *at));
        }
        self.append_message(pieces, id, &args, &links);
    }

    /// Appends the outage, and the counts of affected writes.
    fn append_impact(&self, story: &Story, pieces: &mut Vec<StoryPiece>) {
        let measurements = story.measurements(self.now);
        let found = |metric| measurements.iter().find(|measurement| measurement.metric == metric);
        if let (Some(measurement), Some(outage)) = (found(Metric::SlotDowntime), story.outage) {
            let has_just_begun = measurement.value < JUST_BEGUN_US;
            let id = match (outage.to.is_some(), story.slots.len() <= MAX_RANGES) {
                (true, _) if story.is_coordinated() => "story-waited",
                (false, _) if story.is_coordinated() => "story-waits",
                (true, true) => "story-outage",
                (true, false) => "story-outage-many",
                (false, true) if has_just_begun => "story-outage-begins",
                (false, false) if has_just_begun => "story-outage-begins-many",
                (false, true) => "story-outage-lasts",
                (false, false) => "story-outage-lasts-many",
            };
            let args = [
                ("slots", self.slots(&story.slots).into()),
                ("count", Arg::from(story.slot_count())),
                ("list", ranges(&story.slots).into()),
                ("span", self.duration(measurement.value).into()),
            ];
            self.append_message(pieces, id, &args, &[("span", measurement.at)]);
            self.append_cluster_outage(
                story,
                outage.to.is_some(),
                found(Metric::ClusterDowntime),
                pieces,
            );
        }
        self.append_writes(story, &measurements, pieces);
    }

    /// Appends how many writes failed or were lost.
    fn append_writes(
        &self,
        story: &Story,
        measurements: &[StoryMeasurement],
        pieces: &mut Vec<StoryPiece>,
    ) {
        let [refused, unanswered, lost] = [Metric::Refused, Metric::Unanswered, Metric::Lost]
            .map(|metric| measurements.iter().find(|it| it.metric == metric).map(|it| it.value));
        let id = match (refused, lost) {
            (None, None) => return,
            // The master that failed with this replica has the counts.
            _ if story.slots.is_empty() && !story.other_slots.is_empty() => return,
            (None, Some(_)) => "story-lost",
            (Some(_), None) => "story-writes-so-far",
            (Some(_), Some(_)) => "story-writes",
        };
        let args = [("refused", refused), ("unanswered", unanswered), ("lost", lost)];
        self.append_message(
            pieces,
            id,
            &args.map(|(name, count)| (name, count.unwrap_or(0).into())),
            &[],
        );
        if !story.other_slots.is_empty() {
            self.append_message(pieces, "story-writes-together", &self.common_args(story), &[]);
        }
        if story.is_partial {
            self.append_message(pieces, "story-writes-partial", &[], &[]);
        }
    }

    /// Appends a sentence if the whole cluster refused commands, not only the failed master's slots.
    fn append_cluster_outage(
        &self,
        story: &Story,
        is_served: bool,
        measurement: Option<&StoryMeasurement>,
        pieces: &mut Vec<StoryPiece>,
    ) {
        let (Some(down), Some(measurement)) = (story.cluster_outage, measurement) else { return };
        let id = match (down.to.is_some(), is_served) {
            (true, _) => "story-all-were-refused",
            (false, true) => "story-others-refused",
            (false, false) => "story-all-refused",
        };
        let args = [("span", Arg::from(self.duration(measurement.value)))];
        self.append_message(pieces, id, &args, &[("span", measurement.at)]);
    }

    /// A sentence saying that the failed server is back, and in which role. Empty until it is.
    pub fn return_sentence(&self, story: &Story) -> Vec<StoryPiece> {
        let mut pieces = Vec::new();
        let replaced_at = match story.outcome {
            StoryOutcome::TookOver { at, .. } => Some(at),
            _ => None,
        };
        let is_back = |chapter: &&Chapter| {
            chapter.kind == ChapterKind::Returned && replaced_at.is_none_or(|at| at <= chapter.at)
        };
        let Some(back) = story.chapters.iter().rfind(is_back).map(|chapter| chapter.at) else {
            return pieces;
        };
        let was_suspected = story.first_chapter(|kind| kind == ChapterKind::Suspected).is_some();
        let id = match (&story.outcome, story.fault) {
            (StoryOutcome::TookOver { .. }, _) => "story-returned-replica",
            (StoryOutcome::NoSlots, _) => "story-returned-spare",
            (_, Fault::Unreachable) => "story-reached-again",
            _ if was_suspected => "story-returned",
            _ => "story-returned-unnoticed",
        };
        let mut args = self.common_args(story);
        args.push(("back", self.moment(back).into()));
        args.push(("span", self.duration(back.micros_since(story.began)).into()));
        self.append_message(&mut pieces, id, &args, &[("back", Some(back)), ("span", Some(back))]);
        pieces
    }

    /// Appends how the story ended.
    fn append_ending(&self, story: &Story, pieces: &mut Vec<StoryPiece>) {
        let returned = self.return_sentence(story);
        let is_back = !returned.is_empty();
        if is_back {
            pieces.push(StoryPiece { text: " ".into(), at: None });
            pieces.extend(returned);
        }
        match &story.outcome {
            StoryOutcome::Open | StoryOutcome::TookOver { .. } | StoryOutcome::Recovered { .. } => {
            }
            StoryOutcome::NoSlots if is_back => {}
            StoryOutcome::NoSlots => {
                self.append_message(pieces, "story-spare", &self.common_args(story), &[])
            }
            StoryOutcome::Stuck { .. } if story.fault != Fault::ManualFailover => {}
            StoryOutcome::Stuck { .. } => {
                pieces.push(StoryPiece {
                    text: format!(" {}", self.stuck_sentence(story)),
                    at: None,
                });
            }
        }
    }

    /// A sentence on why no replica can take over. Empty if one has, or still may.
    pub fn stuck_sentence(&self, story: &Story) -> String {
        let StoryOutcome::Stuck { obstacle, .. } = &story.outcome else { return String::new() };
        let id = match obstacle {
            FailoverObstacle::NotDetected => "story-not-missed",
            FailoverObstacle::TimedOut => "story-given-up",
            _ => "story-stuck",
        };
        self.text(
            id,
            &[("of", (self.name)(story.node).into()), ("why", self.obstacle(obstacle).into())],
        )
    }

    /// Formats an obstacle to failover, such as `7004 has no copy yet`.
    fn obstacle(&self, why: &FailoverObstacle) -> String {
        let replica = |ix: &ContainerIx| vec![("replica", Arg::from((self.name)(*ix)))];
        let (id, args) = match why {
            FailoverObstacle::NoReplica => ("stuck-no-replica", Vec::new()),
            FailoverObstacle::ReplicasUnavailable(all) => {
                let names: Vec<String> = all.iter().map(|ix| (self.name)(*ix)).collect();
                let args = vec![("count", all.len().into()), ("list", names.join(", ").into())];
                ("stuck-replicas-gone", args)
            }
            FailoverObstacle::NeverSynced(ix) => ("stuck-no-copy-yet", replica(ix)),
            FailoverObstacle::DataTooOld(ix) => ("stuck-data-too-old", replica(ix)),
            FailoverObstacle::FailoverDisabled(ix) => ("stuck-forbidden", replica(ix)),
            FailoverObstacle::NoMajority { needed, total, available } => {
                let measurement = |measurement: u32| Arg::from(u64::from(measurement));
                let args = vec![
                    ("needed", measurement(*needed)),
                    ("of", measurement(*total)),
                    ("left", measurement(*available)),
                ];
                ("stuck-few-masters", args)
            }
            FailoverObstacle::NotDetected => ("stuck-not-missed", Vec::new()),
            FailoverObstacle::TimedOut => ("stuck-timed-out", Vec::new()),
        };
        self.text(id, &args)
    }
}
