//! Released components that the page does not use.

pub mod help;
