//! The card in the side column, which explains what is happening in the run. Its subject is derived from the displayed
//! moment, so the only state is what the user has opened.

pub(crate) mod subject;
pub(crate) mod view;
