//! Working types: shell.
