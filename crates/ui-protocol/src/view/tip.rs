//! The remark below a surprising reply in the console.

/// The CSS classes of its line, which has a "Why?" button.
pub const TIP_CLASS: &str = "say remark";
