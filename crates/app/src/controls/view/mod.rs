//! View data for the controls: menus, cards and the node inspector.

pub mod inspector;
pub(crate) mod keys;
pub mod node_actions;
pub(crate) mod node_menu;
pub mod partition_card;
pub mod partition_effects;
