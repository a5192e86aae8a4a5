//! Working types: sim.
