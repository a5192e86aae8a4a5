//! Working types: variables.
