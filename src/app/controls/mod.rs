//! The controls on the stage: selecting nodes, moving slots, partitioning the network and writing keys.

pub(crate) mod cluster_commands;
pub(crate) mod diagnosis;
pub(crate) mod drain;
pub(crate) mod failures;
pub(crate) mod handler;
pub(crate) mod hashing;
pub mod key_form;
pub(crate) mod keys;
pub(crate) mod network_commands;
pub(crate) mod nodes;
pub(crate) mod open_slots;
pub mod operations;
pub mod partition_draft;
pub(crate) mod pins;
pub(crate) mod playground;
pub mod slot_migration;
pub mod slot_selection;
pub(crate) mod view;
