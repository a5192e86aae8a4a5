//! A deterministic simulation of Redis Cluster. From a key to a failover:
//!
//! ```rust
//! use slotlab::{Cluster, Reply, Slot};
//! use std::time::Duration;
//!
//! fn main() -> Result<(), slotlab::Error> {
//!     let mut cluster = Cluster::builder().masters(3).replicas_per_master(1).build()?;
//!     let slot = Slot::of(b"user:1"); // 10778
//!     assert_eq!(cluster.master_of(slot), Some(7002)); // it has 5461-10922
//!     let replica = cluster.replicas_of(slot)[0];
//!     cluster.command("SET user:1 Ada")?; // follows MOVED
//!
//!     cluster.kill(7002)?;
//!     cluster.wait_until(Duration::from_secs(30), Cluster::is_healthy)?; // simulated time
//!     assert_eq!(cluster.master_of(slot), Some(replica));
//!     assert_eq!(cluster.command("GET user:1")?, Reply::bulk("Ada"));
//!     Ok(())
//! }
//! ```
//!
//! The library reads no clock and does no I/O. The same settings, seed and calls always give the
//! same result. It simulates Redis 7.0.15 (the default), 7.4.7 and 8.8.0, and Valkey 9.1.0.
//!
//! # The four mechanisms
//!
//! | Mechanism | Start with |
//! |---|---|
//! | Slot hashing | [`Slot::of`], which is `CLUSTER KEYSLOT` |
//! | Slot allocation | [`Plan`] and [`Shard::slots`]: the ranges of `redis-cli --cluster create` |
//! | Replica assignment | [`Plan`] and [`Shard::replicas`]: its pairs, spread over hosts |
//! | Failover | [`Cluster::kill`], [`pause`](Cluster::pause) or [`isolate`](Cluster::isolate), then [`wait_until`](Cluster::wait_until) and [`events`](Cluster::events) |
//!
//! # Going further
//!
//! [`Cluster::into_world`] returns the simulation underneath, which has every other fault, each
//! server's state and the full log.
//!
//! ```
//! use slotlab::sim::{Action, Entry};
//! use slotlab::primitives::Millis;
//!
//! let mut world = slotlab::Cluster::builder().build()?.into_world();
//! let mut log: Vec<Entry> = Vec::new();
//! let master = world.find("7001").expect("nodes are named after their ports");
//! world.apply(&Action::LosePower(vec![master]), &mut log)?;
//! world.run_until(world.now() + Millis::from_s(30), &mut log);
//! for entry in &log {
//!     println!("{}", slotlab::script::line(&world, entry));
//! }
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! | Module | Use it for |
//! |---|---|
//! | [`sim`] | The simulated cluster ([`World`](sim::World)), actions on it, and its event log |
//! | [`primitives`] | Value types: time, seeds, hash slots, commands and replies |
//! | [`model`] | Plain data: a server's [`Config`](model::Config), cluster specifications, topology |
//! | [`node`] | The state of one server, as returned by [`World::node`](sim::World::node) |
//! | [`client`] | Models of client libraries, with their timeouts, retries and topology refresh |
//! | [`compose`] | Building a cluster specification from `docker-compose.yml` and `redis.conf` |
//! | [`script`] | Formatting log entries as text, with [`script::line`], and scripting a simulation |
//! | [`what_if`] | Trying every failure on a cluster, comparing settings, and searching for a failure |
//! | [`i18n`] | The language of a report's text |
//! | `verify` | Testing an exercise file, with the Cargo feature `verify` |

mod builder;
mod cluster;
mod commands;
mod error;
mod plan;
pub mod sim;
#[cfg(feature = "verify")]
pub mod verify;
pub mod what_if;

pub use builder::ClusterBuilder;
pub use cluster::Cluster;
pub use error::{Error, ErrorKind};
pub use plan::{Plan, Shard};
pub use slotlab_common::primitives::{Reply, Slot};

/// Value types: time, seeds, hash slots, addresses, commands and replies.
pub mod primitives {
    pub use slotlab_common::primitives::{
        Argv, Host, HostPort, Millis, NodeId, ReplId, Reply, Rng, Seed, Slot, SlotSet, Time,
    };
}

/// Plain data: a server's settings and version, the containers to simulate, and a parsed `CLUSTER NODES` reply.
pub mod model {
    pub use slotlab_common::model::{
        Config, ContainerIx, Epoch, Message, NodeLine, Profile, ServerEvent, Spec, Topology,
    };
}

/// One Redis server, as returned by [`World::node`](sim::World::node). Reading it does not affect the simulation.
pub mod node {
    pub use slotlab_engine::node::Node;
}

/// Models of cluster client libraries: a [`Preset`](client::Preset) for each version, and the user's options.
pub mod client {
    pub use slotlab_client_tools::client::{
        ClientConfig, ClientError, ClientOption, ClientState, Library, OptionKind, OptionValue,
        Policy, Preset,
    };
    pub use slotlab_common::model::application::ApplicationSpec;
}

/// Reads `docker-compose.yml`, `.env` and `redis.conf` into a specification. [`read`](compose::read) has an example.
pub mod compose {
    pub use slotlab_client_tools::compose::{
        Caller, Diagnostic, DiagnosticCode, FilePlace, Files, LoadedProject, Severity, read,
        read_for,
    };
}

/// Formats log entries as text, and runs directives such as `kill 7001`.
pub mod script {
    pub use slotlab_engine::script::{
        DIRECTIVES, Directive, Runner, ScriptError, line, live, sentence,
    };
}

/// The languages in which text is produced.
pub mod i18n {
    pub use slotlab_common::i18n::Lang;
}

#[cfg(doctest)]
#[doc = include_str!("../docs/install.md")]
struct InstallGuide;
