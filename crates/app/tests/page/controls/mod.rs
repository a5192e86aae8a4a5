//! Tests of what the user does to the cluster.

pub(crate) mod bar;
pub(crate) mod diagnosis_card;
pub(crate) mod failures_panel;
pub(crate) mod hashing;
pub(crate) mod keys_panel;
pub(crate) mod new_address;
pub(crate) mod node_actions;
pub(crate) mod node_removal;
pub(crate) mod nodes_panel;
pub(crate) mod partition_line;
pub(crate) mod pins;
pub(crate) mod slots;
