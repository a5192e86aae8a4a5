//! Tests of the builder and What if.

pub(crate) mod builder;
pub(crate) mod what_if;
