//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

pub use crate::compat::message::{COPY_CONF, UNDO_ACTION};
pub use crate::msg::message::{Message, Navigation, Request};
pub use crate::update::{EmbedWork, Update, ViewChanges};

pub mod action_marks {
    pub use crate::view::action_marks::*;
}
pub mod bar {
    pub use crate::view::bar::*;
}
pub mod button {
    pub use crate::view::button::*;
}
pub mod card {
    pub use crate::view::card::*;
}
pub mod challenges {
    pub use crate::view::challenges::*;
}
pub mod classes {
    pub use crate::view::classes::*;
}
pub mod data {
    pub use crate::view::data::*;
}
pub mod design {
    pub use crate::view::design::*;
}
pub mod diagnosis {
    pub use crate::view::diagnosis::*;
}
pub mod figure {
    pub use crate::msg::figure::*;
    pub use crate::view::figure::*;
}
pub mod key_layout {
    pub use crate::view::key_layout::*;
}
pub mod learn {
    pub use crate::view::learn::*;
}
pub mod lesson_controls {
    pub use crate::view::lesson_controls::*;
}
pub mod lesson_input {
    pub use crate::view::lesson_input::*;
}
pub mod node_menu {
    pub use crate::view::node_menu::*;
}
pub mod pins {
    pub use crate::view::pins::*;
}
pub mod presentation {
    pub use crate::view::presentation::*;
}
pub mod screen {
    pub use crate::view::screen::*;
}
pub mod teacher {
    pub use crate::view::teacher::*;
}
pub mod failures {
    pub use crate::view::failures_panel::*;
}
pub mod keys {
    pub use crate::view::keys_panel::*;
}
pub mod nodes {
    pub use crate::view::nodes_panel::*;
}
pub mod scorm {
    pub use crate::view::scorm_package::*;
}
pub mod links {
    pub use crate::links::*;
}
pub mod outside_work {
    pub use crate::msg::outside_work::*;
}
pub mod submitters_message {
    pub use crate::msg::submitters::*;
}

pub use crate::view::remark::REMARK_CLASS;
