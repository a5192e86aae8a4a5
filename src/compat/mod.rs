//! The public paths of the application layer, which stay valid however `app` is laid out.
//!
//! Only re-exports, conversions and released items that the page does not use belong here, and nothing else in this crate imports them.

pub mod backstage;
pub mod chapter_row;
pub mod help;
pub mod inspector;
mod key_form;
pub mod lesson_list;
mod lessons;
pub mod narration;
pub mod node_actions;
mod node_menu;
mod playground;
mod renamed_methods;
pub mod session;
mod stage;
mod toolbar;
pub mod view;
mod whole_view;
