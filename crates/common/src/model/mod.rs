//! Plain data: server configuration, cluster specifications, topology, actions and events.
//!
//! Start with [`Config`] to choose a server's settings, and [`Spec`] to describe what to simulate.
//! Nothing here runs a simulation.
//!
//! | Type | Describes |
//! |---|---|
//! | [`Config`] | The settings of one server, as in `redis.conf` |
//! | [`Profile`] | The Redis or Valkey version that a server runs |
//! | [`Spec`] | Containers and networks; a [`ContainerIx`] identifies one container |
//! | [`Action`](action::Action) | A fault to inject, or something that a client does |
//! | [`ServerEvent`] | An event on one node, such as a vote or a promotion |
//! | [`Topology`] | A parsed `CLUSTER NODES` reply |
//! | [`Message`] | A cluster bus message |

pub mod action;
mod add_server;
pub mod application;
pub mod bulk_limits;
pub mod config;
pub mod fault;
pub mod files;
pub mod history;
pub mod interned;
pub mod key_workload;
mod machine;
pub mod message;
pub mod new_address;
pub mod pins;
pub mod profile;
pub mod recording_error;
pub mod refusal;
pub mod server_event;
pub mod spec;
mod spec_check;
pub mod start;
pub mod stored;
pub mod stream;
pub mod topology;
pub mod variables;
pub mod workload;
pub mod writer;

pub use config::Config;
pub use interned::{Card, CardNo, Cards};
pub use message::{Epoch, Message};
pub use profile::Profile;
pub use server_event::ServerEvent;
pub use spec::{ContainerIx, Spec};
pub use topology::{NodeLine, Topology};
