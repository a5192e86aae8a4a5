//! Diagnoses why a cluster is down: the causes, the evidence in the nodes' replies, and whether waiting helps.
//!
//! Causes come from the simulation's true state, so they are known before any node notices. Evidence is only what a
//! node would reply now. Remedies are not part of this module; they are tried on copies of the world.
//!
//! Invariants: every outage has a finding, even if only [`Cause::Unknown`]. [`SelfRecovery::Yes`] and [`SelfRecovery::No`] hold
//! under any seed, if no user or script acts.

mod cause;
mod evidence;
mod failover;
mod formatter;
mod links;
mod network;
mod nodes;
mod recovery;
mod replication;
mod slots;
mod survey;

pub use cause::Cause;
pub use evidence::{Evidence, Statement};
pub use formatter::DiagnosisFormatter;
pub use links::wrong_announcement;
pub use nodes::{flagged_peers, has_never_synced, is_served, master_of, replicas_of, running_node};
pub use slots::broken_migrations;
pub use survey::ClusterSurvey;

use crate::sim::World;
use serde::{Deserialize, Serialize};

/// What is wrong with a cluster. It holds no times, so it changes only with the cluster's state.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Diagnosis {
    /// The root cause comes first, and faults that cause no outage last.
    pub findings: Vec<Finding>,
    /// Whether writes to some slot fail or wait now.
    pub is_down: bool,
    /// Whether all slots will be served. If no finding causes an outage, whether the findings go away.
    #[serde(rename = "waiting")]
    pub self_recovery: SelfRecovery,
}

/// One cause and its evidence.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Finding {
    /// The cause of the problem.
    pub cause: Cause,
    /// Empty while no node has noticed.
    pub evidence: Vec<Evidence>,
    /// Whether it ends by itself.
    #[serde(rename = "waiting")]
    pub self_recovery: SelfRecovery,
}

/// Whether waiting helps. Of several findings, the greatest value holds.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum SelfRecovery {
    /// The cluster recovers by itself.
    Yes,
    /// It depends on timing, or on something that the diagnosis does not follow.
    Uncertain,
    /// It needs an operator's action.
    No,
}

impl SelfRecovery {
    /// Its name in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            SelfRecovery::Yes => "yes",
            SelfRecovery::Uncertain => "uncertain",
            SelfRecovery::No => "no",
        }
    }

    fn uncertain_if(self, is_in_doubt: bool) -> SelfRecovery {
        if is_in_doubt { SelfRecovery::Uncertain } else { self }
    }
}

/// The findings that the checks have collected so far.
#[derive(Default)]
struct CheckResults {
    outages: Vec<(Cause, SelfRecovery)>,
    /// Faults that last, but keep no slot from being served.
    warnings: Vec<Cause>,
    is_down: bool,
}

impl CheckResults {
    fn add(&mut self, cause: Cause, recovery: SelfRecovery) {
        self.outages.push((cause, recovery));
    }

    fn self_recovery(&self) -> Option<SelfRecovery> {
        self.outages.iter().map(|(_, recovery)| *recovery).max()
    }
}

impl Diagnosis {
    /// Diagnoses the present state, without simulating anything.
    pub fn of(world: &World) -> Diagnosis {
        let survey = ClusterSurvey::of(world);
        let results = check(&survey);
        let without_outage =
            if results.warnings.is_empty() { SelfRecovery::Yes } else { SelfRecovery::No };
        let self_recovery = results.self_recovery().unwrap_or(without_outage);
        let warnings = results.warnings.into_iter().map(|cause| (cause, SelfRecovery::No));
        let finding = |(cause, self_recovery)| Finding {
            evidence: evidence::of(&survey, &cause),
            cause,
            self_recovery,
        };
        let findings = results.outages.into_iter().chain(warnings).map(finding).collect();
        Diagnosis { findings, is_down: results.is_down, self_recovery }
    }

    /// Whether nothing was found.
    pub fn is_healthy(&self) -> bool {
        self.findings.is_empty()
    }

    /// The findings without their evidence.
    pub fn causes(&self) -> impl Iterator<Item = &Cause> {
        self.findings.iter().map(|finding| &finding.cause)
    }
}

fn check(survey: &ClusterSurvey<'_>) -> CheckResults {
    let world = survey.world;
    if !world.spec().servers().any(|(_, server)| server.config.cluster_enabled) {
        return CheckResults::default();
    }
    let is_down = !survey.service.spans.iter().all(|span| is_served(world, span));
    let mut results = CheckResults { is_down, ..CheckResults::default() };
    if is_down && slots::is_not_created(survey) {
        let may_be_created =
            world.is_job_running() || world.container_ixs().any(|ix| world.will_start(ix));
        results.add(Cause::NotCreated, SelfRecovery::No.uncertain_if(may_be_created));
        return results;
    }
    failover::check(survey, &mut results);
    network::check(survey, &mut results);
    slots::check(survey, &mut results);
    replication::check(survey, &mut results);
    network::explain(survey, &mut results);
    recovery::check(survey, &mut results);
    results
}
