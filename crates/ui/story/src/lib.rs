//! The components that guide a learner through a run: lesson steps, narration, chapters and the timeline.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

use slotlab_ui_kit::{browser, focus, icon, input, shared, term};

#[doc(hidden)]
pub mod application;
#[doc(hidden)]
pub mod banners;
pub mod branches;
mod builder;
mod challenge_links;
pub mod class;
pub mod create_steps;
#[doc(hidden)]
pub mod diagnosis;
#[doc(hidden)]
pub mod figures;
mod hashing;
#[doc(hidden)]
pub mod hints;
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
#[doc(hidden)]
pub mod topic_text;
pub mod track;
pub mod transport;
#[doc(hidden)]
pub mod voters;
pub mod writes;
