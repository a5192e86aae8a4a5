//! The API at the crate's root: the plan of `--cluster create`, and a cluster to run commands and faults on.

mod builder;
mod cluster;
mod commands;
mod error;
pub(crate) mod plan;

pub use builder::ClusterBuilder;
pub use cluster::Cluster;
pub(crate) use cluster::agrees_with;
pub use error::{Error, ErrorKind};
pub use plan::{Plan, Shard};
