//! The controls on the stage: selecting nodes, moving slots, partitioning the network and writing keys.

pub(crate) mod client_side;
pub(crate) mod cluster_commands;
pub(crate) mod drain;
pub(crate) mod handler;
pub mod key_form;
pub(crate) mod network_commands;
pub(crate) mod open_slots;
pub mod operations;
pub mod partition;
pub mod partition_draft;
pub mod slot_migration;
pub mod slot_selection;
pub(crate) mod view;
