//! Labs: the files of a project, their editor, the list of labs and the trash, with storage, Undo and sharing.

pub mod config_sync;
pub mod editor;
pub mod incoming_files;
pub(crate) mod missing_conf;
pub mod opening;
pub mod pasted_cluster;
pub mod sharing;
pub(crate) mod storage;
pub mod store;
pub mod trash;
pub(crate) mod undo;
pub(crate) mod uploads;
pub mod view;
