//! Working types: diagnostic.
