//! View data for servers, slot owners and the cluster status.

pub mod blocked_links;
pub mod cluster_status;
pub mod server_state;
pub mod slot_owners;
