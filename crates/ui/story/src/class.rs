//! The card of a lesson's step, and the votes of a presentation.

mod answer_form;
mod input_form;
mod play;
pub mod present;
mod question;
#[doc(hidden)]
pub mod step_card;

#[doc(hidden)]
pub use crate::hints::client_side;
