//! The card of a lesson's step, and the votes of a presentation.

mod answer_form;
mod input_form;
mod play;
mod present;
mod question;
pub mod step_card;
