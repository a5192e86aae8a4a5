//! A view as the page gets it: words, geometry, and buttons with their messages.
//!
//! Data, and the little that the page has to work out by itself: what lies under a pointer, what a key means. Absent:
//! how it comes about; each feature's `view` in `src/app/` makes it from a session.

pub mod actions;
pub mod application;
pub mod article;
pub mod author;
pub mod beside;
pub mod branches;
pub mod builder;
pub mod caption;
pub mod chapters;
pub mod class;
pub mod classroom;
pub mod client;
pub mod console;
pub mod course;
pub mod curve;
pub mod diagram;
pub mod disc;
pub mod drill;
pub mod embed;
pub mod exercise;
pub mod explanation;
pub mod feedback;
pub mod gradebook;
pub mod grades;
pub mod hand;
pub mod hashing;
pub mod help;
pub mod hints;
pub mod inspector;
pub mod keymap;
pub mod keys;
pub mod lab_store;
pub mod labels;
pub mod ledger;
pub mod lesson;
pub mod loupe;
pub mod map;
pub mod marks;
pub mod menu;
pub mod moment;
pub mod navigation;
pub mod outline;
pub mod packets;
pub mod part;
pub mod partition;
pub mod paste;
pub mod playground;
pub mod qr;
pub mod rail;
pub mod rails;
pub mod reel;
pub mod replay;
pub mod rich;
pub mod ring;
pub mod roster;
pub mod share;
pub mod stage;
pub mod steps;
pub mod story_card;
pub mod stroke;
pub mod telling;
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
