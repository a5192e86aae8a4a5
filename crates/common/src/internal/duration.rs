//! Working types: duration.
