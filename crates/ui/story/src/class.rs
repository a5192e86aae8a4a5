//! The card of a lesson's step, and the votes of a presentation.

mod answer_form;
mod input_form;
mod play;
pub mod present;
mod question;
pub(crate) mod step_card;

pub use crate::compat::class_panel::{_ClassPanelProps, ClassPanel, ClassPanelProps};
#[doc(hidden)]
pub use crate::hints::client_side;
