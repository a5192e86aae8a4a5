//! Collects chosen or dropped files into one project, and reports those that had to be skipped.

use crate::warnings::SkipReason;
use slotlab_common::model::files::{Files, Upload, normalize_path};
use slotlab_common::model::history::MAX_FILES;
use slotlab_common::primitives::order::Arrange;

/// The uploads that fit into one project, and the paths of the others.
pub(crate) fn project_files(mut uploads: Vec<Upload>) -> (Files, Vec<(String, SkipReason)>) {
    // Take the shallowest files first, so that the Compose file is kept if a folder has too many.
    uploads.arrange_by(|upload| upload.path.matches('/').count());
    let (mut files, mut skipped, mut loose) = (Files::new(), Vec::new(), 0);
    for Upload { path, text, .. } in uploads {
        let entry = path_in_zip(&path);
        let reason = match (text, normalize_path(entry.unwrap_or(&path))) {
            (Err(error), _) => SkipReason::Unreadable(error),
            (_, None) => SkipReason::OutsideProject,
            (_, Some(inside)) if files.get(&inside).is_some() => SkipReason::Duplicate,
            _ if entry.is_none() && loose == MAX_FILES => SkipReason::ProjectFull,
            (Ok(text), Some(inside)) => {
                loose += usize::from(entry.is_none());
                files.insert(&inside, text);
                continue;
            }
        };
        skipped.push((path, reason));
    }
    (files, skipped)
}

/// The path of a file within a chosen zip archive, if it comes from one. Its entries are unpacked beside the other
/// chosen files.
fn path_in_zip(path: &str) -> Option<&str> {
    let (first, rest) = path.split_once('/')?;
    first.to_ascii_lowercase().ends_with(".zip").then_some(rest)
}
