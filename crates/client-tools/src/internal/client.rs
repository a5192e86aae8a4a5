//! Working types: client.
