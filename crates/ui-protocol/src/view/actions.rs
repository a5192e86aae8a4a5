//! Recognises the keyboard shortcuts for actions on a node.

/// Whether a key is one of the shortcuts for nodes.
pub fn is_node_shortcut(key: &str) -> bool {
    ["K", "P", "R", "I"].iter().any(|shortcut| shortcut.eq_ignore_ascii_case(key))
}
