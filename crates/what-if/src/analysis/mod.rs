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
//! use slotlab_common::model::Config;
//! use slotlab_engine::sim::World;
//! use crate::analysis::{Analysis, Cluster, Host, Report, Verdict};
//! use slotlab_common::primitives::{Millis, Seed, Time};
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
//! # Ok::<(), crate::analysis::Error>(())
//! ```
//!
//! Methods that produce text take a language: `slotlab_common::i18n::Lang::En` for English or `Lang::Ko`
//! for Korean. `docs/reference/what-if.md` in the repository describes the method and the output.

mod advice;
mod application;
mod case;
mod cause;
mod clients;
mod cluster;
mod compare;
mod copy;
mod data;
mod equivalence;
mod error;
pub mod failure_test;
mod fix;
mod gaps;
mod job;
pub(crate) mod listing;
mod logins;
mod node_state;
pub mod outage;
pub mod output;
mod preconditions;
mod procedure;
pub(crate) mod rehearsal;
pub mod remedy;
pub mod report;
mod search;
mod service;
mod settings;
mod simulation;
pub mod size;
pub(crate) mod survival;
mod tally;
mod thresholds;
mod trial;

pub use crate::hosts::{Host, Placement};
pub use case::{Case, Fault, Scope};
pub use cluster::Cluster;
pub use compare::Comparison;
pub use error::Error;
pub use job::{Analysis, Job, Output, Runner};
pub(crate) use listing::is_pasted;
pub use preconditions::check_listing;
pub use procedure::Progress;
pub use procedure::{Script, ScriptError};
pub use rehearsal::Rehearsal;
pub use report::Report;
pub use search::Search;
pub use settings::{Configured, configure};
pub use settings::{parse_directives, parse_seeds};
pub use simulation::start_cluster;
pub use tally::{Tally, Verdict};
pub use thresholds::Thresholds;

pub(crate) use advice::candidates::strictest;
pub(crate) use clients::{command, credentials};
pub(crate) use compare::default_values;
pub(crate) use fix::apply::{Driver, apply};
pub(crate) use fix::state::FixState;
pub(crate) use report::OPTIONAL_FAULTS;
pub(crate) use search::goal::Goal;
pub(crate) use search::run::RUNS_PER_SEED;
pub(crate) use search::schedule::SearchFault;
pub(crate) use settings::client::{CLIENT, CLIENT_OPTION, option_setting};
pub(crate) use settings::{
    LATENCY, NODE_TIMEOUT, REPLICAS, SERVER, WAIT, WRITE_RATE, parse_number,
};
