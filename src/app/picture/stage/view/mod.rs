//! View data for the stage: geometry, labels and packets.

pub mod client_sign;
pub(crate) mod contour;
pub(crate) mod current;
pub(crate) mod current_roles;
pub(crate) mod data;
pub(crate) mod drawing;
pub mod geometry;
pub mod label_layout;
pub(crate) mod last_command;
pub(crate) mod layout;
pub(crate) mod lesson_ring;
pub mod network_rules;
pub(crate) mod node;
pub mod node_angles;
pub(crate) mod node_facts;
pub(crate) mod node_labels;
pub(crate) mod node_text;
pub mod packet_path;
pub mod packet_routes;
pub(crate) mod packets;
pub(crate) mod partition_line;
pub mod replication_links;
pub mod ring;
pub mod scene;
pub(crate) mod slot_labels;
mod votes;
mod waiting;
