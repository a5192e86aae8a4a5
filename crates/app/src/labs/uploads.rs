//! Collects chosen or dropped files into one project, and reports those that had to be skipped.

use crate::warnings::SkipReason;
use slotlab_common::model::files::{Files, Upload, UploadError, normalize_path};
use slotlab_common::model::history::MAX_FILES;
use slotlab_common::primitives::order::Arrange;

/// The uploads that fit into one project, and the paths of the others.
pub(crate) fn project_files(mut uploads: Vec<Upload>) -> (Files, Vec<(String, SkipReason)>) {
    // Take the shallowest files first, so that the Compose file is kept if a folder has too many.
    uploads.arrange_by(|upload| upload.path.matches('/').count());
    let (mut files, mut skipped, mut non_zip_count) = (Files::new(), Vec::new(), 0);
    for Upload { path, text, .. } in uploads {
        let zip_entry = path_in_zip(&path);
        let reason = match (text, normalize_path(zip_entry.unwrap_or(&path))) {
            (Err(error), _) => SkipReason::Unreadable(error),
            (_, None) => SkipReason::OutsideProject,
            (_, Some(project_path)) if files.get(&project_path).is_some() => SkipReason::Duplicate,
            _ if zip_entry.is_none() && non_zip_count == MAX_FILES => SkipReason::ProjectFull,
            (Ok(text), Some(project_path)) => {
                non_zip_count += usize::from(zip_entry.is_none());
                files.insert(&project_path, text);
                continue;
            }
        };
        skipped.push((path, reason));
    }
    (files, skipped)
}

/// The uploads with each workbook as one file that is not text, for where no table is expected.
pub(crate) fn without_sheets(mut uploads: Vec<Upload>) -> Vec<Upload> {
    const EXTENSION: &str = ".xlsx";
    for upload in &mut uploads {
        if let Some(at) = upload.path.to_ascii_lowercase().find(&format!("{EXTENSION}:")) {
            upload.path.truncate(at + EXTENSION.len());
            upload.text = Err(UploadError::NotText);
        }
    }
    uploads.dedup_by(|a, b| a.path.to_ascii_lowercase().ends_with(EXTENSION) && a == b);
    uploads
}

/// The path of a file within a chosen zip archive, if it comes from one. Its entries are unpacked beside the other
/// chosen files.
fn path_in_zip(path: &str) -> Option<&str> {
    let (first, rest) = path.split_once('/')?;
    first.to_ascii_lowercase().ends_with(".zip").then_some(rest)
}
