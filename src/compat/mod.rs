//! The public paths of the application layer, which stay valid however `app` is laid out.
//!
//! Only re-exports, conversions and released items that the page does not use belong here, and nothing else in this crate imports them.

pub mod backstage;
pub mod help;
mod key_form;
pub mod lesson_list;
mod lessons;
mod node_menu;
mod renamed_methods;
pub mod session;
mod stage;
mod toolbar;
pub mod view;
mod whole_view;
