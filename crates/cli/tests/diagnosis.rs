//! `check` on a cluster that is broken now.
