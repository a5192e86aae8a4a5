//! What the user does to the cluster. The files here handle the ring: selecting nodes, moving slots and drawing a
//! partition. The folders are the three tabs, the pinned keys, the hashing steps and the diagnosis of an outage.

pub(crate) mod cluster_commands;
pub(crate) mod diagnosis;
pub(crate) mod drain;
pub(crate) mod failures;
pub(crate) mod handler;
pub(crate) mod hashing;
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
pub mod view;
