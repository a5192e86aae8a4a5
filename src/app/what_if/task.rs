//! One analysis on the page, and its jobs that other workers are running.

use super::options::{Options, ToolAnalysis};
use crate::what_if::{Cluster, Error, Job, Output};
use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum TaskState {
    /// It would take long, so it waits for Run.
    Waiting,
    Started,
    Cancelled,
}

#[derive(Debug)]
pub(super) struct Task {
    pub(super) analysis: Result<ToolAnalysis, Error>,
    pub(super) state: TaskState,
    /// The link to the run that a search has found, from its `#` on.
    pub(super) link: Option<String>,
    /// The signature of the cluster, or why there was none, and the options that it was made with.
    source: (Result<u64, Error>, Options),
    /// By id: the jobs that are running elsewhere.
    lent: BTreeMap<u64, Job>,
    /// Jobs whose workers have failed.
    returned: Vec<Job>,
}

impl Task {
    pub(super) fn new(cluster: Result<Cluster, Error>, options: &Options) -> Task {
        Task {
            source: (signature(&cluster), options.relevant()),
            analysis: cluster.and_then(|cluster| options.analysis(cluster)),
            state: TaskState::Started,
            link: None,
            lent: BTreeMap::new(),
            returned: Vec::new(),
        }
    }

    /// Whether it was made for this cluster and these options.
    pub(super) fn is_for(&self, cluster: &Result<Cluster, Error>, options: &Options) -> bool {
        self.source == (signature(cluster), options.relevant())
    }

    /// Whether there was no cluster to analyse, or it was down.
    pub(super) fn lacks_cluster(&self) -> bool {
        self.source.0.is_err()
    }

    pub(super) fn error(&self) -> Option<&Error> {
        self.analysis.as_ref().map_or_else(Some, |analysis| analysis.get().error())
    }

    pub(super) fn is_done(&self) -> bool {
        self.analysis.as_ref().ok().is_none_or(|analysis| analysis.get().is_done())
    }

    pub(super) fn is_running(&self) -> bool {
        self.state == TaskState::Started && !self.is_done()
    }

    /// The next job, which is remembered under `id` until its output is there.
    pub(super) fn lend(&mut self, id: u64) -> Option<&Job> {
        let analysis = self.analysis.as_mut().ok().filter(|_| self.state == TaskState::Started)?;
        let job = self.returned.pop().or_else(|| analysis.get_mut().next_job())?;
        Some(self.lent.entry(id).or_insert(job))
    }

    pub(super) fn has_lent(&self, id: u64) -> bool {
        self.lent.contains_key(&id)
    }

    pub(super) fn accept(&mut self, id: u64, output: Output) {
        let (Some(_), Ok(analysis)) = (self.lent.remove(&id), &mut self.analysis) else { return };
        analysis.get_mut().accept(output);
        if let (ToolAnalysis::Search(search), None) = (&*analysis, &self.link) {
            self.link = search.recording().map(|recording| recording.to_short_link());
        }
    }

    /// The lent jobs will not come back, and are handed out again.
    pub(super) fn reclaim(&mut self) {
        self.returned.extend(std::mem::take(&mut self.lent).into_values());
    }

    pub(super) fn cancel(&mut self) {
        if self.is_running() {
            (self.state, self.lent) = (TaskState::Cancelled, BTreeMap::new());
        }
    }
}

fn signature(cluster: &Result<Cluster, Error>) -> Result<u64, Error> {
    cluster.as_ref().map(Cluster::signature).map_err(Clone::clone)
}
