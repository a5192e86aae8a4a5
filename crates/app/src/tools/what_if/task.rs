//! Tracks one "What if" analysis: its inputs, its state, and the jobs that it has handed to workers.

use super::error::TaskError;
use super::options::{Options, Tool, ToolAnalysis};
use super::source::{capture, file_error};
use crate::simulation::run::Run;
use slotlab_client_tools::compose::Files;
use slotlab_what_if::analysis::{Cluster, Error, Job, Output};
use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum TaskState {
    /// The analysis would take long, so it waits for the user to press Run.
    Waiting,
    Started,
    Cancelled,
}

#[derive(Debug)]
pub(super) struct Task {
    pub(super) analysis: Result<ToolAnalysis, TaskError>,
    pub(super) state: TaskState,
    /// The link to the run that a search has found, from its `#` on.
    pub(super) link: Option<String>,
    /// The signature of the cluster, or why there was none, and the options that it was made with.
    source: (Result<u64, Error>, Options),
    /// For a rehearsal or an error in the lab's files: the script and the files that it was made with.
    script: Option<(String, Files)>,
    /// The jobs that workers are running, by ID.
    running_jobs: BTreeMap<u64, Job>,
    /// Jobs whose workers have failed.
    retry_jobs: Vec<Job>,
}

impl Task {
    pub(super) fn new(run: Option<&Run>, options: &Options, script: &str, files: &Files) -> Task {
        let source = signature(&capture(run));
        let has_verdict = options.tool() != Tool::Compare;
        let error = run.filter(|_| has_verdict).and_then(|run| file_error(run, files));
        let reads_files = options.tool() == Tool::Rehearse || error.is_some();
        let analysis = match (&error.map_or(source.clone(), Err), run) {
            // How many slots are down depends on the assumed settings.
            (Ok(_) | Err(Error::Down(_)), Some(run)) => options.analysis(run, script, files),
            (Err(error), _) => Err(error.clone().into()),
            (Ok(_), None) => Err(Error::NoCluster.into()),
        };
        Task {
            source: (source, options.relevant()),
            script: reads_files.then(|| (script.into(), files.clone())),
            analysis,
            state: TaskState::Started,
            link: None,
            running_jobs: BTreeMap::new(),
            retry_jobs: Vec::new(),
        }
    }

    /// Whether it was made for this cluster and these options.
    pub(super) fn is_for(&self, cluster: &Result<Cluster, Error>, options: &Options) -> bool {
        self.source == (signature(cluster), options.relevant())
    }

    pub(super) fn is_for_cluster(&self, cluster: &Result<Cluster, Error>) -> bool {
        self.source.0 == signature(cluster)
    }

    pub(super) fn is_for_script(&self, script: &str, files: &Files) -> bool {
        self.script.as_ref().is_none_or(|used| used.0 == script && used.1 == *files)
    }

    /// Whether there was no cluster to analyse, or its state allowed no verdict.
    pub(super) fn lacks_cluster(&self) -> bool {
        let error = self.analysis.as_ref().ok().and_then(|it| it.get().error());
        self.source.0.is_err()
            || matches!(
                error,
                Some(Error::InputMismatch(_) | Error::NoWrites(_) | Error::DownWithSettings(_))
            )
    }

    pub(super) fn error(&self) -> Option<TaskError> {
        match &self.analysis {
            Ok(analysis) => analysis.get().error().cloned().map(TaskError::from),
            Err(error) => Some(error.clone()),
        }
    }

    pub(super) fn is_done(&self) -> bool {
        self.analysis.as_ref().ok().is_none_or(|analysis| analysis.get().is_done())
    }

    pub(super) fn is_running(&self) -> bool {
        self.state == TaskState::Started && !self.is_done()
    }

    /// The next job, which is remembered under `id` until its output is there.
    pub(super) fn dispatch_job(&mut self, id: u64) -> Option<&Job> {
        let analysis = self.analysis.as_mut().ok().filter(|_| self.state == TaskState::Started)?;
        let job = self.retry_jobs.pop().or_else(|| analysis.get_mut().next_job())?;
        Some(self.running_jobs.entry(id).or_insert(job))
    }

    pub(super) fn has_dispatched(&self, id: u64) -> bool {
        self.running_jobs.contains_key(&id)
    }

    pub(super) fn accept_output(&mut self, id: u64, output: Output) {
        let (Some(_), Ok(analysis)) = (self.running_jobs.remove(&id), &mut self.analysis) else {
            return;
        };
        analysis.get_mut().accept(output);
        if let (ToolAnalysis::Search(search), None) = (&*analysis, &self.link) {
            self.link = search.recording().map(|recording| recording.to_short_link());
        }
    }

    /// Queues the jobs of failed workers to be handed out again.
    pub(super) fn requeue_jobs(&mut self) {
        self.retry_jobs.extend(std::mem::take(&mut self.running_jobs).into_values());
    }

    pub(super) fn cancel(&mut self) {
        if self.is_running() {
            (self.state, self.running_jobs) = (TaskState::Cancelled, BTreeMap::new());
        }
    }
}

fn signature(cluster: &Result<Cluster, Error>) -> Result<u64, Error> {
    cluster.as_ref().map(Cluster::signature).map_err(Clone::clone)
}
