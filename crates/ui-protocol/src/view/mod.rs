//! The view data that the engine sends to the page: text, geometry, and buttons with their messages.
//!
//! These types are plain data, apart from the little that the page computes itself, such as hit testing and key lookup.
//! Each feature's `view` module in `src/app/` builds them from a session.

#[doc(hidden)]
pub mod action_marks;
pub mod actions;
pub mod application;
pub mod article;
pub mod author;
#[doc(hidden)]
pub mod bar;
pub mod branches;
pub mod builder;
#[doc(hidden)]
pub mod button;
pub mod caption;
#[doc(hidden)]
pub mod card;
#[doc(hidden)]
pub mod challenges;
pub mod class;
#[doc(hidden)]
pub mod classes;
pub mod classroom;
pub mod client;
pub mod console;
pub mod course;
pub mod curve;
#[doc(hidden)]
pub mod data;
#[doc(hidden)]
pub mod design;
#[doc(hidden)]
pub mod diagnosis;
pub mod diagram;
pub mod disc;
pub mod drill;
pub mod embed;
pub mod exercise;
pub mod explanation;
#[doc(hidden)]
pub mod failures_panel;
pub mod feedback;
#[doc(hidden)]
pub mod figure;
pub mod files_panel;
pub mod gradebook;
pub mod grades;
pub mod hashing;
pub mod hints;
pub mod inspector;
#[doc(hidden)]
pub mod key_layout;
pub mod keymap;
pub mod keys;
#[doc(hidden)]
pub mod keys_panel;
pub mod lab_store;
pub mod labels;
#[doc(hidden)]
pub mod learn;
pub mod ledger;
pub mod lesson;
#[doc(hidden)]
pub mod lesson_controls;
#[doc(hidden)]
pub mod lesson_input;
pub mod loupe;
pub mod marks;
pub mod moment;
pub mod narration;
pub mod navigation;
#[doc(hidden)]
pub mod node_menu;
#[doc(hidden)]
pub mod nodes_panel;
pub mod outline;
pub mod packets;
pub mod part;
pub mod partition;
pub mod paste;
#[doc(hidden)]
pub mod pins;
pub mod popup_position;
#[doc(hidden)]
pub mod presentation;
pub mod qr;
pub mod rails;
pub mod reel;
#[doc(hidden)]
pub mod remark;
pub mod replay;
pub mod rich;
pub mod ring;
pub mod roster;
#[doc(hidden)]
pub mod scorm_package;
#[doc(hidden)]
pub mod screen;
pub mod share;
pub mod slot_selection;
pub mod stage;
pub mod steps;
pub mod story_card;
pub mod stroke;
#[doc(hidden)]
pub mod teacher;
pub mod terms;
pub mod timeline;
pub mod top;
pub mod transport;
pub mod undo;
pub mod wall;
pub mod what_if;
pub mod width;
pub mod writes;
