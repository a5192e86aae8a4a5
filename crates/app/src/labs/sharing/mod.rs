//! Sharing: run links, recordings, embedding in an article, and pictures.

pub(crate) mod article_script;
pub(crate) mod embed_draft;
pub mod embed_options;
pub(crate) mod figure;
pub(crate) mod recording;
pub mod shared_run;
pub mod view;
