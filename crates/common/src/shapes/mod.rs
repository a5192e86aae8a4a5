//! Shapes: what is to be built, what one node believes, what travels, what became true.
//!
//! Data with its text forms; no behaviour of nodes or of the world.

pub mod action;
mod beside;
pub mod card;
pub mod config;
pub mod fact;
pub mod files;
pub mod flaw;
pub mod history;
mod machine;
pub mod message;
pub mod profile;
mod script_action;
mod sound;
pub mod spec;
pub mod start;
pub mod stream;
pub mod topology;
pub mod workload;
#[doc(hidden)]
pub mod writer;

pub use card::{Card, CardNo, Cards};
pub use config::Config;
pub use fact::Fact;
pub use message::{Epoch, Message};
pub use profile::Profile;
pub use spec::{ContainerIx, Spec};
pub use topology::{NodeLine, Topology};
