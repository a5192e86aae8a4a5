//! Finds remedies for a cluster that is currently broken, and tries each on copies of the cluster before offering it.
//!
//! `candidates` makes steps from a diagnosis, `plan` turns them into actions, `run` applies those to a copy, and `outcome`
//! sums up the seeds. If no candidate repairs everything, the most promising copies are diagnosed again and extended.
//!
//! Only one copy exists at a time, and no result depends on how the work is split across calls.
//!
//! A listing, which is a cluster rebuilt from pasted text, has no data. Its copies get one probe key in each shard to
//! represent that shard's data, so its losses are counted in shards instead of keys.
//!
//! A remedy needs the cluster's keys, so the copies are clones of the present world, which the page runs in short
//! slices on the session's worker. The first seed continues that world unchanged, so Watch and Apply give exactly the
//! result of that trial. A listing gets no trials if simulating it would require a guess (`outage::next_step`).

mod candidates;
mod commands;
mod loss;
mod outcome;
mod plan;
mod run;
mod step;
mod text;

pub use commands::Shell;
pub use outcome::{Outcome, Recovery};
pub use step::{Setting, Step};

use loss::{Baseline, LossCause};
use plan::Plan;
use run::Run;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::variables::listed::ListedServer;
use slotlab_common::primitives::Millis;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::diagnosis::{Cause, Diagnosis, master_of, replicas_of};
use slotlab_engine::sim::key_census::KeyCensus;
use slotlab_engine::sim::{Action, World};
use step::Risk;

/// The number of events to simulate per call so that the call takes a few milliseconds in a browser.
pub const EVENTS_PER_CALL: u32 = 2000;
/// A cluster with more containers than this gets fewer seeds and combined remedies.
const SMALL_CLUSTER: usize = 24;
/// The time between a copy's last change and the next step of a combined remedy, in seconds.
const SETTLING_S: u64 = 3;

/// A function that gives the display name of each node.
pub type Names<'a> = &'a dyn Fn(ContainerIx) -> String;

/// Where a cluster comes from, which determines how much is known about it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Source {
    /// A running simulation. Everything is known.
    Simulation,
    /// A simulation that represents a project's real cluster. Everything but the data is known.
    Project,
    /// A cluster rebuilt from pasted text, which shows neither the data nor why a node does not reply.
    Listing,
}

impl Source {
    /// The source of a running lab with these keys. A pasted cluster counts as a listing until the user adds data.
    pub fn of(world: &World, keys: &KeyCensus) -> Source {
        if super::is_pasted(world.spec()) && keys.slots().next().is_none() {
            Source::Listing
        } else {
            Source::Simulation
        }
    }
}

/// A sequence of steps that may restore service, and its outcome on the copies.
#[derive(Clone, Debug)]
pub struct Remedy {
    /// A hash of the steps.
    pub id: u32,
    /// The steps, in order.
    pub steps: Vec<Step>,
    /// None until it has been tried.
    pub outcome: Option<Outcome>,
    plan: Plan,
    source: Source,
    /// The masters of the replicas that it promotes.
    replaced: Vec<ContainerIx>,
    /// The slot owners that were stopped before it.
    stopped_masters: Vec<ContainerIx>,
    /// For a project: the stopped masters that have no append-only file.
    unsaved_masters: Vec<ContainerIx>,
    /// For a listing: the servers that refused the connection, and have an append-only file.
    saved_servers: Vec<ContainerIx>,
    /// For a listing: the replicas that may lack data, since a majority has not elected them.
    doubtful_replicas: Vec<ContainerIx>,
    was_down: bool,
    is_combined: bool,
    /// Whether it also represents the remedy of just waiting, which has the same outcome.
    is_like_waiting: bool,
    /// The combined remedies that begin with this one, each followed by a candidate for what was still wrong in its
    /// first copy.
    extensions: Vec<Remedy>,
}

/// The search for remedies for one state of a cluster.
#[derive(Clone, Debug)]
pub struct Remedies {
    world: World,
    diagnosis: Diagnosis,
    baseline: Option<Baseline>,
    list: Vec<Remedy>,
    /// The combined remedies, which are listed only if they turn out better.
    combined: Vec<Remedy>,
    run: Option<Run>,
    /// The merged outcome of the finished seeds of the remedy that is being tried.
    partial: Option<Outcome>,
    seeds: u32,
    max_combined: usize,
    is_done: bool,
}

impl Remedy {
    /// The actions, with their times relative to [`Remedies::world`]. Applying them reproduces the first copy exactly.
    pub fn actions(&self) -> &[(Millis, Action)] {
        &self.plan.actions
    }

    /// Whether it restored service in every seed and lost nothing.
    pub fn works(&self) -> bool {
        self.restores() && self.loss() == 0
    }

    /// Whether service is restored in every seed. If the cluster was serving already, its findings must be gone too.
    fn restores(&self) -> bool {
        let outcome = self.outcome.as_ref();
        outcome.is_some_and(|it| it.is_restored() && (self.was_down || it.remaining.is_empty()))
    }

    /// How much data is lost. It is at least 1 if the remedy risks a loss that probe keys cannot show: moved keys that
    /// closing a slot strands, or keys that an outdated copy lacks.
    fn loss(&self) -> u32 {
        self.outcome.as_ref().map_or(0, Outcome::loss).max(self.has_hidden_loss().into())
    }

    fn has_hidden_loss(&self) -> bool {
        self.source == Source::Listing && self.has(|step| matches!(step, Step::CloseSlots(_)))
            || !self.promoted_doubtful_replicas().is_empty()
            || !self.started_unsaved_masters().is_empty()
    }

    /// The loss without the shards whose master returns with its append-only file, which is empty on a listing's copy.
    fn expected_loss(&self) -> u32 {
        let Some(outcome) = &self.outcome else { return self.loss() };
        let owners = outcome.slots.owners();
        let is_kept = |ix: &&ContainerIx| self.saved_servers.contains(ix) && owners.contains(ix);
        let kept = outcome.lost_shards.iter().filter(is_kept).count() as u32;
        outcome.loss().saturating_sub(kept).max(self.has_hidden_loss().into())
    }

    fn started_unsaved_masters(&self) -> Vec<ContainerIx> {
        candidates::select(&self.unsaved_masters, &|ix| self.steps.iter().any(|it| it.starts(ix)))
    }

    fn promoted_doubtful_replicas(&self) -> Vec<ContainerIx> {
        let owners = self.outcome.as_ref().map(|it| it.slots.owners()).unwrap_or_default();
        candidates::select(&self.doubtful_replicas, &|ix| owners.contains(&ix))
    }

    fn has(&self, is_wanted: fn(&Step) -> bool) -> bool {
        self.steps.iter().any(is_wanted)
    }

    fn remaining_causes(&self) -> &[Cause] {
        self.outcome.as_ref().map_or(&[], |it| &it.remaining)
    }

    fn risk(&self) -> Option<Risk> {
        if self.steps == [Step::Wait] && self.works() {
            return Some(Risk::None);
        }
        let is_listing = self.source == Source::Listing;
        let cause = self.outcome.as_ref().and_then(|it| it.loss_cause);
        if is_listing
            && cause == Some(LossCause::PromotedReplica)
            && !self.has(|step| matches!(step, Step::Start(_)))
        {
            return Some(Risk::AbandonsKeys);
        }
        let has_election =
            is_listing && self.outcome.as_ref().is_some_and(|it| !it.elected.is_empty());
        let risks = self.steps.iter().map(|step| step.risk(is_listing, &self.saved_servers));
        risks.chain(has_election.then_some(Risk::UnknownReplica)).max()
    }

    /// The sort key, where lower is better. Remedies that fail keep the order of the candidates.
    fn rank(&self) -> (u8, u32, bool, Option<Risk>, usize) {
        // Class 0 restores service in every seed, class 1 might restore it, class 2 restores part of it, and class 3
        // holds the rest. `may_rejoin` means that a started server might become the replica that is missing.
        let class = match self.outcome.as_ref().map(|it| it.service) {
            _ if self.restores() => 0,
            _ if self.outcome.as_ref().is_some_and(|it| it.may_rejoin) => 1,
            Some(Recovery::Uncertain { restored: 1.., .. }) => 1,
            Some(Recovery::Partial { .. }) => return (2, 0, false, None, 0),
            _ => return (3, 0, false, None, 0),
        };
        (
            class,
            self.expected_loss(),
            !self.remaining_causes().is_empty(),
            self.risk(),
            self.steps.len(),
        )
    }

    /// One new remedy for each candidate for `world`: this remedy's steps, followed by the candidate's.
    fn followed_by_candidates(&self, world: &World, diagnosis: &Diagnosis) -> Vec<Remedy> {
        let extend = |steps: Vec<Step>| {
            let mut next = self.clone();
            for step in steps {
                let is_useless =
                    self.is_combined && step == Step::Wait || self.steps.contains(&step);
                if is_useless || !next.plan.add(world, &step) {
                    continue;
                }
                if let Step::Takeover(replicas) | Step::Force(replicas) = &step {
                    let master = |ix: &ContainerIx| master_of(world, world.node(*ix)?);
                    next.replaced.extend(replicas.iter().filter_map(master));
                }
                let nodes = step.nodes().unwrap_or_default().iter().map(|ix| ix.0);
                // The id is hashed as in FNV-1a, whose 32-bit prime is the multiplier.
                for part in step.name().bytes().map(u16::from).chain(nodes) {
                    next.id = (next.id ^ u32::from(part)).wrapping_mul(0x0100_0193);
                }
                next.steps.push(step);
            }
            (self.steps.len() < next.steps.len()).then_some(next)
        };
        candidates::of(world, diagnosis).into_iter().filter_map(extend).collect()
    }

    /// Computes the remedies that could follow this one while its copy still exists, since the copy is not kept.
    fn prepare_extensions(&mut self, run: &Run, diagnosis: &Diagnosis) {
        let mut prefix = Remedy { is_combined: true, ..self.clone() };
        let busy_s = run.last_change.0.saturating_sub(self.plan.end.0).div_ceil(1000);
        prefix.plan.sleep(Millis::from_s(busy_s + SETTLING_S));
        self.extensions = prefix.followed_by_candidates(run.trial.world(), diagnosis);
        self.extensions
            .retain(|it| !it.has(|step| matches!(step, Step::Set(Setting::PartialCoverage, _))));
        self.extensions.arrange_by(Remedy::risk);
    }
}

impl Remedies {
    /// Lists the candidates for a world, and runs nothing yet.
    #[inline(never)]
    pub fn new(world: &World, source: Source) -> Remedies {
        let diagnosis = Diagnosis::of(world);
        let stopped_masters =
            candidates::select(&world.availability().owners(), &|ix| !world.is_up(ix));
        let is_unsaved = |ix| {
            source == Source::Project && world.server(ix).is_some_and(|it| !it.config.appendonly)
        };
        let empty_remedy = Remedy {
            id: 0,
            steps: Vec::new(),
            outcome: None,
            plan: Plan::default(),
            source,
            replaced: Vec::new(),
            unsaved_masters: candidates::select(&stopped_masters, &is_unsaved),
            stopped_masters,
            saved_servers: world
                .container_ixs()
                .filter(|ix| source == Source::Listing && is_saved(world, *ix))
                .collect(),
            doubtful_replicas: doubtful_replicas(world, &diagnosis, source),
            was_down: diagnosis.is_down,
            is_combined: false,
            is_like_waiting: false,
            extensions: Vec::new(),
        };
        let list = empty_remedy.followed_by_candidates(world, &diagnosis);
        let is_small = world.spec().containers.len() <= SMALL_CLUSTER;
        let (seeds, max_combined) = if is_small { (4, 16) } else { (2, 6) };
        Remedies {
            world: world.clone(),
            diagnosis,
            baseline: None,
            is_done: list.is_empty(),
            list,
            combined: Vec::new(),
            run: None,
            partial: None,
            seeds,
            max_combined,
        }
    }

    /// Creates the search and runs it to its end.
    pub fn run_all(world: &World, source: Source) -> Remedies {
        let mut remedies = Remedies::new(world, source);
        while !remedies.is_done {
            remedies.advance(u32::MAX);
        }
        remedies
    }

    /// Simulates at most `events` events in one copy. Returns whether the list has changed.
    #[inline(never)]
    pub fn advance(&mut self, events: u32) -> bool {
        let mut remedies = self.list.iter_mut().chain(&mut self.combined);
        let Some(remedy) = remedies.find(|it| it.outcome.is_none()) else { return false };
        let baseline =
            self.baseline.get_or_insert_with(|| Baseline::new(self.world.clone(), remedy.source));
        let seed = self.partial.as_ref().map_or(0, |it| it.runs);
        let run =
            self.run.get_or_insert_with(|| Run::new(baseline.world.clone(), &remedy.plan, seed));
        let Some(end_diagnosis) = run.advance(&remedy.plan, events) else { return false };
        let mut outcome =
            Outcome::of(baseline, &remedy.steps, run, [&self.diagnosis, &end_diagnosis]);
        match self.partial.take() {
            Some(earlier) => outcome = earlier.merge(outcome),
            None => remedy.prepare_extensions(run, &end_diagnosis),
        }
        self.run = None;
        // If no run has restored service, more seeds could not make the remedy advisable.
        let seeds = if outcome.restored == 0 { 2 } else { self.seeds };
        if outcome.runs < seeds && (outcome.is_restored() || !remedy.is_combined) {
            self.partial = Some(outcome);
            return false;
        }
        remedy.outcome = Some(outcome);
        let is_listed = !remedy.is_combined;
        if remedies.next().is_none() {
            match self.next_combined() {
                Some(next) => self.combined.push(next),
                None => self.finish(),
            }
        }
        is_listed || self.is_done
    }

    /// Whether every remedy has its outcome, and the list its final order.
    pub fn is_done(&self) -> bool {
        self.is_done
    }

    /// The state of the cluster that the remedies are for.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// The remedies. Once all are tried, the best is the first.
    pub fn list(&self) -> &[Remedy] {
        &self.list
    }

    /// The remedy with this [`Remedy::id`].
    pub fn get(&self, id: u32) -> Option<&Remedy> {
        self.list.iter().find(|it| it.id == id)
    }

    /// The first remedy, if all are tried and it restores service in every seed. It may lose keys.
    pub fn best(&self) -> Option<&Remedy> {
        self.list.first().filter(|it| self.is_done && it.restores())
    }

    /// The next combined remedy to try: an extension of the most promising remedy, if that can still beat the best
    /// complete one.
    fn next_combined(&mut self) -> Option<Remedy> {
        if self.max_combined <= self.combined.len() {
            return None;
        }
        let tried: Vec<&Remedy> = self.list.iter().chain(&self.combined).collect();
        let complete = tried.iter().filter(|it| it.restores() && it.remaining_causes().is_empty());
        // A listing counts its loss in shards, so starting a server that may lack a few keys counts as much as
        // abandoning all keys of its shard. The second value breaks that tie against abandoning them.
        let harm =
            |it: &Remedy| (it.loss(), 0 < it.loss() && it.risk() == Some(Risk::AbandonsKeys));
        let least_harm = complete.map(|it| harm(it)).min().unwrap_or((u32::MAX, true));
        // Of the remedies that leave the same causes, only the simplest is extended.
        let effort = |it: &Remedy| (it.loss(), it.steps.len(), it.risk(), it.id);
        let is_simplest = |it: &Remedy| {
            tried.iter().all(|other| {
                other.remaining_causes() != it.remaining_causes() || effort(it) <= effort(other)
            })
        };
        let has_changed = |it: &Remedy| !self.diagnosis.causes().eq(it.remaining_causes());
        let extendable =
            tried.iter().filter(|it| !it.extensions.is_empty() && harm(it) < least_harm);
        let id = extendable
            .filter(|it| is_simplest(it) && has_changed(it))
            .min_by_key(|it| {
                (it.has(|step| matches!(step, Step::Wait)), it.remaining_causes().len(), effort(it))
            })?
            .id;
        let remedy = self.list.iter_mut().chain(&mut self.combined).find(|it| it.id == id)?;
        Some(remedy.extensions.remove(0))
    }

    fn finish(&mut self) {
        let best = self.list.iter().map(Remedy::rank).min();
        let combined = self.combined.drain(..).filter(Remedy::restores).min_by_key(Remedy::rank);
        self.list.extend(combined.filter(|it| Some(it.rank()) < best));
        self.list.arrange_by(Remedy::rank);
        self.list.iter_mut().for_each(|it| it.extensions.clear());
        let position_of_failed = |step: fn(&Step) -> bool| {
            let is_down = |it: &Outcome| it.service == Recovery::Down && it.loss() == 0;
            self.list.iter().position(|it| it.has(step) && it.outcome.as_ref().is_some_and(is_down))
        };
        if let (Some(force), Some(wait)) = (
            position_of_failed(|step| matches!(step, Step::Force(_))),
            position_of_failed(|step| matches!(step, Step::Wait)),
        ) && self.list[force].remaining_causes().first()
            == self.list[wait].remaining_causes().first()
        {
            self.list[force].is_like_waiting = true;
            self.list.remove(wait);
        }
        (self.baseline, self.is_done) = (None, true);
    }
}

/// Whether a listed server is known to be stopped, and to have an append-only file.
fn is_saved(world: &World, ix: ContainerIx) -> bool {
    world.spec().container(ix).is_some_and(|it| ListedServer::of(it).is_refused)
        && world.server(ix).is_some_and(|it| it.config.appendonly)
}

/// For a listing, the replicas that may lack data. Stale replicas count only if there is a majority, since without one
/// even a complete replica becomes stale. Replicas of a `noaddr` master count because they may have synced from a new,
/// empty server at its address. Without a majority, so do the replicas of a stopped master with an append-only file: a
/// link that broke just before the master stopped looks the same as one that broke with it.
fn doubtful_replicas(world: &World, diagnosis: &Diagnosis, source: Source) -> Vec<ContainerIx> {
    let has_majority = !diagnosis.causes().any(|it| matches!(it, Cause::NoMajority { .. }));
    let replicas = |cause: &Cause| match cause {
        Cause::StaleReplica { replicas, .. } if has_majority => replicas.clone(),
        Cause::NotReplaced { replicas, .. }
        | Cause::UnsyncedReplica { replicas, .. }
        | Cause::WrongCredentials { replicas, .. } => replicas.clone(),
        _ => Vec::new(),
    };
    let mut doubtful: Vec<ContainerIx> = diagnosis.causes().flat_map(replicas).collect();
    let may_be_ahead = |ix: &ContainerIx| {
        candidates::has_no_address(world, *ix) || !has_majority && is_saved(world, *ix)
    };
    for master in world.container_ixs().filter(may_be_ahead) {
        let more = candidates::select(&replicas_of(world, master), &|ix| !doubtful.contains(&ix));
        doubtful.extend(more);
    }
    let is_behind = |ix: &ContainerIx| {
        world.spec().container(*ix).is_some_and(|it| ListedServer::of(it).is_behind)
    };
    let behind = world.container_ixs().filter(|ix| is_behind(ix) && !doubtful.contains(ix));
    doubtful.extend(Vec::from_iter(behind));
    if source == Source::Listing { doubtful } else { Vec::new() }
}
