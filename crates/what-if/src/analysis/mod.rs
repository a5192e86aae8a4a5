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
//! The module `what_if` of the `slotlab` crate has an example, and `docs/reference/what-if.md` describes the method.
//!
//! An analysis combines its jobs' outputs in a way that does not depend on their order. All cases of a seed start from
//! one snapshot of the settled cluster, and a run ends once its outcome is certain. Only a run's seed is kept, from
//! which the page's Watch button simulates it again.

mod advice;
mod application;
mod case;
mod cause;
mod clients;
mod cluster;
pub mod compare;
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
pub mod settings;
mod simulation;
pub mod size;
pub mod survival;
mod tally;
mod thresholds;
pub mod trial;

pub use crate::hosts::{Host, Placement};
pub use case::{Case, Fault, Scope};
pub use cluster::Cluster;
pub use compare::Comparison;
pub use error::Error;
pub use job::{Analysis, Job, Output, Runner};
pub use listing::is_pasted;
pub use preconditions::check_listing;
pub use procedure::Progress;
pub use procedure::{Script, ScriptError};
pub use rehearsal::Rehearsal;
pub use report::Report;
pub use search::Search;
pub use settings::{ConfigureResult, configure};
pub use settings::{parse_directives, parse_seeds};
pub use simulation::start_cluster;
pub use tally::{Tally, Verdict};
pub use thresholds::Thresholds;

pub use advice::candidates::strictest;
pub use clients::{command, credentials};
pub use compare::default_values;
pub use fix::apply::{Driver, apply};
pub use fix::state::FixState;
pub use report::OPTIONAL_FAULTS;
pub use search::goal::Goal;
pub use search::run::RUNS_PER_SEED;
pub use search::schedule::SearchFault;
pub use settings::client::{CLIENT, CLIENT_OPTION, option_setting};
pub use settings::{LATENCY, NODE_TIMEOUT, REPLICAS, SERVER, WAIT, WRITE_RATE, parse_number};
