//! The topic "What if": a report, a comparison and a search on copies of the open cluster.
//!
//! Only the open tool gets work done, and only while the topic is open. Its jobs go to a pool of workers if the page
//! has one, and are otherwise run here, one in each frame.

mod options;
mod task;
pub(crate) mod view;

use crate::app::Notice;
use crate::app::context::Context;
use crate::app::effects::{Kept, Wish};
use crate::app::labs::ids::{LabId, Spot};
use crate::app::run::Run;
use crate::say::{Lang, text};
use crate::seam::msg::what_if::WhatIfMsg;
use crate::sim::{Action, World};
use crate::timeline::Recording;
use crate::what_if::output::{self, case_title};
use crate::what_if::{
    self, Analysis, Cluster, Driver, Error, FixState, Job, Output, Report, Runner, Step,
};
use crate::words::{Millis, from_json};
use options::{Options, Tool, ToolAnalysis};
use std::sync::Arc;
use std::time::Duration;
use task::{Task, TaskState};

/// Under this key the options are stored, as a JSON list of names and values.
const STORAGE_KEY: &str = "what-if";
/// An analysis that is expected to take longer does not start by itself.
const MAX_AUTO_START: Duration = Duration::from_secs(5);

/// A run of an analysis that is open in a lab of its own.
#[derive(Debug)]
pub(crate) struct Watching {
    pub(crate) title: String,
    pub(crate) copy: LabId,
    /// The run that was analysed.
    pub(crate) back: Spot,
}

#[derive(Debug)]
struct AppliedFix {
    /// The run, and how many actions it had afterwards.
    run: (u64, usize),
    steps: Vec<Step>,
    /// The cluster after the steps.
    cluster: Arc<Cluster>,
}

#[derive(Debug, Default)]
pub(crate) struct WhatIf {
    options: Options,
    /// In the order of [`Tool::ALL`].
    tasks: [Option<Task>; 3],
    /// A case of the report.
    selected: Option<usize>,
    pub(crate) watching: Option<Watching>,
    applied: Option<AppliedFix>,
    /// The run that the topic is open on.
    open_on: Option<u64>,
    /// Whether results that are out of date are replaced without being asked for.
    should_refresh: bool,
    has_pool: bool,
    last_job: u64,
    runner: Runner,
    /// Grows with every output, so that the page is drawn again.
    pub(crate) revision: u64,
}

/// The cluster at the run's cursor.
fn capture(run: Option<&Run>) -> Result<Cluster, Error> {
    let run = run.ok_or(Error::NoCluster)?;
    Cluster::capture(run.world(), &run.hosts())
}

impl Driver for Run {
    fn world(&self) -> &World {
        Run::world(self)
    }
    fn act(&mut self, action: Action) {
        // A step that is refused does not finish, which is reported.
        _ = Run::act(self, action);
    }
    fn advance(&mut self, span: Millis) {
        self.seek(Run::world(self).now() + span);
    }
}

impl WhatIf {
    /// With the options that this browser has saved.
    pub(crate) fn restore(kept: &Kept) -> WhatIf {
        kept.always
            .get(STORAGE_KEY)
            .map_or_else(WhatIf::default, |stored| WhatIf::of_stored(stored))
    }

    #[inline(never)] // As all below: keeps the topic out of the page's first download.
    fn of_stored(json: &str) -> WhatIf {
        WhatIf {
            options: Options::of_pairs(&from_json::<Vec<_>>(json).unwrap_or_default()),
            ..WhatIf::default()
        }
    }

    /// An address shows what its sender saw, so its options replace the saved ones.
    #[inline(never)]
    pub(crate) fn follow_address(&mut self, pairs: &[(String, String)]) {
        self.options = Options::of_pairs(pairs);
    }

    /// The options that the page's address names.
    #[inline(never)]
    pub(crate) fn address(&self) -> Vec<(&'static str, String)> {
        self.options.relevant().pairs()
    }

    fn task(&self) -> Option<&Task> {
        self.tasks[self.options.tool() as usize].as_ref()
    }

    fn task_mut(&mut self) -> &mut Option<Task> {
        &mut self.tasks[self.options.tool() as usize]
    }

    fn analysis(&self) -> Option<&ToolAnalysis> {
        self.task()?.analysis.as_ref().ok()
    }

    fn report(&self) -> Option<&Report> {
        if let ToolAnalysis::Report(report) = self.analysis()? { Some(report) } else { None }
    }

    /// The selected case, or else the first that can stay down.
    fn shown_case(&self) -> Option<usize> {
        let report = self.report()?;
        self.selected
            .filter(|case| *case < report.cases.len())
            .or_else(|| report.cases().position(|(_, tally)| tally.can_stay_down()))
    }

    /// The id of the element that gets the focus after a run was watched.
    pub(crate) fn focus(&self) -> &'static str {
        if self.selected.is_some() && self.report().is_some() {
            "what-if-selected"
        } else {
            "what-if-title"
        }
    }

    /// Whether the open tool waits for a cluster that is up.
    pub(crate) fn lacks_cluster(&self) -> bool {
        self.task().is_some_and(Task::lacks_cluster)
    }

    /// The cluster was changed in a way that the results should follow.
    pub(crate) fn refresh(&mut self) {
        self.should_refresh = true;
    }

    /// After every message. `run` is None while another topic is open.
    pub(crate) fn follow(&mut self, run: Option<&Run>) {
        let open_on = run.map(Run::life);
        self.should_refresh |= std::mem::replace(&mut self.open_on, open_on) != open_on;
        if run.is_some() && (self.should_refresh || self.lacks_cluster()) {
            self.replace_outdated(run);
        }
    }

    #[inline(never)]
    fn replace_outdated(&mut self, run: Option<&Run>) {
        self.should_refresh = false;
        let cluster = capture(run);
        if self.task().is_some_and(|task| task.is_for(&cluster, &self.options)) {
            return;
        }
        // A search begins with a choice of its goal.
        let mut task =
            (self.options.tool() != Tool::Search).then(|| Task::new(cluster, &self.options));
        if let Some(task) = task
            .as_mut()
            .filter(|it| it.analysis.as_ref().is_ok_and(|it| MAX_AUTO_START < it.get().estimate()))
        {
            task.state = TaskState::Waiting;
        }
        self.replace_task(task);
    }

    fn replace_task(&mut self, task: Option<Task>) {
        self.selected = self.selected.filter(|_| self.options.tool() != Tool::Report);
        *self.task_mut() = task;
        self.revision += 1;
    }

    /// Returns a run to watch, with its title.
    #[inline(never)]
    pub(crate) fn update(
        &mut self,
        msg: WhatIfMsg,
        cx: &mut Context<'_>,
    ) -> Option<(Recording, String)> {
        let lang = cx.page.lang;
        match msg {
            WhatIfMsg::Type(name, value) => self.set(&name, &value, cx),
            WhatIfMsg::Choose(name, value) => {
                if name == "vary" {
                    self.options.set("values", "");
                }
                self.set(&name, &value, cx);
                self.refresh();
            }
            WhatIfMsg::Run => {
                self.replace_task(Some(Task::new(capture(cx.run.as_ref()), &self.options)))
            }
            WhatIfMsg::Cancel => self.task_mut().iter_mut().for_each(Task::cancel),
            WhatIfMsg::Select(case) => self.selected = Some(case),
            WhatIfMsg::ApplyFix => self.apply_fix(cx),
            WhatIfMsg::SaveCsv | WhatIfMsg::SaveSvg => {
                cx.effects.push(self.download(lang, msg == WhatIfMsg::SaveSvg)?)
            }
            watch => return self.recording(lang, &watch),
        }
        None
    }

    fn set(&mut self, name: &str, value: &str, cx: &mut Context<'_>) {
        self.options.set(name, value);
        if self.options.is_empty() {
            cx.effects.push(Wish::Forget(STORAGE_KEY.into()));
        } else {
            cx.effects.persist(
                STORAGE_KEY,
                serde_json::to_string(&self.options.pairs()).unwrap_or_default(),
            );
        }
    }

    fn download(&self, lang: Lang, is_svg: bool) -> Option<Wish> {
        let (name, text) = match self.analysis()? {
            ToolAnalysis::Report(report) => ("slotlab-report.csv", report.to_csv()),
            ToolAnalysis::Compare(comparison) if is_svg => {
                ("slotlab-compare.svg", comparison.to_svg(lang))
            }
            ToolAnalysis::Compare(comparison) => ("slotlab-compare.csv", comparison.to_csv()),
            ToolAnalysis::Search(_) => return None,
        };
        Some(Wish::Save { name: name.into(), text })
    }

    fn recording(&mut self, lang: Lang, watch: &WhatIfMsg) -> Option<(Recording, String)> {
        if let WhatIfMsg::WatchCase(case) = watch {
            self.selected = Some(*case);
        }
        match (self.analysis()?, watch) {
            (ToolAnalysis::Report(report), &WhatIfMsg::WatchCase(case)) => {
                Some((report.recording(case)?, case_title(lang, &report.cases[case])))
            }
            (
                ToolAnalysis::Report(report),
                WhatIfMsg::WatchFix,
            ) => {
                let (case, fixed) = (&report.cases[self.shown_case()?], report.fixed()?);
                let index = fixed.cases.iter().position(|other| other.id() == case.id())?;
                Some((
                    fixed.recording(index)?,
                    text(lang, "what-if-with-fix", &[("case", case_title(lang, case).into())]),
                ))
            }
            (ToolAnalysis::Compare(comparison), &WhatIfMsg::WatchDot { row, seed, is_pause }) => {
                let value = output::compare::value(lang, comparison, comparison.rows.get(row)?);
                let title = format!(
                    "{} ({} {value})",
                    case_title(lang, &comparison.cases[usize::from(is_pause)]),
                    comparison.setting
                );
                Some((comparison.recording(row, seed, is_pause)?, title))
            }
            (ToolAnalysis::Search(search), WhatIfMsg::WatchHit) => {
                Some((search.recording()?, output::search::goal_label(lang, search.goal.name())))
            }
            _ => None,
        }
    }

    /// Carries out a verified fix on the open run, unless the cluster has changed since.
    fn apply_fix(&mut self, cx: &mut Context<'_>) {
        let is_current =
            self.task().is_some_and(|task| task.is_for(&capture(cx.run.as_ref()), &self.options));
        let (Some(report), Some(run)) =
            (self.report().filter(|report| is_current && report.is_done()), cx.run.as_mut())
        else {
            return;
        };
        let FixState::Found(fix) = &report.fix else { return };
        match what_if::apply(&report.cluster, &fix.plan, run) {
            Ok(()) => {
                self.applied = Some(AppliedFix {
                    run: (run.life(), run.deeds()),
                    steps: fix.plan.steps.clone(),
                    cluster: fix.report.cluster.clone(),
                })
            }
            Err(error) => *cx.notice = Some(Notice::Miscued(error.message(cx.page.lang))),
        }
        cx.effects.push(Wish::Focus("what-if-title"));
        self.refresh();
    }

    /// Whether a job can be had or is running.
    pub(crate) fn is_running(&self) -> bool {
        self.open_on.is_some() && self.task().is_some_and(Task::is_running)
    }

    /// Whether frames have jobs to run.
    pub(crate) fn needs_frames(&self) -> bool {
        !self.has_pool && self.is_running()
    }

    /// Runs one job here.
    #[inline(never)]
    pub(crate) fn run_job(&mut self) {
        if let Some((id, job)) = self.lend() {
            let output = self.runner.run(&job);
            self.accept(id, output);
        }
        if !self.is_running() {
            // Its snapshot is as large as the cluster.
            self.runner = Runner::default();
        }
    }

    /// Tells whether other workers run the jobs. If they no longer do, those that they have are run here.
    pub(crate) fn set_pool(&mut self, has_pool: bool) {
        if std::mem::replace(&mut self.has_pool, has_pool) && !has_pool {
            self.tasks.iter_mut().flatten().for_each(Task::reclaim);
        }
    }

    /// The next job with its id.
    pub(crate) fn lend(&mut self) -> Option<(u64, Job)> {
        self.last_job += 1;
        let id = self.open_on.and(Some(self.last_job))?;
        Some((id, self.task_mut().as_mut()?.lend(id)?.clone()))
    }

    /// The output of a job whose analysis was cancelled or replaced is dropped.
    pub(crate) fn accept(&mut self, id: u64, output: Output) {
        if let Some(task) = self.tasks.iter_mut().flatten().find(|task| task.has_lent(id)) {
            task.accept(id, output);
            self.revision += 1;
        }
    }
}
