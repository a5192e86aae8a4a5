//! The components that guide a learner through a run: lesson steps, narration, chapters and the timeline.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

use slotlab_ui_kit::{actions, browser, focus, icon, input, partition, shared, term};

mod application;
mod banners;
pub mod branches;
mod builder;
mod challenge_links;
pub mod class;
mod compat;
pub mod create_steps;
mod diagnosis;
mod figures;
mod hashing;
mod hints;
#[doc(hidden)]
pub mod internal;
pub mod loupe;
pub mod navigation;
mod phase_icon;
pub mod picker;
#[doc(hidden)]
pub mod replay;
pub mod runs;
pub mod speed;
pub mod status;
pub mod timeline;
mod topic_text;
pub mod track;
pub mod transport;
mod voters;
pub mod writes;

pub use compat::{chapters, lead, narration, steps, story_card, symbol, tour_bar};

#[doc(hidden)]
pub use compat::course;

#[doc(hidden)]
pub use self::branches as lanes;

#[doc(hidden)]
pub use self::narration as telling;
