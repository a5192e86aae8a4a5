//! Formats the chapters of a failure's story, and the masters' votes, as localized text.

use super::reason::Tense;
use super::{
    Ballot, Chapter, ChapterKind, FailoverObstacle, Fault, Story, StoryElection, StoryOutcome,
};
use crate::story::narrator::{Audience, Narrator};
use slotlab_common::i18n::{self, text, word};
use slotlab_common::model::server_event::Denial;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;

/// The localized texts of a chapter.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ChapterText {
    /// The title, such as `7004 asks for votes`.
    pub title: String,
    /// An explanation in a line or two.
    pub description: String,
    /// A one-sentence version of the whole chapter.
    pub summary: String,
}

impl Narrator<'_> {
    /// Formats a chapter for the web page.
    pub fn chapter(&self, story: &Story, chapter: &Chapter) -> ChapterText {
        self.chapter_for(Audience::Page, story, chapter)
    }

    pub(crate) fn chapter_for(
        &self,
        audience: Audience,
        story: &Story,
        chapter: &Chapter,
    ) -> ChapterText {
        let id = chapter_id(story, chapter);
        let mut args = self.common_args(story);
        let who = (self.name)(chapter.node);
        args.retain(|(name, _)| *name != "who");
        args.push(("who", who.as_str().into()));
        if chapter.kind == ChapterKind::Unresponsive && !story.other_slots.is_empty() {
            let mut ranges = [&story.slots[..], &story.other_slots].concat();
            ranges.arrange(Ord::cmp);
            ranges.dedup_by(|next, last| {
                let is_adjacent = last.1.number() + 1 == next.0.number();
                last.1 = if is_adjacent { next.1 } else { last.1 };
                is_adjacent
            });
            args.retain(|(name, _)| *name != "slots");
            args.push(("slots", self.slots(&ranges).into()));
        }
        let election = story.elections.iter().rev().find(|e| e.at <= chapter.at);
        if let Some(election) = election {
            args.push(("candidate", (self.name)(election.candidate).into()));
        }
        if let ChapterKind::VoteDenied(why) = chapter.kind {
            args.push(("why", self.denial(&who, why).into()));
        }
        if let ChapterKind::Migrated(to) = chapter.kind {
            args.push(("orphan", (self.name)(to).into()));
        }
        if let Some(outage) = story.outage {
            let span = outage.to.unwrap_or(self.now).micros_since(outage.from);
            args.push(("span", self.duration(span).into()));
        }
        let mut description = self.text(&format!("{id}.says"), &args);
        if let (ChapterKind::VoteRequest, Some(election)) = (chapter.kind, election) {
            description =
                format!("{description} {}", self.election_order(story, election, Tense::Present))
                    .trim_end()
                    .to_owned();
        }
        if chapter.kind == ChapterKind::MarkedFail && story.has_slotless_reporter {
            description = format!("{description} {}", self.text("chapter-empty-reporter", &[]));
        }
        for extra_id in consequence_ids(story, chapter) {
            description = format!("{description} {}", self.text(extra_id, &args));
        }
        let summary = match (audience, id) {
            (Audience::Script, "chapter-paused") => self.text("script-chapter-paused", &args),
            (Audience::Script, "chapter-cut-off") => self.text("script-chapter-cut-off", &args),
            _ => self.text(&format!("{id}.line"), &args),
        };
        ChapterText { title: self.text(id, &args), description, summary }
    }

    /// Each master's name and the state of its vote, such as `7002` and `says yes, on its way`.
    pub fn ballots(&self, election: &StoryElection) -> Vec<(String, String)> {
        let row_of = |ix: &ContainerIx| {
            let name = (self.name)(*ix);
            let ballot = election.ballots.iter().rev().find(|ballot| ballot.voter == *ix);
            let state = match ballot {
                _ if election.unavailable.contains(ix) => word(self.lang, "ballot-down"),
                None => word(self.lang, "ballot-asked"),
                Some(Ballot { denial: Some(why), .. }) => {
                    let why = self.denial(&name, *why);
                    text(self.lang, "ballot-refuses", &[("why", why.into())])
                }
                Some(Ballot { counted_at: Some(at), .. }) if *at <= self.now => {
                    word(self.lang, "ballot-counted")
                }
                Some(_) => word(self.lang, "ballot-says-yes"),
            };
            (name, state)
        };
        election.masters.iter().map(row_of).collect()
    }

    pub(super) fn denial(&self, who: &str, why: Denial) -> String {
        i18n::denial_reason(self.lang, who, &why)
    }
}

/// The message IDs of extra sentences on what the chapter means for replicas and clients. They promise no failover that
/// is known to be impossible.
fn consequence_ids(story: &Story, chapter: &Chapter) -> Vec<&'static str> {
    let is_cluster_down = story.cluster_outage.is_some_and(|down| down.to.is_none());
    let took_over = matches!(story.outcome, StoryOutcome::TookOver { at, .. } if at <= chapter.at);
    let is_unserved = story.outage.is_some_and(|gap| gap.to.is_none_or(|to| chapter.at < to));
    match chapter.kind {
        ChapterKind::MarkedFail => after_fail_ids(story),
        ChapterKind::Unresponsive
            if story.fault == Fault::CutOff && !story.slots.is_empty() && !is_cluster_down =>
        {
            vec!["chapter-still-writes"]
        }
        ChapterKind::Unresponsive | ChapterKind::Suspected if is_cluster_down => {
            vec!["story-all-refused"]
        }
        ChapterKind::Returned if took_over && !story.agreeing_masters.is_empty() => {
            vec!["chapter-still-fail"]
        }
        // In Redis: `clusterUpdateState`, CLUSTER_MAX_REJOIN_DELAY.
        ChapterKind::Returned if !took_over && story.fault == Fault::CutOff && is_unserved => {
            vec!["chapter-waits"]
        }
        _ => Vec::new(),
    }
}

/// The message IDs that follow a `FAIL`. Each master stops serving only once it has set the flag, so the whole cluster
/// is down slightly later than the first master.
fn after_fail_ids(story: &Story) -> Vec<&'static str> {
    let is_open = match story.outcome {
        StoryOutcome::Open => true,
        StoryOutcome::Stuck { .. } => false,
        StoryOutcome::TookOver { .. } | StoryOutcome::Recovered { .. } | StoryOutcome::NoSlots => {
            return Vec::new();
        }
    };
    let refusal = match story.cluster_outage.map(|down| down.to) {
        None => Some("chapter-refusal-spreads"),
        Some(None) if is_open => Some("chapter-all-refused-until"),
        Some(None) => Some("chapter-all-refused"),
        Some(Some(_)) => None,
    };
    is_open
        .then_some("chapter-may-ask")
        .into_iter()
        .chain(refusal.filter(|_| story.requires_full_coverage))
        .collect()
}

/// Whether the last known obstacle to a failover was that no replica could stand for election.
fn lacks_candidate(story: &Story) -> bool {
    let last = story.outcome_history.iter().rev().map(|(_, outcome)| outcome).nth(1);
    matches!(last, Some(StoryOutcome::Stuck { obstacle, .. })
        if !matches!(obstacle, FailoverObstacle::NoMajority { .. } | FailoverObstacle::NotDetected))
}

fn chapter_id(story: &Story, chapter: &Chapter) -> &'static str {
    let has_no_slots = story.slots.is_empty();
    let is_requested = story.is_requested_at(chapter.at);
    match (chapter.kind, story.fault) {
        (ChapterKind::Unresponsive, Fault::CutOff) => "chapter-cut-off",
        (ChapterKind::Unresponsive, _) if has_no_slots => "chapter-spare",
        (ChapterKind::Unresponsive, Fault::Died | Fault::ManualFailover) => "chapter-died",
        (ChapterKind::Unresponsive, Fault::Stopped) => "chapter-stopped",
        (ChapterKind::Unresponsive, Fault::Paused) => "chapter-paused",
        (ChapterKind::Unresponsive, Fault::Unreachable) => "chapter-unreached",
        (ChapterKind::Unresponsive, Fault::Unresponsive) if story.was_only_slow() => "chapter-late",
        (ChapterKind::Unresponsive, Fault::Unresponsive) => "chapter-unheard",
        (ChapterKind::ManualFailover, _) if story.is_forced => "chapter-forced",
        (ChapterKind::ManualFailover, Fault::ManualFailover | Fault::Unreachable) => {
            "chapter-handover"
        }
        (ChapterKind::ManualFailover, _) => "chapter-handover-waits",
        (ChapterKind::Suspected, _) => "chapter-suspected",
        (ChapterKind::MarkedFail, _) if has_no_slots => "chapter-agreed-spare",
        (ChapterKind::MarkedFail, _) => "chapter-agreed",
        (ChapterKind::VoteRequest, _) if story.is_forced_at(chapter.at) => "chapter-asks-forced",
        (ChapterKind::VoteRequest, Fault::ManualFailover) => "chapter-asks-handover",
        (ChapterKind::VoteRequest, _) if is_requested && story.agreeing_masters.is_empty() => {
            "chapter-asks-handover"
        }
        (ChapterKind::VoteRequest, _) => "chapter-asks",
        (ChapterKind::Vote, _) => "chapter-vote",
        (ChapterKind::VoteDenied(_), _) => "chapter-refusal",
        (ChapterKind::Promoted, _) if story.voters().is_empty() => "chapter-promoted-alone",
        (ChapterKind::Promoted, _) => "chapter-promoted",
        (ChapterKind::ServedAgain, _) if story.is_coordinated() => "chapter-waited",
        (ChapterKind::ServedAgain, _) => "chapter-served",
        (ChapterKind::Migrated(_), _) => "chapter-migrated",
        (ChapterKind::Returned, _) if has_no_slots => "chapter-back-spare",
        (ChapterKind::Returned, fault) => match (&story.outcome, fault) {
            (StoryOutcome::TookOver { at, .. }, Fault::ManualFailover) if *at <= chapter.at => {
                "chapter-steps-down"
            }
            (StoryOutcome::TookOver { at, .. }, _) if *at <= chapter.at => "chapter-back-replica",
            // In Redis: FAIL is taken back from a master with slots only after twice the node timeout.
            (StoryOutcome::Open, _)
                if !story.agreeing_masters.is_empty() && !lacks_candidate(story) =>
            {
                "chapter-back-late"
            }
            (_, Fault::Died | Fault::Stopped) => "chapter-back",
            (_, Fault::CutOff) => "chapter-back-heard",
            _ => "chapter-back-awake",
        },
    }
}
