//! Reads the class roster, and prepares the grade file that is uploaded to a learning system.

use crate::classroom::gradebook::roster::TargetError;
use crate::classroom::gradebook::{Grader, InputOutcome};
use crate::classroom::roster_upload::UploadPlan;
use crate::classroom::view::gradebook::kept_grades::conflict_sentence;
use crate::classroom::view::gradebook::roster_messages::upload_summary;
use slotlab_common::i18n::{Lang, word};
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::messages::roster::ColumnRole;

/// Takes the roster from the files that were just added. Returns `false` if they contain no roster, or several.
pub fn adopt(grader: &mut Grader, uploads: &[Upload]) -> bool {
    let rosters =
        grader.report.items.iter().filter(|it| matches!(it.1, InputOutcome::Roster { .. }));
    rosters.count() == 1 && grader.adopt_roster(uploads)
}

/// Marks the added files that are among the roster's `sheets` as used, so that they are not reported as unused.
pub fn mark_used(grader: &mut Grader, uploads: &[Upload], sheets: &[Upload]) {
    for (_, outcome) in &mut grader.report.items {
        if let InputOutcome::Roster { upload, is_used } = outcome {
            *is_used = sheets.iter().any(|it| it.text == uploads[*upload].text);
        }
    }
}

/// Makes the upload file overwrite each existing grade that differs from a known score.
pub fn replace_grades(lang: Lang, grader: &mut Grader) {
    let conflicts = UploadPlan::new(lang, grader).conflicts();
    grader.replaces_grades.extend(conflicts.iter().map(|(_, it)| (it.id, true)));
}

/// A summary of the upload file's contents, or the option needed to choose its score, column or scale. Empty while
/// scores are unknown.
pub fn upload_advice(lang: Lang, grader: &Grader, has_site: bool) -> String {
    let (plan, roster) = (UploadPlan::new(lang, grader), grader.roster());
    if plan.score_export_error(lang).is_some() {
        return String::new();
    }
    let has_feedback = roster.columns.get(ColumnRole::Feedback).is_some();
    let option = match plan.target() {
        Ok((None, _)) if roster.moodle_item(&plan.titles()).is_some() => Some("roster-option-item"),
        Ok(_) => (has_feedback && !has_site).then_some("roster-option-site"),
        Err(TargetError::Source) => Some("roster-option-source"),
        Err(TargetError::Column(_) | TargetError::ReadOnly(_)) => Some("roster-option-column"),
        Err(TargetError::Maximum(_) | TargetError::AboveMaximum(_)) => Some("roster-option-points"),
        Err(TargetError::Thresholds(_)) => Some("roster-option-thresholds"),
        Err(TargetError::Levels(_)) => None,
    };
    let mut lines = Vec::from_iter(upload_summary(lang, &roster, &plan));
    lines.extend(option.map(|id| word(lang, id)));
    let (conflicts, owners) = (plan.conflicts(), grader.owners());
    lines.extend(conflicts.iter().map(|(row, it)| conflict_sentence(lang, owners.label(*row), it)));
    if conflicts.iter().any(|(_, it)| it.is_replaced.is_none()) {
        lines.push(word(lang, "roster-option-overwrite"));
    }
    lines.join("\n")
}
