//! Tests of the card, navigation, embeds and whole visits.

pub(crate) mod article;
pub(crate) mod card;
mod causes;
pub(crate) mod history;
pub(crate) mod journeys;
pub(crate) mod playground;
pub(crate) mod protocol;
mod results;
pub(crate) mod step_card;
