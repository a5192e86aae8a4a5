//! Released components, which convert their properties for the working ones.

pub mod screen;
