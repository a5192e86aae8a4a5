//! Builds the CSV file of scores that the teacher uploads to the learning management system, or explains why it cannot
//! be written yet.

pub(crate) mod cells;
mod source;
pub(super) mod wording;

use super::feedback::export::{missing_assignment, result_sentence};
use super::gradebook::roster::{
    AVERAGE_TITLE, ExportLayout, ExportedFeedback, GradeScale, RESULT_START, TargetError,
    holds_hand_in,
};
use super::labels::{names, title, titles};
use super::owner_prompts::{group_export_error, unmatched_export_error};
use crate::classroom::feedback::feedback_for;
use crate::classroom::gradebook::{
    ExportedScore, Grader, RosterFile, ScoreTable, StudentScores, exercise_key,
};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::messages::roster::{ColumnRole, RosterChoice, ScoreSource};
use source::{ExportSource, chosen, default_source, sources};
use wording::target_error;

/// Which score goes into which column and on which scale, as far as that is decided.
pub(crate) struct UploadPlan<'a> {
    grader: &'a Grader,
    table: ScoreTable<'a>,
    pub(super) sources: Vec<ExportSource>,
    pub(super) source: ExportSource,
    /// Whether the teacher has to choose the score, or had to.
    pub(super) asks_source: bool,
    is_source_chosen: bool,
}

impl<'a> UploadPlan<'a> {
    pub(crate) fn new(lang: Lang, grader: &'a Grader) -> UploadPlan<'a> {
        let (table, roster) = (grader.table(), grader.roster());
        let sources = sources(lang, grader, &table);
        let (chosen, default) =
            (chosen(grader, &sources), default_source(grader, &table, &sources));
        // A new column for the average is labelled as such, but an existing column is meant for one assignment.
        let is_for_one = roster.is_worksheet()
            || roster.is_canvas()
            || roster.columns.get(ColumnRole::Score).is_some();
        let source = chosen.unwrap_or(default.unwrap_or_else(|guess| guess)).clone();
        let (asks_source, is_source_chosen) = (is_for_one && default.is_err(), chosen.is_some());
        let table = match source.source {
            ScoreSource::Assignment(index) => grader.table_for(Some(index)),
            _ => table,
        };
        UploadPlan { grader, table, sources, source, asks_source, is_source_chosen }
    }

    /// The title for a new column, then the others under which the system may know the score.
    pub(crate) fn titles(&self) -> Vec<&str> {
        let ExportSource { source, title, columns } = &self.source;
        if *source != ScoreSource::Average {
            return vec![title];
        }
        let equivalent = self.sources[1..].iter().filter(|it| it.columns == *columns);
        let mut receipt_titles = self.grader.book.receipts.iter().map(|it| it.assignment.as_str());
        let common = receipt_titles.next().filter(|first| receipt_titles.all(|it| it == *first));
        [AVERAGE_TITLE]
            .into_iter()
            .chain(equivalent.map(|it| it.title.as_str()))
            .chain(common)
            .collect()
    }

    /// The column for the scores; None for a new one.
    pub(super) fn column(&self) -> Result<Option<usize>, TargetError> {
        let roster = self.grader.roster();
        if self.asks_source && !self.is_source_chosen {
            Err(TargetError::Source)
        } else if self.is_stale() {
            Err(TargetError::Column(roster.score_candidates()))
        } else {
            roster.score_column(&self.titles())
        }
    }

    pub(crate) fn target(&self) -> Result<(Option<usize>, GradeScale), TargetError> {
        let column = self.column()?;
        Ok((column, self.grader.roster().scale(column)?))
    }

    /// Whether the column or the scale was chosen for another score.
    fn is_stale(&self) -> bool {
        let options = &self.grader.book.roster_options;
        options.has_target()
            && options.chosen_for.is_some()
            && options.chosen_for != self.source_key()
    }

    fn source_key(&self) -> Option<(ScoreSource, Vec<String>)> {
        let columns = self.source.columns.iter().map(|it| self.table.columns[*it]);
        let keys: Vec<_> =
            columns.map(|(digest, it)| it.map_or(digest, exercise_key).to_owned()).collect();
        (!keys.is_empty()).then(|| (self.source.source.clone(), keys))
    }

    /// The reason why the scores cannot be exported yet, if any.
    pub(crate) fn score_export_error(&self, lang: Lang) -> Option<String> {
        let (grader, table, columns) = (self.grader, &self.table, &self.source.columns);
        if !table.has_roster || !grader.roster().errors.is_empty() {
            Some(word(lang, "roster-export-unsettled"))
        } else if grader.roster().lacks_download_time() {
            Some(word(lang, "roster-export-undated"))
        } else if columns.is_empty() {
            Some(word(lang, "roster-export-empty"))
        } else {
            let is_pending = grader.is_provisional
                || columns.iter().any(|column| grader.has_ungraded(table, *column));
            group_export_error(lang, grader)
                .or_else(|| missing(lang, grader, table, columns))
                .or_else(|| is_pending.then(|| word(lang, "roster-export-pending")))
                .or_else(|| unmatched_export_error(lang, grader, table, columns))
                .or_else(|| self.wrong_assignment(lang))
        }
    }

    /// Detects a gradebook with the link of another assignment for the same exercises, in which everyone would get 0.
    fn wrong_assignment(&self, lang: Lang) -> Option<String> {
        let mut scores = self.table.students.iter().filter_map(|it| it.mean(&self.source.columns));
        let indexes = 0..self.grader.book.assignments.len();
        let mut exported =
            indexes.filter(|it| self.table.assignment.is_none_or(|shown| shown == *it));
        (scores.all(|it| it == 0) && exported.any(|it| self.grader.is_wrong_assignment(it)))
            .then(|| word(lang, "points-wrong-assignment"))
    }

    /// The column and the scale, or why the file cannot be written.
    pub(super) fn checked(&self, lang: Lang) -> Result<(Option<usize>, GradeScale), String> {
        if let Some(reason) = self.score_export_error(lang) {
            return Err(reason);
        }
        self.target()
            .map_err(|it| target_error(lang, &self.grader.roster(), &self.source.title, &it))
    }
}

/// Applies a choice made in the page. A column and a scale only stay valid for the score for which they were chosen.
pub(super) fn choose(lang: Lang, grader: &mut Grader, choice: RosterChoice) {
    let tie_to_source = |grader: &mut Grader| {
        let plan = UploadPlan::new(lang, grader);
        let (is_stale, key) = (plan.is_stale(), plan.source_key());
        if is_stale {
            grader.book.roster_options.clear_target();
        }
        grader.book.roster_options.chosen_for = key;
    };
    tie_to_source(grader);
    grader.configure_roster(choice);
    tie_to_source(grader);
}

/// The sheet that was just loaded as the roster, if it is a worksheet whose rows hold hand-ins.
pub fn worksheet_with_hand_ins<'a>(grader: &Grader, sheets: &'a [Upload]) -> Option<&'a Upload> {
    let Some(RosterFile::Read { path, .. }) = &grader.roster_file else { return None };
    let sheet = sheets.iter().find(|it| it.path == *path)?;
    (grader.roster().is_worksheet() && holds_hand_in(sheet.text.as_ref().ok()?)).then_some(sheet)
}

/// Where students open their feedback links.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FeedbackTarget<'a> {
    /// The page at this address.
    Site(&'a str),
    /// Their own copy of `slotlab.html`, into which they paste the link.
    File,
}

/// The roster as CSV, with each student's score, comment and result. With a `target`, their feedback
/// link follows the result.
///
/// # Errors
/// A message for the teacher if there is no usable roster, or if a score, the column or the scale is not known.
pub fn upload_csv(
    lang: Lang,
    grader: &Grader,
    target: Option<FeedbackTarget<'_>>,
) -> Result<String, String> {
    let (plan, roster) = (UploadPlan::new(lang, grader), grader.roster());
    let (column, scale) = plan.checked(lang)?;
    let (titles, columns) = (titles(lang, grader, &plan.table), &plan.source.columns);
    let has_earlier_link = grader.book.roster.contains(RESULT_START)
        && Lang::ALL
            .into_iter()
            .any(|it| grader.book.roster.contains(&word(it, "points-feedback-link")));
    // The upload replaces the links of an earlier one, so it must have links too.
    let target = target.or(has_earlier_link.then_some(FeedbackTarget::File));
    let wording = wording::feedback(lang, &grader.book.roster, target);
    let score = |student: &StudentScores<'_>| {
        let percent = student.exact_mean(columns);
        let link = |target| {
            let fragment = feedback_for(grader, &plan.table, student, &titles, columns).into_link();
            match target {
                FeedbackTarget::Site(address) => address.to_owned() + &fragment,
                FeedbackTarget::File => fragment,
            }
        };
        let feedback = ExportedFeedback {
            comment: student.comment.clone(),
            result: grade_sentence(lang, &scale, percent.unwrap_or(0.0)),
            details: result_sentence(lang, student, columns),
            link: target.map(link),
        };
        ExportedScore { percent, kept_rows: Vec::new(), feedback }
    };
    let mut scores: Vec<_> =
        plan.table.students.iter().filter(|it| it.is_on_roster).map(score).collect();
    for cell in plan.cells().iter().filter(|it| it.is_kept()) {
        scores[cell.student].kept_rows.push(cell.row);
    }
    let title = roster.new_title(plan.titles()[0]);
    let feedback = text(lang, "roster-feedback-title", &[("title", title.as_str().into())]);
    let layout =
        ExportLayout { column, scale: &scale, titles: [&title, &feedback], wording: &wording };
    Ok(roster.export(&scores, &layout))
}

fn grade_sentence(lang: Lang, scale: &GradeScale, percent: f64) -> String {
    let grade = ("grade", scale.grade(percent).into());
    match scale {
        GradeScale::Points(it) => {
            text(lang, "roster-result-points", &[grade, ("maximum", it.points_for(100.0).into())])
        }
        GradeScale::Levels(_) => text(lang, "roster-result-level", &[grade]),
    }
}

/// A sentence that names the exercises without which some hand-ins have no score.
pub fn missing_exercises(lang: Lang, grader: &Grader) -> Option<String> {
    let table = grader.table();
    missing(lang, grader, &table, &(0..table.columns.len()).collect::<Vec<_>>())
}

/// The message if a score in these columns is unknown because an assignment or an exercise is missing.
fn missing(
    lang: Lang,
    grader: &Grader,
    table: &ScoreTable<'_>,
    columns: &[usize],
) -> Option<String> {
    if let Some(reason) = missing_assignment(lang, grader, table, columns) {
        return Some(reason);
    }
    let unknown = columns.iter().filter(|it| table.columns[**it].1.is_none());
    let ungraded = unknown.filter(|column| grader.has_ungraded(table, **column));
    let titles: Vec<String> =
        ungraded.map(|column| title(lang, grader, table.columns[*column].0)).collect();
    let list = || names(titles.iter().map(String::as_str), titles.len());
    (!titles.is_empty()).then(|| text(lang, "roster-missing-exercises", &[("list", list().into())]))
}
