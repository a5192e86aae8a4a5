//! The topic "What if": a report, a comparison, a search and a rehearsal on copies of the open cluster.
//!
//! Only the open tool gets work done, and only while the topic is open. Its jobs go to a pool of workers if the page
//! has one, and are otherwise run here, one in each frame.

mod error;
mod link;
mod options;
pub mod plot;
mod scripts;
pub(crate) mod snapshot;
pub(crate) mod source;
mod task;
pub(crate) mod view;

use crate::Notice;
use crate::simulation::application::address_of;
use crate::simulation::context::Context;
use crate::simulation::run::Run;
use options::{Options, Tool, ToolAnalysis};
use scripts::{SCRIPT, ScriptChoice, Scripts};
use slotlab_client_tools::client::ClientConfig;
use slotlab_client_tools::client::config::changed_options;
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::{Millis, from_json};
use slotlab_engine::sim::{Action, World};
use slotlab_engine::timeline::Recording;
use slotlab_ui_protocol::effect::{BrowserState, Effect};
use slotlab_ui_protocol::messages::lab_store::{LabId, RunRef};
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_what_if::analysis::output::fix::FixText;
use slotlab_what_if::analysis::output::{self, case_title};
use slotlab_what_if::analysis::{
    self as what_if, Analysis, Driver, FixState, Job, Output, Report, Runner,
};
use slotlab_what_if::redact::Secrets;
use source::capture;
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
    pub(crate) return_to: RunRef,
}

#[derive(Debug)]
struct AppliedFix {
    /// The run, and how many actions it had afterwards.
    run: (u64, usize),
    /// In each language of [`Lang::ALL`]. It is still needed for the real cluster.
    texts: Vec<FixText>,
}

#[derive(Debug, Default)]
pub(crate) struct WhatIf {
    options: Options,
    /// In the order of [`Tool::ALL`].
    tasks: [Option<Task>; 4],
    pub(crate) scripts: Scripts,
    /// A case of the open tool.
    selected: Option<usize>,
    pub(crate) watching: Option<Watching>,
    applied: Option<AppliedFix>,
    /// The run that the topic is open on.
    open_run: Option<u64>,
    /// Whether results that are out of date are replaced without being asked for.
    should_refresh: bool,
    /// The lab's client when the topic was last opened.
    lab_client: Option<ClientConfig>,
    /// Whether an address has just set the options, so that the lab's client does not replace them.
    has_given_options: bool,
    has_pool: bool,
    last_job: u64,
    runner: Runner,
    /// Grows with every output, so that the page is drawn again.
    pub(crate) revision: u64,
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
    /// With the options and the scripts that this browser has saved.
    pub(crate) fn restore(browser: &BrowserState) -> WhatIf {
        let stored = browser.local_storage.get(STORAGE_KEY);
        let mut state = stored.map_or_else(WhatIf::default, |stored| WhatIf::of_stored(stored));
        browser.local_storage.iter().for_each(|(key, text)| state.scripts.load(key, Some(text)));
        state
    }

    #[inline(never)] // Like the others below, this keeps the topic out of the page's first download.
    fn of_stored(json: &str) -> WhatIf {
        WhatIf {
            options: Options::of_pairs(&from_json::<Vec<_>>(json).unwrap_or_default()),
            ..WhatIf::default()
        }
    }

    /// Applies the options of a URL. They replace the saved ones, so that the page shows what the sender saw.
    #[inline(never)]
    pub(crate) fn apply_address(&mut self, pairs: &[(String, String)]) {
        let options = Options::of_pairs(pairs);
        // After a reload it is this page's own address, which lacks passwords and long texts.
        if options != link::shareable(&self.options, &Secrets::default()).0 {
            (self.options, self.selected) = (options, None);
        }
        self.has_given_options = true;
        self.refresh();
    }

    /// The options that the page's address names.
    #[inline(never)]
    pub(crate) fn address(&self, secrets: &Secrets) -> Vec<(&'static str, String)> {
        link::shareable(&self.options, secrets).0.pairs()
    }

    fn script<'a>(&'a self, files: &'a Files) -> &'a str {
        self.scripts.text(ScriptChoice::of(&self.options), files)
    }

    /// The project of the chosen example script.
    pub(crate) fn example_project(&self) -> Option<Files> {
        let ScriptChoice::Example(example) = ScriptChoice::of(&self.options) else { return None };
        Some(example.project())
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

    /// The selected case, or else the first of the worst that fail.
    fn shown_case(&self) -> Option<usize> {
        let report = self.report()?;
        self.selected
            .filter(|case| *case < report.cases.len())
            .or_else(|| report.cases().position(|(_, tally)| tally.can_lose_data()))
            .or_else(|| report.cases().position(|(_, tally)| tally.can_stay_down()))
            .or_else(|| report.cases().position(|(_, tally)| tally.has_stuck_client()))
            .or_else(|| report.cases().position(|(_, tally)| report.thresholds.is_exceeded(tally)))
    }

    /// The id of the element that gets the focus after a run was watched.
    pub(crate) fn focus(&self) -> &'static str {
        if self.selected.is_some() { "what-if-selected" } else { "what-if-title" }
    }

    /// The client options that the report has confirmed, as a value of the option `client-option`.
    fn advised_options(&self) -> Option<String> {
        let found = self.report()?.advice.as_ref()?.confirmed()?;
        Some(changed_options(found.client).join(","))
    }

    /// Whether the open tool waits for a cluster that is up and has settled.
    pub(crate) fn lacks_cluster(&self) -> bool {
        self.task().is_some_and(Task::lacks_cluster)
    }

    /// Marks the results as needing a refresh after the cluster has changed.
    pub(crate) fn refresh(&mut self) {
        self.should_refresh = true;
    }

    /// Updates the analysis after every message. `run` is `None` while another topic is open.
    pub(crate) fn sync(&mut self, run: Option<&Run>, files: &Files) {
        let run_id = run.map(Run::instance_id);
        if std::mem::replace(&mut self.open_run, run_id) != run_id {
            self.refresh();
            run.into_iter().for_each(|run| self.adopt_client(run));
        }
        if run.is_some() && (self.should_refresh || self.lacks_cluster()) {
            self.replace_outdated(run, files);
        }
    }

    /// Chooses the library of the lab's application, if that has changed since the topic was last open.
    #[inline(never)]
    fn adopt_client(&mut self, run: &Run) {
        let client = run.world().applications().last().map(|state| state.config);
        let client = client.filter(|it| it.preset().measured_version.is_some());
        let is_new = std::mem::replace(&mut self.lab_client, client.clone()) != client;
        let is_chosen = std::mem::take(&mut self.has_given_options)
            || self.options.get("vary") == what_if::CLIENT;
        if let Some(client) = client.filter(|_| is_new && !is_chosen) {
            self.options.clear_client_options();
            address_of(&client).iter().for_each(|(name, value)| self.options.set(name, value));
        }
    }

    #[inline(never)]
    fn replace_outdated(&mut self, run: Option<&Run>, files: &Files) {
        let (cluster, tool) = (capture(run), self.options.tool());
        // A rehearsal takes long, so its results stay, marked as out of date, while its script is edited.
        let follows_options = std::mem::take(&mut self.should_refresh) && tool != Tool::Rehearse;
        let is_current = |task: &Task| {
            if follows_options {
                task.is_for(&cluster, &self.options)
            } else {
                task.is_for_cluster(&cluster)
            }
        };
        if self.task().is_some_and(is_current) {
            return;
        }
        // The other tools wait until the user has chosen a goal or a script.
        let starts_itself = matches!(tool, Tool::Report | Tool::Compare);
        let mut task = starts_itself.then(|| Task::new(run, &self.options, "", files));
        if let Some(task) = task
            .as_mut()
            .filter(|it| it.analysis.as_ref().is_ok_and(|it| MAX_AUTO_START < it.get().estimate()))
        {
            task.state = TaskState::Waiting;
        }
        self.replace_task(task);
    }

    fn replace_task(&mut self, task: Option<Task>) {
        self.selected = None;
        *self.task_mut() = task;
        self.revision += 1;
    }

    /// Handles a message. Returns a recording and its title if the user asked to watch a run.
    #[inline(never)]
    pub(crate) fn update(
        &mut self,
        msg: WhatIfMessage,
        files: &Files,
        cx: &mut Context<'_>,
    ) -> Option<(Recording, String)> {
        let lang = cx.page.lang;
        match msg {
            WhatIfMessage::Type(name, text) if name == SCRIPT => {
                self.scripts.save(ScriptChoice::of(&self.options), Some(&text), cx.effects)
            }
            WhatIfMessage::RestoreExample => {
                if let example @ ScriptChoice::Example(_) = ScriptChoice::of(&self.options) {
                    self.scripts.save(example, None, cx.effects);
                    cx.effects.push(Effect::Focus("what-if-field-script"));
                }
            }
            WhatIfMessage::Type(name, value) => self.set(&name, &value, cx),
            WhatIfMessage::Choose(name, value) => self.choose(&name, &value, cx),
            WhatIfMessage::Run => {
                let task = Task::new(cx.run.as_ref(), &self.options, self.script(files), files);
                self.replace_task(Some(task));
            }
            WhatIfMessage::Cancel => self.task_mut().iter_mut().for_each(Task::cancel),
            WhatIfMessage::Select(case) => self.selected = Some(case),
            WhatIfMessage::ApplyFix => self.apply_fix(cx),
            WhatIfMessage::SaveFix(text) => {
                cx.effects.push(Effect::DownloadText { name: "slotlab-fix.sh".into(), text })
            }
            WhatIfMessage::SaveCsv | WhatIfMessage::SaveSvg => {
                cx.effects.push(self.download(lang, msg == WhatIfMessage::SaveSvg)?)
            }
            watch => {
                let recording = self.recording(lang, &watch);
                if recording.is_none() {
                    *cx.notice = Some(Notice::InvalidOption(word(lang, "what-if-cannot-watch")));
                }
                return recording;
            }
        }
        None
    }

    fn choose(&mut self, name: &str, value: &str, cx: &mut Context<'_>) {
        match name {
            "tool" => self.selected = None,
            "vary" => self.options.set("values", ""),
            what_if::CLIENT => self.options.clear_client_options(),
            "example" | "file" => {
                self.options.set("example", "");
                self.options.set("file", "");
                self.tasks[Tool::Rehearse as usize] = None;
            }
            _ => {}
        }
        self.set(name, value, cx);
        self.refresh();
    }

    fn set(&mut self, name: &str, value: &str, cx: &mut Context<'_>) {
        let mut omitted = self.options.list(link::OMITTED);
        omitted.retain(|other| *other != name);
        self.options.set(link::OMITTED, &omitted.join(","));
        self.options.set(name, value);
        self.save_options(cx);
    }

    fn save_options(&self, cx: &mut Context<'_>) {
        if self.options.is_empty() {
            cx.effects.push(Effect::RemovePreference(STORAGE_KEY.into()));
        } else {
            cx.effects.persist(
                STORAGE_KEY,
                serde_json::to_string(&self.options.pairs()).unwrap_or_default(),
            );
        }
    }

    fn download(&self, lang: Lang, is_svg: bool) -> Option<Effect> {
        let (name, text) = match self.analysis()? {
            ToolAnalysis::Report(report) => ("slotlab-report.csv", report.to_csv()),
            ToolAnalysis::Compare(comparison) if is_svg => {
                ("slotlab-compare.svg", plot::to_svg(lang, comparison))
            }
            ToolAnalysis::Compare(comparison) => ("slotlab-compare.csv", comparison.to_csv()),
            ToolAnalysis::Rehearse(rehearsal) => ("slotlab-rehearsal.csv", rehearsal.to_csv()),
            ToolAnalysis::Search(_) => return None,
        };
        Some(Effect::DownloadText { name: name.into(), text })
    }

    fn recording(&mut self, lang: Lang, watch: &WhatIfMessage) -> Option<(Recording, String)> {
        if let WhatIfMessage::WatchCase(case) = watch {
            self.selected = Some(*case);
        }
        match (self.analysis()?, watch) {
            (ToolAnalysis::Report(report), &WhatIfMessage::WatchCase(case)) => {
                Some((report.recording(case)?, case_title(lang, &report.cases[case])))
            }
            (ToolAnalysis::Report(report), WhatIfMessage::WatchFix) => {
                let (case, fixed) = (&report.cases[self.shown_case()?], report.fixed()?);
                let index = fixed.cases.iter().position(|other| other.id() == case.id())?;
                Some((
                    fixed.recording(index)?,
                    text(lang, "what-if-with-fix", &[("case", case_title(lang, case).into())]),
                ))
            }
            (
                ToolAnalysis::Compare(comparison),
                &WhatIfMessage::WatchDot { row, seed, is_pause },
            ) => {
                let value = output::compare::value(lang, comparison, comparison.rows.get(row)?);
                let title = format!(
                    "{} ({} {value})",
                    case_title(lang, &comparison.cases[usize::from(is_pause)]),
                    comparison.setting
                );
                Some((comparison.recording(row, seed, is_pause)?, title))
            }
            (ToolAnalysis::Rehearse(rehearsal), &WhatIfMessage::WatchCase(index)) => Some((
                rehearsal.recording(index)?,
                output::rehearsal::run_title(lang, rehearsal, index),
            )),
            (ToolAnalysis::Search(search), WhatIfMessage::WatchHit) => {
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
                    run: (run.instance_id(), run.user_actions()),
                    texts: Lang::ALL
                        .iter()
                        .filter_map(|it| output::fix::describe(*it, report))
                        .collect(),
                })
            }
            Err(error) => *cx.notice = Some(Notice::InvalidOption(error.message(cx.page.lang))),
        }
        cx.effects.push(Effect::Focus("what-if-title"));
        self.refresh();
    }

    /// Whether the open tool has a job that is waiting or running.
    pub(crate) fn is_running(&self) -> bool {
        self.open_run.is_some() && self.task().is_some_and(Task::is_running)
    }

    /// Whether jobs have to be run on this thread, one per frame.
    pub(crate) fn needs_frames(&self) -> bool {
        !self.has_pool && self.is_running()
    }

    /// Runs one job on this thread.
    #[inline(never)]
    pub(crate) fn run_job(&mut self) {
        if let Some((id, job)) = self.dispatch_job() {
            let output = self.runner.run(&job);
            self.accept_output(id, output);
        }
        if !self.is_running() {
            // Free the runner's snapshot, which is as large as the cluster.
            self.runner = Runner::default();
        }
    }

    /// Sets whether a worker pool runs the jobs. If the pool goes away, its unfinished jobs are run on this thread.
    pub(crate) fn set_pool(&mut self, has_pool: bool) {
        if std::mem::replace(&mut self.has_pool, has_pool) && !has_pool {
            self.tasks.iter_mut().flatten().for_each(Task::requeue_jobs);
        }
    }

    /// Hands out the next job with its ID.
    pub(crate) fn dispatch_job(&mut self) -> Option<(u64, Job)> {
        self.last_job += 1;
        let id = self.open_run.and(Some(self.last_job))?;
        Some((id, self.task_mut().as_mut()?.dispatch_job(id)?.clone()))
    }

    /// Takes a job's output. It is dropped if the analysis was cancelled or replaced.
    pub(crate) fn accept_output(&mut self, id: u64, output: Output) {
        if let Some(task) = self.tasks.iter_mut().flatten().find(|task| task.has_dispatched(id)) {
            task.accept_output(id, output);
            self.revision += 1;
        }
    }
}
