//! A deterministic simulation of Redis Cluster.
//!
//! It simulates Redis 7.0.15 (the default), Redis 7.4.7, Redis 8.8.0 and Valkey 9.1.0. Choose a
//! version with [`Config::with_profile`](shapes::Config::with_profile).
//!
//! The library reads no clock and does no I/O. Time passes only when you run the simulation, and
//! the same configuration, seed and actions always give the same result.
//!
//! # Recommended API
//!
//! | Module | Use it for |
//! |---|---|
//! | [`sim`] | The simulated cluster ([`World`](sim::World)), actions on it, and its event log |
//! | [`words`] | Value types: time, seeds, hash slots, commands and replies |
//! | [`shapes`] | Plain data: a server's [`Config`](shapes::Config), cluster specifications, topology |
//! | [`node`] | The state of one server, as returned by [`World::node`](sim::World::node) |
//! | [`compose`] | Building a cluster specification from `docker-compose.yml` and `redis.conf` |
//! | [`script`] | Formatting log entries as text, with [`script::line`], and scripting a simulation |
//! | [`what_if`] | Trying every failure on a cluster, comparing settings, and searching for a failure |
//!
//! The other modules serve the web page and the command line. They are public, but hidden from this
//! documentation. A few types are listed twice, because their names from the first release remain as
//! aliases: `sim::Line` is [`sim::DialState`], for example.
//!
//! # Build a cluster
//!
//! [`World::ready`](sim::World::ready) starts a cluster that is already formed. Its servers are
//! named after their ports: masters first, from 7001, then replicas.
//!
//! ```
//! use slotlab::shapes::Config;
//! use slotlab::sim::World;
//! use slotlab::words::{Millis, Seed, Time};
//!
//! let config =
//!     Config { cluster_enabled: true, cluster_node_timeout: Millis(2000), ..Config::default() };
//! let (masters, replicas) = (3, 3);
//! let start = Time::from_unix_s(1_700_000_000);
//! let mut world = World::ready(start, masters, replicas, &config, Seed(7));
//!
//! // A replica can be elected only after its first sync. `&mut ()` discards the log.
//! world.run_until(start + Millis::from_s(10), &mut ());
//! assert!(world.is_settled());
//! ```
//!
//! Each of the next two examples starts from this `world`.
//!
//! # Act and run
//!
//! [`World::apply`](sim::World::apply) performs an [`Action`](sim::Action) at the current time, such
//! as killing a server or partitioning the network. [`World::run_until`](sim::World::run_until)
//! advances the time. Both write what happens to a log.
//!
//! ```
//! # use slotlab::shapes::Config;
//! # use slotlab::sim::World;
//! # use slotlab::words::{Millis, Seed, Time};
//! # let config =
//! #     Config { cluster_enabled: true, cluster_node_timeout: Millis(2000), ..Config::default() };
//! # let mut world = World::ready(Time::from_unix_s(1_700_000_000), 3, 3, &config, Seed(7));
//! # world.run_until(world.now() + Millis::from_s(10), &mut ());
//! use slotlab::sim::{Action, Entry};
//!
//! let mut log: Vec<Entry> = Vec::new();
//! let master = world.find("7001").expect("the first master");
//! world.apply(&Action::Kill(master), &mut log).expect("the server is running");
//! world.run_until(world.now() + Millis::from_s(6), &mut log);
//!
//! let replica = world.find("7004").expect("its replica");
//! let promoted = world.node(replica).expect("the server is running");
//! assert!(!promoted.cluster().is_replica());
//!
//! for entry in &log {
//!     println!("{}", slotlab::script::line(&world, entry));
//! }
//! ```
//!
//! # Inspect
//!
//! [`World::service`](sim::World::service) reports which server owns each slot and whether it
//! answers. [`World::call`](sim::World::call) sends a Redis command and advances the time until
//! the reply arrives; it does not follow redirections.
//!
//! ```
//! # use slotlab::shapes::Config;
//! # use slotlab::sim::World;
//! # use slotlab::words::{Millis, Seed, Time};
//! # let config =
//! #     Config { cluster_enabled: true, cluster_node_timeout: Millis(2000), ..Config::default() };
//! # let mut world = World::ready(Time::from_unix_s(1_700_000_000), 3, 3, &config, Seed(7));
//! # world.run_until(world.now() + Millis::from_s(10), &mut ());
//! use slotlab::words::{Reply, Slot};
//!
//! let service = world.service();
//! assert_eq!(service.served(), 16384);
//! let owner = service.of(Slot::of(b"foo")).owner.expect("the slot is assigned");
//! assert_eq!(world.name(owner), "7003");
//!
//! let client = world.open(owner);
//! world.call(client, "SET foo bar");
//! assert_eq!(world.call(client, "GET foo"), Some(Reply::bulk("bar")));
//! assert_eq!(world.call(client, "GET bar"), Some(Reply::error("MOVED 5061 127.0.0.1:7001")));
//! ```
//!
//! # Hash a key
//!
//! [`Slot::of`](words::Slot::of) computes a key's hash slot, as `CLUSTER KEYSLOT` does.
//!
//! ```
//! use slotlab::words::Slot;
//!
//! assert_eq!(Slot::of(b"foo").number(), 12182);
//! // Only the hash tag between the braces is hashed.
//! assert_eq!(Slot::of(b"{user:1}:name"), Slot::of(b"{user:1}:email"));
//! ```

// The cluster itself is a crate of its own, which cannot know what is here. Its modules keep the names that
// they have there.
#[doc(hidden)]
pub use slotlab_engine::{cli, export, manager, paste, say, shell, story, timeline};
pub use slotlab_engine::{client, compose, node, script, shapes, sim, words};

// So is all that the page knows of it. Its messages and views are also named where they are handled and made.
#[doc(hidden)]
pub use slotlab_seam as seam;

#[doc(hidden)]
pub mod api;
mod app;
mod backend;
mod compat;
mod hosts;
mod server_names;
mod table_text;
#[doc(hidden)]
pub mod teach;
#[doc(hidden)]
pub mod verify;
pub mod what_if;

#[doc(hidden)]
pub use compat::{backstage, session, view};

#[doc(hidden)]
pub mod internal;
