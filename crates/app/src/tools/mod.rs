//! The tools beside the playground: the cluster builder, and What if.

pub(crate) mod builder;
pub mod what_if;
