//! The buttons for actions on a node, and the advice shown when the cluster needs manual repair.

/// Whether a key is one of the shortcuts for nodes.
pub fn is_node_shortcut(key: &str) -> bool {
    ["K", "P", "R", "I"].iter().any(|own| own.eq_ignore_ascii_case(key))
}
