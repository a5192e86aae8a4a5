//! Reads a text file that the user named, in any encoding that the page accepts.

use slotlab_common::i18n::{Lang, upload_error};
use slotlab_upload_reader::{Decoded, decode_text};
use std::fs::File;
use std::io::Read;
use std::path::Path;

/// The decoded text of a file of at most `max_bytes`. The error is the reason, without the path.
pub(crate) fn read(path: &Path, max_bytes: u64) -> Result<String, String> {
    Ok(read_decoded(path, max_bytes)?.text)
}

/// Like `read`, for a file of a Compose project, whose encoding can matter to the program that reads it.
pub(crate) fn read_project_file(path: &Path, max_bytes: u64) -> Result<String, String> {
    Ok(read_decoded(path, max_bytes)?.into_project_file(&path.to_string_lossy()))
}

fn read_decoded(path: &Path, max_bytes: u64) -> Result<Decoded, String> {
    let too_large = || format!("too large: the limit is {} MB", max_bytes >> 20);
    if path.metadata().is_ok_and(|metadata| max_bytes < metadata.len()) {
        return Err(too_large());
    }
    // A pipe has no size in advance.
    let mut bytes = Vec::new();
    let read = File::open(path).and_then(|file| file.take(max_bytes + 1).read_to_end(&mut bytes));
    if max_bytes < read.map_err(|error| error.to_string())? as u64 {
        return Err(too_large());
    }
    decode_text(&bytes).map_err(|error| upload_error(Lang::En, &error))
}
