//! Formats the session's warnings: files that were skipped, and an embed's lab that could not be saved.

use crate::Session;
use crate::warnings::SkipReason;
use slotlab_common::i18n::{Lang, text, upload_error, word};
use slotlab_common::model::history::MAX_FILES;

/// The maximum number of files named for each reason. The others are only counted.
const MAX_NAMES: usize = 5;

/// `notice`, followed by the warnings.
pub(crate) fn with_warnings(notice: Option<String>, session: &Session) -> Option<String> {
    let lang = session.page.lang;
    let skipped = session.warnings.skipped.as_ref().map(|files| skipped(lang, files));
    let unsaved = session.warns_unsaved().then(|| word(lang, "frame-not-saved"));
    [notice, skipped, unsaved].into_iter().flatten().reduce(|all, next| all + " " + &next)
}

fn skipped(lang: Lang, files: &[(String, SkipReason)]) -> String {
    if files.is_empty() {
        return word(lang, "upload-nothing");
    }
    let mut groups: Vec<(&SkipReason, Vec<&str>)> = Vec::new();
    for (path, reason) in files {
        match groups.iter_mut().find(|(known, _)| *known == reason) {
            Some((_, paths)) => paths.push(path),
            None => groups.push((reason, vec![path])),
        }
    }
    let list: Vec<String> = groups
        .iter()
        .map(|(why, paths)| format!("{} ({})", names(lang, paths), reason(lang, why)))
        .collect();
    text(lang, "upload-skipped", &[("count", files.len().into()), ("list", list.join("; ").into())])
}

fn names(lang: Lang, paths: &[&str]) -> String {
    let names = paths[..paths.len().min(MAX_NAMES)].join(", ");
    match paths.len().saturating_sub(MAX_NAMES) {
        0 => names,
        more => text(lang, "upload-more", &[("names", names.into()), ("count", more.into())]),
    }
}

fn reason(lang: Lang, reason: &SkipReason) -> String {
    match reason {
        SkipReason::Unreadable(error) => upload_error(lang, error),
        SkipReason::Duplicate => word(lang, "upload-duplicate"),
        SkipReason::OutsideProject => word(lang, "upload-outside"),
        SkipReason::ProjectFull => {
            text(lang, "upload-project-full", &[("files", MAX_FILES.into())])
        }
    }
}
