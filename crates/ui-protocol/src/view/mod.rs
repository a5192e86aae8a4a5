//! The view data that the engine sends to the page: text, geometry, and buttons with their messages.
//!
//! These types are plain data, apart from the little that the page computes itself, such as hit testing and key lookup.
//! Each feature's `view` module in `src/app/` builds them from a session.

#[doc(hidden)]
pub(crate) mod action_marks;
pub mod actions;
pub mod application;
pub mod article;
pub mod author;
#[doc(hidden)]
pub(crate) mod bar;
pub mod branches;
pub mod builder;
#[doc(hidden)]
pub(crate) mod button;
pub mod caption;
#[doc(hidden)]
pub(crate) mod card;
#[doc(hidden)]
pub(crate) mod challenges;
pub mod chapters;
pub mod class;
#[doc(hidden)]
pub(crate) mod classes;
pub mod classroom;
pub mod client;
pub mod console;
pub mod course;
pub mod curve;
#[doc(hidden)]
pub(crate) mod data;
#[doc(hidden)]
pub(crate) mod design;
#[doc(hidden)]
pub(crate) mod diagnosis;
pub mod diagram;
pub mod disc;
pub mod drill;
pub mod embed;
pub mod exercise;
pub mod explanation;
#[doc(hidden)]
pub(crate) mod failures_panel;
pub mod feedback;
#[doc(hidden)]
pub(crate) mod figure;
pub mod files_panel;
pub mod gradebook;
pub mod grades;
pub mod hashing;
pub mod help;
pub mod hints;
pub mod inspector;
#[doc(hidden)]
pub(crate) mod key_layout;
pub mod keymap;
pub mod keys;
#[doc(hidden)]
pub(crate) mod keys_panel;
pub mod lab_store;
pub mod labels;
#[doc(hidden)]
pub(crate) mod learn;
pub mod ledger;
pub mod lesson;
#[doc(hidden)]
pub(crate) mod lesson_controls;
#[doc(hidden)]
pub(crate) mod lesson_input;
pub mod loupe;
pub mod map;
pub mod marks;
pub mod menu;
pub mod moment;
pub mod narration;
pub mod navigation;
#[doc(hidden)]
pub(crate) mod node_menu;
#[doc(hidden)]
pub(crate) mod nodes_panel;
pub mod outline;
pub mod packets;
pub mod part;
pub mod partition;
pub mod paste;
#[doc(hidden)]
pub(crate) mod pins;
pub mod playground;
pub mod popup_position;
#[doc(hidden)]
pub(crate) mod presentation;
pub mod qr;
pub mod rails;
pub mod reel;
#[doc(hidden)]
pub(crate) mod remark;
pub mod replay;
pub mod rich;
pub mod ring;
pub mod roster;
#[doc(hidden)]
pub(crate) mod scorm_package;
#[doc(hidden)]
pub(crate) mod screen;
pub mod share;
pub mod slot_selection;
pub mod stage;
pub mod steps;
pub mod story_card;
pub mod stroke;
#[doc(hidden)]
pub(crate) mod teacher;
pub mod terms;
pub mod timeline;
pub mod tool;
pub mod top;
pub mod transport;
pub mod undo;
pub mod wall;
pub mod what_if;
pub mod width;
pub mod writes;

#[doc(hidden)]
pub use self::{actions as deeds, branches as lanes, classroom as desk, lab_store as shelf};

#[doc(hidden)]
pub use self::popup_position as beside;

#[doc(hidden)]
pub use self::slot_selection as hand;

#[doc(hidden)]
pub use self::files_panel as rail;

#[doc(hidden)]
pub use self::narration as telling;
