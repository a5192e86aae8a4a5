//! What leads a learner through a run: steps, lessons, chapters and the timeline.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

use slotlab_ui_kit::{actions, browser, focus, icon, input, partition, shared, term};

mod application;
pub mod branches;
mod builder;
pub mod chapters;
pub mod class;
#[doc(hidden)]
pub mod course;
pub mod create_steps;
mod diagnosis;
mod hashing;
mod hints;
pub mod lead;
pub mod loupe;
pub mod navigation;
pub mod picker;
#[doc(hidden)]
pub mod replay;
pub mod runs;
pub mod speed;
pub mod status;
pub mod steps;
pub mod story_card;
pub mod symbol;
pub mod telling;
pub mod timeline;
pub mod tour_bar;
pub mod track;
pub mod transport;
pub mod writes;

#[doc(hidden)]
pub use self::branches as lanes;
