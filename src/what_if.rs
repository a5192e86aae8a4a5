//! Failure analysis: whether a cluster survives a fault, its downtime, and its lost writes.
//!
//! Capture a running cluster's layout and settings as a [`Cluster`], then choose an analysis:
//!
//! - A [`Report`] tries the failure of each host, zone and node.
//! - A [`Rehearsal`] runs a shell script, undisturbed and with a failure at each of its steps.
//! - A [`Comparison`] tries one failure with several values of a setting.
//! - A [`Search`] tries random sequences of faults until one has a given result, such as a lost
//!   write.
//!
//! Each starts a copy of the cluster for every seed and injects faults into the copy while
//! simulated clients write to it. Nothing runs until you call [`Analysis::run`], or distribute the
//! analysis's [`Job`]s over threads yourself.
//!
//! ```
//! use slotlab::model::Config;
//! use slotlab::sim::World;
//! use slotlab::what_if::{Analysis, Cluster, Host, Report, Verdict};
//! use slotlab::primitives::{Millis, Seed, Time};
//!
//! let config = Config { cluster_enabled: true, ..Config::default() };
//! let mut world = World::ready(Time::from_unix_s(1_700_000_000), 3, 3, &config, Seed(1));
//! world.run_until(world.now() + Millis::from_s(10), &mut ());
//!
//! // The first host has the masters, and the second their replicas.
//! let servers: Vec<_> = world.container_ixs().collect();
//! let hosts = [Host::new("a".into(), servers[..3].into()), Host::new("b".into(), servers[3..].into())];
//! let mut report = Report::new(Cluster::capture(&world, &hosts)?, 0..2, false)?;
//! report.run();
//!
//! let verdict = |id| report.cases().find(|(case, _)| case.id() == id).map(|(_, tally)| tally.verdict());
//! assert_eq!(verdict("lose:host:a"), Some(Verdict::StaysDown));
//! assert_eq!(verdict("lose:host:b"), Some(Verdict::StaysUp));
//! assert_eq!(verdict("lose:node:7001"), Some(Verdict::FailsOver));
//! # Ok::<(), slotlab::what_if::Error>(())
//! ```
//!
//! Methods that produce text take a language: `slotlab::i18n::Lang::En` for English or `Lang::Ko`
//! for Korean. `docs/reference/what-if.md` in the repository describes the method and the output.

pub use slotlab_what_if::analysis::{
    Analysis, Case, Cluster, Comparison, Error, Fault, Host, Job, Output, Placement, Rehearsal,
    Report, Runner, Scope, Script, ScriptError, Search, Tally, Thresholds, Verdict, check_listing,
    parse_directives, parse_seeds, start_cluster,
};
