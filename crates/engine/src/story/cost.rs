//! What a failure costs: for how long slots had no service, and what became of writes.

use super::reader::{Sign, Stories};
use super::{ChapterKind, Outage, Story, StoryOutcome};
use crate::shapes::spec::ContainerIx;
use crate::sim::service::{Service, SlotAnswer, SlotSpan};
use crate::sim::{Write, WriteOutcome};
use crate::words::{Slot, Time};
use std::sync::Arc;

impl Story {
    fn has(&self, slot: Slot) -> bool {
        self.slots.iter().any(|(first, last)| (*first..=*last).contains(&slot))
    }

    /// What clients get from now on of its slots, and of all others.
    pub(super) fn serve(&mut self, service: &Service, sign: Sign) {
        if self.first(|kind| kind == ChapterKind::ServedAgain).is_some() {
            return;
        }
        let is_mine = |span: &&SlotSpan| {
            self.slots.iter().any(|(first, last)| *first <= span.last && span.first <= *last)
        };
        let (mine, others): (Vec<&SlotSpan>, Vec<&SlotSpan>) =
            service.spans.iter().partition(is_mine);
        let is_served = |span: &&SlotSpan| span.answer == SlotAnswer::Served;
        let served = mine.iter().all(is_served);
        let refuses = |span: &&SlotSpan| is_down(span.answer) && !service.is_off(span.owner);
        // It begins when nobody is served any more, and is over when nobody refuses any more. Where no way leads
        // to the others there is nobody to refuse, and nobody is served either.
        let lasts = self.down.is_some_and(|down| down.to.is_none());
        let nobody = !others.iter().any(is_served);
        let refused = others.iter().any(refuses) && (lasts || nobody)
            || !served && nobody && !others.is_empty();
        let owner = mine.first().and_then(|span| span.owner);
        let before = [self.outage, self.down];
        follow(&mut self.outage, !served, sign.at);
        follow(&mut self.down, refused, sign.at);
        if before != [self.outage, self.down] {
            self.gaps.push((sign.at, [self.outage, self.down]));
        }
        if self.outage.is_some() && served && !refused {
            self.add(ChapterKind::ServedAgain, owner.unwrap_or(self.of), sign);
            // Who was replaced and has learnt it already is waited for no more.
            self.over = match self.outcome {
                StoryOutcome::TookOver { at, .. } => self
                    .chapters
                    .iter()
                    .any(|chapter| chapter.kind == ChapterKind::Returned && at <= chapter.at),
                _ => {
                    self.ends(StoryOutcome::CameBack { at: sign.at }, sign.at);
                    true
                }
            };
        }
    }

    /// Whether a write to another shard can have failed because of it.
    fn stopped_all(&self, sent: Time) -> bool {
        self.down.is_some_and(|down| down.to.is_none_or(|to| sent <= to))
    }

    /// Whether a write to one of its slots can have failed because of it.
    fn stopped(&self, sent: Time) -> bool {
        self.outage.is_some_and(|outage| outage.to.is_none_or(|to| sent <= to))
    }
}

/// Whether a master refuses because of the whole cluster, not for a reason of its own.
fn is_down(answer: SlotAnswer) -> bool {
    matches!(answer, SlotAnswer::Refused(error) if error.starts_with("CLUSTERDOWN"))
}

/// Opens or closes an outage. One that goes on after a moment was never over.
fn follow(outage: &mut Option<Outage>, out: bool, at: Time) {
    match outage {
        None if out => *outage = Some(Outage { from: at, to: None }),
        Some(outage) if out => outage.to = None,
        Some(outage) => _ = outage.to.get_or_insert(at),
        None => {}
    }
}

/// A write belongs to one of the last stories, or to none.
const LAST_STORIES: usize = 16;

impl Stories {
    /// An application wrote something, or found that something it wrote is gone.
    pub(super) fn wrote(&mut self, write: &Write, at: Time) {
        self.wrote = Some(at);
        if !self.watched.contains(&write.key) {
            Arc::make_mut(&mut self.watched).insert(write.key.clone());
        }
        if let WriteOutcome::Fine | WriteOutcome::Redirected { .. } = write.came {
            return;
        }
        let last = || self.list.iter().enumerate().rev().take(LAST_STORIES);
        let began = |story: &Story| story.began <= at;
        let own = last().find(|(_, story)| {
            began(story) && story.has(write.slot) && story.stopped(write.sent_at)
        });
        let any = || last().find(|(_, story)| began(story) && story.stopped_all(write.sent_at));
        // A forced failover loses writes without an outage.
        let is_during = |story: &Story| {
            story.chapters.last().is_some_and(|chapter| write.sent_at <= chapter.at)
        };
        let lost = || {
            last().find(|(_, story)| {
                write.came == WriteOutcome::Lost
                    && began(story)
                    && story.has(write.slot)
                    && is_during(story)
            })
        };
        let Some(place) = own.or_else(any).or_else(lost).map(|(place, _)| place) else { return };
        let writes = &mut Arc::make_mut(&mut self.list[place]).writes;
        writes.watched.get_or_insert(at);
        match write.came {
            WriteOutcome::Lost => writes.lost.push(at),
            WriteOutcome::Refused(_) => writes.refused.push(at),
            WriteOutcome::NoAnswer => writes.unanswered.push(at),
            WriteOutcome::Fine | WriteOutcome::Redirected { .. } => {}
        }
    }

    /// A server found that something is gone which it had acknowledged to a client. What an application
    /// writes that finds out itself is not counted twice.
    pub(super) fn lost(&mut self, by: ContainerIx, key: &[u8], at: Time) {
        if self.watched.contains(&*String::from_utf8_lossy(key)) {
            return;
        }
        let of = self.house.get(by).follows;
        let mut last = self.list.iter_mut().rev().take(LAST_STORIES);
        if let Some(story) = last.find(|story| story.of == by || Some(story.of) == of) {
            Arc::make_mut(story).writes.lost.push(at);
        }
    }
}
