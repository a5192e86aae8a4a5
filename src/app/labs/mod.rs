//! Labs: the files of a project, their editor, the list of labs and the trash.

pub mod config_sync;
pub mod editor;
pub mod ids;
pub mod incoming_files;
pub(crate) mod missing_conf;
pub mod opening;
pub mod pasted_cluster;
pub(crate) mod server_version;
pub mod store;
pub mod trash;
pub(crate) mod uploads;
pub(crate) mod view;
