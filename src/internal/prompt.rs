//! Working types: prompt.
