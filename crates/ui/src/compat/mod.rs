//! Components kept for the released API. They convert their properties for the components that the page uses.

pub mod screen;
