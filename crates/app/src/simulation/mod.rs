//! A running simulation and what observes it: the run, playback, narration, the console and the application.

pub(crate) mod application;
pub(crate) mod client_side;
pub mod console;
pub(crate) mod context;
pub(crate) mod current_client;
pub(crate) mod explanation;
pub mod ids;
pub mod narration;
pub mod partition;
pub mod playback;
pub(crate) mod replay;
pub(crate) mod requests;
pub mod run;
pub(crate) mod server_version;
