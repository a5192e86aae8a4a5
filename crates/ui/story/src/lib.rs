//! The components that guide a learner through a run: lesson steps, narration, chapters and the timeline.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

pub mod application;
pub mod banners;
mod branches;
mod builder;
mod challenge_links;
pub mod create_steps;
pub mod diagnosis;
pub mod figures;
mod hashing;
pub mod hints;
pub mod lesson;
pub mod loupe;
pub mod navigation;
mod phase_icon;
mod picker;
pub mod replay;
mod runs;
mod speed;
pub mod status;
pub mod timeline;
pub mod topic_text;
mod track;
pub mod transport;
pub mod voters;
mod writes;
