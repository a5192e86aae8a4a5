//! Tests of files, saved labs, links and stored formats.

pub(crate) mod empty_lab;
mod export;
pub(crate) mod files;
pub(crate) mod formats;
pub(crate) mod lab_list;
pub(crate) mod links;
pub(crate) mod newer_links;
pub(crate) mod paste;
mod projects;
pub(crate) mod redaction;
pub(crate) mod restored;
pub(crate) mod secrets;
pub(crate) mod short_links;
pub(crate) mod storage;
pub(crate) mod stored;
pub(crate) mod stored_samples;
mod stored_undo;
pub(crate) mod undo;
pub(crate) mod uploads;
