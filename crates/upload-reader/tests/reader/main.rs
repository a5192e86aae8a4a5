//! Files that users bring: every encoding is decoded, and every file is either read or named with a reason.

mod mail;
mod text;
mod zips;

use slotlab_common::model::files::{Upload, zip};
use slotlab_upload_reader::read;

fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}

fn zipped(files: &[(&str, &[u8])]) -> Vec<u8> {
    zip(&files.iter().map(|(path, bytes)| ((*path).to_owned(), *bytes)).collect::<Vec<_>>())
}

/// Each upload as `path: text` or `path! Error`.
fn listed(path: &str, bytes: &[u8]) -> Vec<String> {
    let line = |Upload { path, text, .. }| match text {
        Ok(text) => format!("{path}: {text}"),
        Err(error) => format!("{path}! {error:?}"),
    };
    read(path, bytes).into_iter().map(line).collect()
}
