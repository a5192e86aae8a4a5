//! Working types: action.
