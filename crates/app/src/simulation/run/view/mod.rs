//! View data for servers, slot owners and the cluster status.

pub(crate) mod atomic_migrations;
pub mod blocked_links;
pub mod cluster_status;
pub(crate) mod next_step;
pub(crate) mod observers;
pub(crate) mod open_slots;
pub mod server_state;
pub(crate) mod slot_owners;
pub(crate) mod timers;
