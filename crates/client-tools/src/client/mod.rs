//! Models of cluster client libraries.
//!
//! One state machine simulates every library. A [`Preset`] holds the [`Policy`] of one library
//! version, a [`ClientConfig`] adds the user's options, and an
//! [`ApplicationSpec`](slotlab_common::model::application::ApplicationSpec) starts an application that writes through it.

mod address;
pub mod config;
mod error;
mod failure;
pub mod machine;
mod option;
mod policy;
pub mod presets;
mod slot_map;
pub mod snippet;
mod state;

pub use address::NodeAddress;
pub use config::ClientConfig;
pub use error::ClientError;
pub use option::{ClientOption, OptionKind, OptionValue};
pub use policy::Policy;
pub use presets::{Library, Preset};
pub use state::{CachedRange, ClientState, PendingCall, WaitReason};
