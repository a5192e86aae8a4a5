//! The order and length of what `check` prints.
