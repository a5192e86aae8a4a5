//! Starts and advances failure stories on faults, `PFAIL`, `FAIL`, manual failovers and the return of a server.

use super::reader::{EntryRef, Stories};
use super::server_states::Suspicion;
use super::{Chapter, ChapterKind, FailoverObstacle, Fault, Outage, Story, StoryOutcome, Writes};
use crate::sim::SlotAvailability;
use crate::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_common::model::Config;
use slotlab_common::model::server_event::ManualMode;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Millis, Slot, Time};
use std::sync::Arc;

/// An application that wrote within this many microseconds before a failure is assumed to keep writing during it.
const RECENT_WRITE_US: u64 = 5_000_000;

impl Stories {
    /// The open story of a server.
    pub(super) fn open_story(&mut self, ix: ContainerIx) -> Option<&mut Story> {
        let open = self.list.iter_mut().rev().find(|story| story.node == ix && !story.is_complete);
        open.map(Arc::make_mut)
    }

    /// The open story of a replica's master.
    pub(super) fn open_story_of_master(&mut self, ix: ContainerIx) -> Option<&mut Story> {
        let master = self.servers.get(ix).master?;
        self.open_story(master)
    }

    /// Starts a story for a server's fault, if it is a master with slots or a replica, and no story of it is in
    /// progress.
    pub(super) fn begin(&mut self, node: ContainerIx, fault: Fault, cause: EntryRef) {
        let sample =
            self.last_sample.as_ref().map(|sample| &sample.1).or(self.first_sample.as_deref());
        let slots = sample.map(|sample| slots_of(sample, node)).unwrap_or_default();
        let masters = sample.map_or(0, |sample| sample.owners().len() as u32);
        let has_role = !slots.is_empty() || self.servers.get(node).master.is_some();
        if !has_role
            || self
                .open_story(node)
                .is_some_and(|story| story.includes_new_fault() && !story.has_recovered())
        {
            return;
        }
        if let Some(story) = self.open_story(node) {
            story.close_outages(cause.at);
            story.is_complete = true;
        }
        let (also_failed, other_slots) = self.link_simultaneous(node, &slots, fault, cause.at);
        let kind = if fault == Fault::ManualFailover {
            ChapterKind::ManualFailover
        } else {
            ChapterKind::Unresponsive
        };
        let is_writing =
            self.last_write.is_some_and(|at| cause.at.micros_since(at) < RECENT_WRITE_US);
        self.list.push(Arc::new(Story {
            node,
            also_failed,
            other_slots,
            fault,
            began: cause.at,
            known_since: cause.at,
            outcome: if slots.is_empty() { StoryOutcome::NoSlots } else { StoryOutcome::Open },
            outcome_history: slots
                .is_empty()
                .then_some((cause.at, StoryOutcome::NoSlots))
                .into_iter()
                .collect(),
            slots,
            masters,
            chapters: vec![Chapter { kind, at: cause.at, entry: cause.entry, node }],
            agreeing_masters: Vec::new(),
            elections: Vec::new(),
            outage: None,
            cluster_outage: None,
            requires_full_coverage: false,
            is_forced: false,
            node_timeout: Millis(0),
            writes: Writes { observed_since: is_writing.then_some(cause.at), ..Writes::default() },
            is_complete: false,
            outage_history: Vec::new(),
            recovered: Vec::new(),
            first_late_loss: None,
            is_partial: false,
            all_addresses_changed: self.servers.get(node).has_stale_addresses,
            request_timed_out: None,
            has_slotless_reporter: false,
        }));
    }

    /// Links a new story with those of servers that had the same fault at the same time, as on one machine. Returns
    /// those servers and their slots.
    fn link_simultaneous(
        &mut self,
        node: ContainerIx,
        slots: &[(Slot, Slot)],
        fault: Fault,
        at: Time,
    ) -> (Vec<ContainerIx>, Vec<(Slot, Slot)>) {
        let (mut others, mut other_slots) = (Vec::new(), Vec::new());
        if let Fault::ManualFailover | Fault::Unresponsive = fault {
            return (others, other_slots);
        }
        let is_simultaneous = |story: &&mut Arc<Story>| (story.began, story.fault) == (at, fault);
        for story in self.list.iter_mut().filter(is_simultaneous) {
            let story = Arc::make_mut(story);
            story.also_failed.push(node);
            story.other_slots.extend(slots);
            others.push(story.node);
            other_slots.extend(&story.slots);
        }
        others.arrange(Ord::cmp);
        (others, other_slots)
    }

    /// Records that a failed server is responsive again.
    pub(super) fn note_return(&mut self, ix: ContainerIx, cause: EntryRef) {
        let Some(story) = self.open_story(ix) else { return };
        // A replaced master counts as back only once it has become a replica.
        if !matches!(story.outcome, StoryOutcome::TookOver { .. }) && !story.has_returned() {
            story.add(ChapterKind::Returned, ix, cause);
            story.is_complete = story.slots.is_empty();
        }
    }

    /// Records that a replaced master has become a replica.
    pub(super) fn note_demotion(&mut self, ix: ContainerIx, cause: EntryRef) {
        let Some(story) = self.open_story(ix) else { return };
        if let StoryOutcome::TookOver { .. } = story.outcome {
            story.add(ChapterKind::Returned, ix, cause);
            story.is_complete = story.is_served() && !story.is_cluster_down();
        }
    }

    /// Records a replica's migration to a master that has no replica, because its replica failed or it was just
    /// promoted itself.
    pub(super) fn note_migration(&mut self, ix: ContainerIx, to: ContainerIx, cause: EntryRef) {
        let orphaned = |story: &&mut Arc<Story>| match story.outcome {
            StoryOutcome::NoSlots => self.servers.get(story.node).master == Some(to),
            StoryOutcome::TookOver { by, .. } => by == to,
            _ => false,
        };
        if let Some(story) = self.list.iter_mut().filter(|story| !story.is_complete).rfind(orphaned)
        {
            Arc::make_mut(story).add(ChapterKind::Migrated(to), ix, cause);
        }
    }

    pub(super) fn note_pfail(&mut self, subject: ContainerIx, suspicion: Suspicion) {
        self.servers.suspects(subject, suspicion);
        let Suspicion { by, at, entry, timeout } = suspicion;
        if let Some(story) = self.open_story(subject)
            && story.fault != Fault::ManualFailover
            && story.first_chapter(|kind| kind == ChapterKind::Suspected).is_none()
        {
            story.node_timeout = timeout;
            story.add(ChapterKind::Suspected, by, EntryRef { at, entry });
        }
    }

    /// Records that `by`, which has this `config`, marked `subject` as `FAIL` based on `reports` masters.
    pub(super) fn note_fail(
        &mut self,
        subject: ContainerIx,
        by: ContainerIx,
        reports: u32,
        config: Option<&Config>,
        cause: EntryRef,
    ) {
        if self.open_story(subject).is_none() {
            // The log shows no fault for it, so it was slow or packets were lost.
            let first = self.servers.first_suspicion(subject);
            let since = first.map_or(cause, |first| EntryRef { at: first.at, entry: first.entry });
            self.begin(subject, Fault::Unresponsive, since);
            if let (Some(first), Some(story)) = (first, self.open_story(subject)) {
                story.node_timeout = first.timeout;
                story.add(ChapterKind::Suspected, first.by, since);
                story.known_since = cause.at;
            }
        }
        self.servers.get_mut(subject).failed_by.get_or_insert(by);
        let full_coverage = config.is_some_and(|it| it.require_full_coverage);
        let needs_slots = config.is_some_and(|it| it.profile().rules().only_voters_report);
        let owners = self.last_sample.as_ref().map(|sample| sample.1.owners()).unwrap_or_default();
        let is_master = |ix| self.servers.get(ix).master.is_none();
        let may_report = |ix| is_master(ix) && (!needs_slots || owners.contains(&ix));
        let agreed = self.servers.agreeing_masters(subject, by, reports, &may_report);
        let has_slotless =
            !needs_slots && agreed.iter().any(|ix| is_master(*ix) && !owners.contains(ix));
        if let Some(story) = self.open_story(subject)
            && story.first_chapter(|kind| kind == ChapterKind::MarkedFail).is_none()
        {
            (story.agreeing_masters, story.requires_full_coverage, story.has_slotless_reporter) =
                (agreed, full_coverage, has_slotless);
            story.add(ChapterKind::MarkedFail, by, cause);
        }
    }

    pub(super) fn note_manual_failover(
        &mut self,
        ix: ContainerIx,
        mode: ManualMode,
        cause: EntryRef,
    ) {
        let forced = mode != ManualMode::Default;
        let Some(master) = self.servers.get(ix).master else { return };
        if let Some(story) = self.open_story(master).filter(|story| story.includes_new_fault()) {
            (story.is_forced, story.request_timed_out) = (forced, None);
            return story.add(ChapterKind::ManualFailover, ix, cause);
        }
        // The master was already down before this run, so this is not an orderly handover.
        if !self.servers.get(master).up {
            return;
        }
        self.begin(master, Fault::ManualFailover, cause);
        if let Some(story) = self.open_story(master) {
            (story.chapters[0].node, story.is_forced) = (ix, forced);
        }
    }

    pub(super) fn note_manual_timeout(&mut self, ix: ContainerIx, cause: EntryRef) {
        let master = self.servers.get(ix).master.unwrap_or(ix);
        let Some(story) = self.open_story(master) else { return };
        if story.fault == Fault::ManualFailover {
            story.set_outcome(
                StoryOutcome::Stuck { obstacle: FailoverObstacle::TimedOut, since: cause.at },
                cause.at,
            );
            story.is_complete = true;
        } else if ix != master && story.is_requested_at(cause.at) && story.settled_at().is_none() {
            story.request_timed_out = Some(cause.at);
        }
    }

    /// Starts or advances the stories of servers that have become partitioned, or no longer are.
    pub(super) fn note_cut_off(
        &mut self,
        availability: &SlotAvailability,
        before: Option<&(Time, SlotAvailability)>,
        cause: EntryRef,
    ) {
        let rule_change = self.last_rule_change.filter(|(at, _)| *at == cause.at);
        let cause =
            EntryRef { entry: rule_change.map_or(cause.entry, |(_, entry)| entry), ..cause };
        self.servers.cut_off = availability.cut_off.clone();
        let was_cut_off = before.map_or(&[][..], |(_, availability)| &availability.cut_off);
        for &ix in availability.cut_off.iter().filter(|ix| !was_cut_off.contains(ix)) {
            self.begin(ix, Fault::CutOff, cause);
        }
        for &ix in was_cut_off.iter().filter(|ix| !availability.cut_off.contains(ix)) {
            if self.servers.is_active(ix) {
                self.note_return(ix, cause);
            }
        }
    }

    /// Whether `ix` was promoted in a story whose slots are not served yet.
    fn has_taken_over(&self, ix: ContainerIx) -> bool {
        let awaits_service = |story: &Story| {
            matches!(story.outcome, StoryOutcome::TookOver { by, .. } if by == ix)
                && !story.is_served()
        };
        self.list.iter().any(|story| awaits_service(story))
    }

    /// Removes a `Returned` chapter just added for a master that restarted without its files. It has a new node ID, so
    /// its slots still have no owner.
    fn note_lost_identity(&mut self, availability: &SlotAvailability, now: Time) {
        for story in &mut self.list {
            let last = story.chapters.last().map(|chapter| (chapter.kind, chapter.at));
            if last == Some((ChapterKind::Returned, now))
                && story
                    .slots
                    .first()
                    .is_some_and(|(slot, _)| availability.of(*slot).owner.is_none())
            {
                Arc::make_mut(story).chapters.pop();
            }
        }
    }

    /// Starts stories for masters that stop answering clients without a log entry that explains it, and records their
    /// return.
    pub(super) fn note_unresponsive(
        &mut self,
        availability: &SlotAvailability,
        before: Option<&(Time, SlotAvailability)>,
        cause: EntryRef,
    ) {
        self.note_lost_identity(availability, cause.at);
        let Some((_, before)) = before else { return };
        let [before, statuses] = [before, availability].map(SlotAvailability::statuses);
        for owner in availability.owners() {
            let [before, now] =
                [&before, &statuses].map(|all| all.get(usize::from(owner.0)).copied().flatten());
            if before == now {
                continue;
            }
            match now {
                // An unreachable replica that takes over starts no new story, since its slots were already unavailable.
                // Nor does an unreachable node that gets its first slots, since no client has ever reached it.
                Some(SlotStatus::Silent(
                    NoReplyReason::Partitioned | NoReplyReason::Unroutable,
                )) if !self.has_taken_over(owner) && before.is_some() => {
                    self.begin(owner, Fault::Unreachable, cause);
                }
                Some(SlotStatus::Silent(NoReplyReason::Busy)) => {
                    self.begin(owner, Fault::Unresponsive, cause)
                }
                Some(SlotStatus::Served | SlotStatus::Refused(_)) => {
                    let unlogged_faults = [Fault::Unreachable, Fault::Unresponsive];
                    if self
                        .open_story(owner)
                        .is_some_and(|story| unlogged_faults.contains(&story.fault))
                    {
                        self.note_return(owner, cause);
                    }
                }
                Some(SlotStatus::Silent(_) | SlotStatus::Unowned) | None => {}
            }
        }
    }
}

fn slots_of(availability: &SlotAvailability, owner: ContainerIx) -> Vec<(Slot, Slot)> {
    let spans = availability.spans.iter().filter(|span| span.owner == Some(owner));
    spans.map(|span| (span.first, span.last)).collect()
}

impl Story {
    pub(super) fn add(&mut self, kind: ChapterKind, node: ContainerIx, cause: EntryRef) {
        self.chapters.push(Chapter { kind, at: cause.at, entry: cause.entry, node });
    }
    /// Whether a new fault of the same server still belongs to this story.
    fn includes_new_fault(&self) -> bool {
        let is_past = self.has_returned() && self.is_served();
        !self.is_complete && !is_past
    }
    /// Whether the server has returned without being replaced, so that a new fault starts another story.
    fn has_recovered(&self) -> bool {
        self.has_returned() && !matches!(self.outcome, StoryOutcome::TookOver { .. })
    }
    /// Closes the story's outages because a new story takes over, even if service was not restored in between.
    fn close_outages(&mut self, at: Time) {
        let close = |outage: &mut Outage| _ = outage.to.get_or_insert(at);
        let before = [self.outage, self.cluster_outage];
        self.outage.iter_mut().chain(&mut self.cluster_outage).for_each(close);
        if before != [self.outage, self.cluster_outage] {
            self.outage_history.push((at, [self.outage, self.cluster_outage]));
        }
    }
    /// Whether the server has returned since the failure.
    fn has_returned(&self) -> bool {
        self.first_chapter(|kind| kind == ChapterKind::Returned).is_some()
    }
    /// Whether the whole cluster is refusing commands because of this failure, as far as is known.
    fn is_cluster_down(&self) -> bool {
        self.cluster_outage.is_some_and(|down| down.to.is_none())
    }
    /// Whether its slots are served, as far as is known.
    fn is_served(&self) -> bool {
        self.outage.is_none_or(|outage| outage.to.is_some())
    }
}
