//! The tools beside the playground: the cluster builder, and What if.

pub(crate) mod builder;
pub(crate) mod what_if;
