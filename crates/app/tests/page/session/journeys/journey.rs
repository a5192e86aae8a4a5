//! Plays steps, and checks the page after each.

use super::findings::Findings;
use super::keys::KeyChecks;
use super::probe::Cluster;
use super::step::Step;
use super::writes::{self, EverLost, Write};
use super::{card, client, counts, offers, screen, status};
use crate::tab::Tab;
use crate::view;
use crate::view::View;
use slotlab_app::simulation::narration::current_story::NarrationItem;
use slotlab_engine::sim::World;
use slotlab_ui_protocol::page::ConsoleTab;
use slotlab_ui_protocol::view::story_card::StoryCard;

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
        if journey.tab.view().figure.is_none() && journey.tab.view().lesson_part.is_none() {
            let has_asked_why = steps.iter().any(|it| it.presses("Why is it down?"));
            card::check_link(&mut journey.tab, has_asked_why, &mut journey.findings);
        }
        screen::check_reopened(&mut journey.tab, Step::Share, &mut journey.findings);
        journey
    }

    fn take(&mut self, step: Step) {
        self.findings.step += 1;
        self.keys.begin_step(step);
        self.checks_only_keys |= matches!(
            step,
            Step::Use(_)
                | Step::Press(_)
                | Step::DoublePress(_)
                | Step::Lesson(_)
                | Step::Figure(_)
        );
        self.tab.session.page.console = ConsoleTab::Cli;
        for _ in 0..MAX_CHAPTERS {
            let (before, shown) = (self.tab.world().clone(), self.tab.view());
            step.take(&mut self.tab, self.findings.step);
            self.tab.send(view::finish_hops());
            self.check_result(step, &before, &shown);
            self.check();
            if step != Step::Summary
                || !matches!(self.tab.session.side_card(), Some(NarrationItem::Chapter(..)))
            {
                break;
            }
        }
        Step::close_tools(&mut self.tab);
    }

    /// The checks that compare the page with the world and the view before the step.
    fn check_result(&mut self, step: Step, before: &World, shown: &View) {
        let Journey { tab, findings, .. } = self;
        match step {
            Step::Set(_) => {
                client::check_first_reply(tab, before, findings);
                screen::check_console(shown, &tab.view(), findings);
            }
            Step::Press(_) | Step::DoublePress(_) | Step::Use(_) => {
                screen::check_console(shown, &tab.view(), findings);
                screen::check_caption(tab, before, &tab.view(), findings);
                if !matches!(step, Step::Use(_)) {
                    let restarts = step.presses("Again") && offers::find(shown, "Again").is_some();
                    screen::check_added(tab, (!restarts).then_some(before), findings);
                }
            }
            Step::Reload | Step::Share => screen::check_reopened(tab, step, findings),
            Step::Create(masters) => screen::check_created(tab, masters, findings),
            _ => {}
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
        screen::check_counts(&view, &mut self.findings);
        screen::check_side(&self.tab, &view, &mut self.findings);
        // A lesson may hide the keys, and shows the servers that were removed.
        if view.lesson_part.is_some() {
            if !view.data.is_own_view && !view.data.nodes.is_empty() {
                self.keys.check(run, &view.data, &cluster, &mut self.findings);
            }
            return;
        }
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
        if view.figure.is_none() {
            card::check(&self.tab, &cluster, &mut self.findings);
        }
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
