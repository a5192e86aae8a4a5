//! Ranks the possible subjects of the card for the displayed moment: running changes first, then the rest, newest
//! first.

use crate::Session;
use crate::controls::keys::actions;
use crate::simulation::client_side;
use crate::simulation::narration::lost_writes::{LostWrites, is_fault};
use crate::simulation::partition::NetworkPartition;
use crate::simulation::playback::auto_speed::AutoSpeed;
use crate::simulation::requests::index::is_typed;
use crate::simulation::run::Run;
use crate::simulation::run::changes::{Baseline, Change};
use crate::simulation::run::log_importance::Importance;
use crate::simulation::run::log_index::until;
use crate::simulation::run::removed::REMOVAL_DURATION;
use crate::simulation::run::story_steps::NarrationStep;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::sim::Action;
use slotlab_engine::story::{ChapterKind, Fault, Story, StoryOutcome};
use std::cmp::Reverse;

/// The number of the latest failures and operations that are ranked.
const MAX_STORIES: usize = 8;

/// A subject that the card can describe. Stories (failures), operations and their chapters are indexes into the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Subject {
    Chapter {
        story: usize,
        chapter: usize,
    },
    /// How a failure has ended, or why it cannot.
    Outcome {
        story: usize,
    },
    Operation {
        story: usize,
        chapter: usize,
    },
    LostWrites,
    Removal(ContainerIx),
    Partition,
    /// The request that the ring draws.
    Request,
    /// The remedy that the last press has applied.
    Remedy,
    /// The entry at this index of the log, in which a replica got another master.
    ReplicaMove(usize),
    Keys,
    Traffic,
    /// What has happened to the keys and settings since the last action.
    Changes,
    /// The action at this index of the log.
    Action(usize),
    Start,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Status {
    /// The subject is in progress, and outranks the others until it ends by itself.
    Running,
    /// The subject is an ongoing state, but newer results outrank it.
    Lasting,
    Ended,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Candidate {
    pub(crate) subject: Subject,
    pub(crate) status: Status,
    /// The time of its latest event.
    pub(crate) at: Time,
}

/// The candidates, best first. The list is never empty: its last entry is [`Subject::Start`].
pub(crate) fn ranked(session: &Session, run: &Run) -> Vec<Candidate> {
    // Of two with the same time, the one that is listed first wins.
    let ended = |subject, at| Candidate { subject, status: Status::Ended, at };
    let request = session.navigation.requests.drawn(run).filter(|it| is_typed(it));
    let remedy =
        session.controls.card.applied_remedy.as_ref().filter(|it| it.0 <= run.world().now());
    let replica_move = until(run.index().replica_moves(), run.log().len())
        .last()
        .filter(|it| run.zero() < run.log()[**it].at);
    let mut all = Vec::from_iter(request.map(|it| ended(Subject::Request, it.started_at)));
    let stories = stories(run, &session.playback.auto_speed);
    // A remedy outranks the migrations that it consists of.
    let operations = stories.iter().filter(|it| matches!(it.subject, Subject::Operation { .. }));
    all.extend(
        remedy.map(|it| ended(Subject::Remedy, operations.map(|it| it.at).fold(it.0, Time::max))),
    );
    all.extend(stories);
    all.extend(replica_move.map(|it| ended(Subject::ReplicaMove(*it), run.log()[*it].at)));
    all.extend(removal(run));
    all.extend(workloads(run));
    all.extend(partition(run));
    all.extend(last_action(run));
    // A figure compares with the moment before its last press instead.
    let baseline =
        run.last_baseline().filter(|it| session.embed.figure.is_none() && run.zero() <= it.at);
    let has_changes =
        |it: &&Baseline| run.changes_since(it).iter().any(|it| !matches!(it, Change::Moved { .. }));
    all.extend(baseline.filter(has_changes).map(|it| ended(Subject::Changes, it.at)));
    if let Some(candidate) = lost_writes(run, &all) {
        all.insert(0, candidate);
    }
    let mut all: Vec<_> = all.into_iter().enumerate().collect();
    all.arrange_by(|(index, it)| (it.status != Status::Running, Reverse(it.at), *index));
    let start = Candidate { subject: Subject::Start, status: Status::Lasting, at: run.zero() };
    all.into_iter().map(|(_, it)| it).chain([start]).collect()
}

/// The candidates of a figure, whose one caption answers the last press even while an earlier failure goes on.
pub(crate) fn newest(session: &Session, run: &Run) -> Vec<Candidate> {
    let mut all: Vec<_> = ranked(session, run).into_iter().enumerate().collect();
    // Failures that have stopped the whole cluster end together, so the last promotion decides among them.
    let promoted_at = |it: &Candidate| {
        let Subject::Outcome { story } = it.subject else { return None };
        let StoryOutcome::TookOver { at, .. } = run.stories().all().nth(story)?.outcome else {
            return None;
        };
        Some(at)
    };
    all.arrange_by(|(index, it)| (Reverse((it.at, promoted_at(it).unwrap_or(it.at))), *index));
    all.into_iter().map(|(_, it)| it).collect()
}

/// The replica and the time of the promotion that a figure's caption tells.
pub(crate) fn promotion_in_caption(session: &Session) -> Option<(ContainerIx, Time)> {
    let run = session.run.as_ref().filter(|_| session.embed.figure.is_some())?;
    let story = match newest(session, run)[0].subject {
        Subject::Outcome { story } => known_story(run, story)?,
        Subject::Chapter { story, chapter } => known_story(run, story)
            .filter(|it| it.chapters[chapter].kind == ChapterKind::Promoted)?,
        _ => return None,
    };
    let StoryOutcome::TookOver { by, at } = story.outcome else { return None };
    Some((by, at))
}

/// The narration steps shown so far. At the speed Auto, steps of the same instant are shown one by one.
fn shown_steps<'a>(run: &'a Run, auto_speed: &AutoSpeed) -> &'a [NarrationStep] {
    let steps = run.narration_steps();
    let begins_failure =
        |it: &NarrationStep| it.is_first && run.operations().get(it.chapter_index.0).is_none();
    // Include a new fault at once, because the next frame never comes while playback is paused.
    let latest_fault = steps.iter().rposition(begins_failure).map_or(0, |it| it + 1);
    &steps[..auto_speed.steps_shown().max(latest_fault).min(steps.len())]
}

/// The latest chapter of each story, newest first.
fn stories(run: &Run, auto_speed: &AutoSpeed) -> Vec<Candidate> {
    let mut latest: Vec<NarrationStep> = Vec::new();
    for step in shown_steps(run, auto_speed).iter().rev() {
        if latest.len() < MAX_STORIES
            && latest.iter().all(|it| it.chapter_index.0 != step.chapter_index.0)
        {
            latest.push(*step);
        }
    }
    latest
        .into_iter()
        .filter_map(|step| operation(run, step).or_else(|| failure(run, step)))
        .collect()
}

fn operation(
    run: &Run,
    NarrationStep { at, chapter_index: (story, chapter), .. }: NarrationStep,
) -> Option<Candidate> {
    let operation = run.operations().get(story).filter(|it| !run.is_removed(it.node))?;
    let has_ended = operation.chapters.get(chapter)?.1.is_last();
    let status = if has_ended { Status::Ended } else { Status::Running };
    let is_outdated = has_ended && run.has_failure_since(at);
    (!is_outdated).then_some(Candidate {
        subject: Subject::Operation { story, chapter },
        status,
        at,
    })
}

fn failure(
    run: &Run,
    NarrationStep { at, chapter_index: (story, chapter), .. }: NarrationStep,
) -> Option<Candidate> {
    let known = known_story(run, story).filter(|it| !run.is_removed(it.node))?;
    let (shown, later) = known.chapters.get(chapter..)?.split_first()?;
    let (as_chapter, as_outcome) =
        (Subject::Chapter { story, chapter }, Subject::Outcome { story });
    let (subject, status) = match known.outcome {
        StoryOutcome::Stuck { .. } if known.fault == Fault::ManualFailover => {
            (as_outcome, Status::Ended)
        }
        StoryOutcome::Stuck { .. } => (as_outcome, Status::Lasting),
        StoryOutcome::NoSlots
            if matches!(shown.kind, ChapterKind::Unresponsive | ChapterKind::Suspected) =>
        {
            (as_chapter, Status::Lasting)
        }
        StoryOutcome::NoSlots => (as_chapter, Status::Ended),
        StoryOutcome::Open if known.fault == Fault::Unreachable => (as_chapter, Status::Lasting),
        _ if !known.is_resolved() || later.iter().any(|it| !it.kind.is_after_recovery()) => {
            (as_chapter, Status::Running)
        }
        // The other masters reject commands until they learn of the promotion.
        _ if shown.kind == ChapterKind::Promoted
            && known.cluster_outage.is_some_and(|it| it.to.is_none()) =>
        {
            (as_chapter, Status::Running)
        }
        // In a manual failover the old master steps down as part of it. After a fault, its return is a new event.
        _ if shown.kind.is_after_recovery() && known.fault != Fault::ManualFailover => {
            (as_chapter, Status::Ended)
        }
        _ => (as_outcome, Status::Ended),
    };
    Some(Candidate { subject, status, at })
}

/// What is known of a failure at the displayed moment.
pub(crate) fn known_story(run: &Run, story: usize) -> Option<Story> {
    run.stories().all().nth(story)?.until(run.world().now())
}

/// The candidate for recently lost writes. It outranks the results of the failures around it, and the repairs.
fn lost_writes(run: &Run, others: &[Candidate]) -> Option<Candidate> {
    let lost = LostWrites::recent(run)?;
    let is_related = |it: &&Candidate| match it.subject {
        _ if lost.is_earlier => false,
        Subject::Chapter { .. } | Subject::Outcome { .. } | Subject::Remedy => true,
        Subject::Action(index) => !is_fault(&run.log()[index].kind),
        _ => false,
    };
    let at = others.iter().filter(is_related).map(|it| it.at).fold(lost.last.at, Time::max);
    Some(Candidate { subject: Subject::LostWrites, status: Status::Ended, at })
}

/// The candidate for the last removal of a node. It outranks the actions that the removal consists of.
fn removal(run: &Run) -> Option<Candidate> {
    let (at, node) = run.last_removed()?;
    Some(Candidate {
        subject: Subject::Removal(node),
        status: Status::Ended,
        at: at + REMOVAL_DURATION,
    })
}

/// The last keys that were added, and the last change of the traffic.
fn workloads(run: &Run) -> Vec<Candidate> {
    let log = run.log();
    let last = |of_traffic: bool| {
        let mut entries =
            until(run.index().key_workloads(), log.len()).iter().rev().map(|it| &log[*it]);
        let entry =
            entries.find(|it| matches!(it.action(), Some(Action::SetTraffic { .. })) == of_traffic);
        entry.map(|it| it.at)
    };
    let traffic = last(true).map(|at| {
        let status = if actions::traffic(run).is_some() { Status::Lasting } else { Status::Ended };
        Candidate { subject: Subject::Traffic, status, at }
    });
    let keys = actions::progress(run).zip(last(false)).map(|(progress, at)| {
        let status = if progress.is_running() { Status::Lasting } else { Status::Ended };
        Candidate { subject: Subject::Keys, status, at }
    });
    traffic.into_iter().chain(keys).collect()
}

fn partition(run: &Run) -> Option<Candidate> {
    let at = client_side::cut_since(run, &NetworkPartition::latest(run.world().rules())?)
        .unwrap_or(run.start());
    Some(Candidate { subject: Subject::Partition, status: Status::Lasting, at })
}

/// The last change to a server or to the network.
fn last_action(run: &Run) -> Option<Candidate> {
    let log = run.log();
    let major = until(run.index().at_least(Importance::Major), log.len()).iter().rev();
    let mut since_setup = major.take_while(|it| run.zero() <= log[**it].at);
    let index = *since_setup.find(|it| log[**it].action().is_some())?;
    (0 < run.user_actions()).then_some(Candidate {
        subject: Subject::Action(index),
        status: Status::Ended,
        at: log[index].at,
    })
}
