//! Plays steps, and checks the page after each.

use super::findings::Findings;
use super::keys::KeyChecks;
use super::probe::Cluster;
use super::step::Step;
use super::writes::{self, EverLost, Write};
use super::{card, client, counts, status};
use crate::tab::Tab;
use crate::view;
use slotlab::protocol::page::Topic;
use slotlab::protocol::view::story_card::StoryCard;
use slotlab::session::Msg;
use slotlab::session::card::NarrationItem;

/// More than any failover has.
const MAX_CHAPTERS: usize = 14;

pub(super) struct Journey {
    pub(super) tab: Tab,
    pub(super) findings: Findings,
    /// The writes up to the moment on the page.
    pub(super) writes: Vec<Write>,
    pub(super) ever_lost: EverLost,
    pub(super) has_shown_summary: bool,
    pub(super) has_hidden_node: bool,
    pub(super) keys: KeyChecks,
    /// The checks of writes and statuses assume that no key is deleted and no slot moves.
    checks_only_keys: bool,
}

impl Journey {
    /// Starts as a first visit does, with the tutorial's cluster.
    pub(super) fn play(steps: &[Step]) -> Journey {
        let mut journey = Journey {
            tab: Tab::new(),
            findings: Findings::default(),
            writes: Vec::new(),
            ever_lost: EverLost::new(),
            has_shown_summary: false,
            has_hidden_node: false,
            keys: KeyChecks::default(),
            checks_only_keys: false,
        };
        steps.iter().for_each(|step| journey.take(*step));
        journey
    }

    /// Also opens the last moment from its link.
    pub(super) fn play_and_share(steps: &[Step]) -> Journey {
        let mut journey = Journey::play(steps);
        card::check_link(&mut journey.tab, &mut journey.findings);
        journey
    }

    fn take(&mut self, step: Step) {
        self.findings.step += 1;
        self.keys.begin_step(step);
        self.checks_only_keys |= matches!(step, Step::Use(_));
        for _ in 0..MAX_CHAPTERS {
            let before = self.tab.world().clone();
            step.take(&mut self.tab, self.findings.step);
            self.tab.send(view::finish_hops());
            if matches!(step, Step::Set(_)) {
                client::check_first_reply(&self.tab, &before, &mut self.findings);
            }
            self.check();
            if step != Step::Summary
                || !matches!(self.tab.session.side_card(), Some(NarrationItem::Chapter(..)))
            {
                break;
            }
        }
        // The builder stops time, and What if would run a case in every frame.
        if matches!(step, Step::BuildTopic | Step::WhatIf) {
            self.tab.send(Msg::Topic(Topic::Failover));
        }
    }

    fn check(&mut self) {
        let view = self.tab.view();
        // The builder shows a preview instead of the cluster.
        if view.builder.is_some() {
            return;
        }
        let run = self.tab.session.run.as_ref().expect("it runs");
        let cluster = Cluster::observe(run.world(), run.shown_servers());
        if view.data.is_own_view {
            client::check_own_view(&self.tab, &view, &cluster, &mut self.findings);
        } else {
            self.keys.check(run, &view.data, &cluster, &mut self.findings);
        }
        client::check_copies(run, &view, &cluster, &mut self.findings);
        client::check_timers(run, &view, &cluster, &mut self.findings);
        status::check_nodes(run, &view, &cluster, &mut self.findings);
        self.has_hidden_node |= run.shown_servers().len() < run.world().spec().servers().count();
        super::pins::check(&self.tab, &cluster, &mut self.findings);
        card::check(&self.tab, &cluster, &mut self.findings);
        if self.checks_only_keys {
            return;
        }
        self.writes = writes::observe(run, &cluster, &mut self.ever_lost);
        // A screen reader hears the summary only when its narration is over.
        let narration = self.tab.session.side_card();
        let is_narrated = |it: &StoryCard| narration == Some(NarrationItem::Card(it.story));
        let figures = view::summary(&self.tab.session).filter(is_narrated);
        self.has_shown_summary |= figures.is_some();
        status::check(run, &view, &cluster, &mut self.findings);
        counts::check(run, &view, figures, &self.writes, &mut self.findings);
    }
}

/// Removes every step that this kind of contradiction does not need.
pub(super) fn shorten(steps: &[Step], kind: &str) -> Vec<Step> {
    let mut kept = steps.to_vec();
    for index in (0..steps.len()).rev() {
        let shorter = [&kept[..index], &kept[index + 1..]].concat();
        if Journey::play_and_share(&shorter).findings.first.contains_key(kind) {
            kept = shorter;
        }
    }
    if kept.len() < steps.len() { shorten(&kept, kind) } else { kept }
}
