//! Changes to a gradebook's roster, and the cache that keeps it from being parsed for every frame.

use super::receipt::Account;
use super::roster::is_too_large;
use super::{ClassRoster, Grader, InputOutcome, MAX_ROSTER_BYTES, RosterOptions};
use slotlab_common::model::files::{Upload, UploadError};
use slotlab_common::primitives::order::Gather;
use slotlab_ui_protocol::messages::roster::{ColumnRole, RosterChoice};
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};

/// The text that was read last, and its roster.
#[derive(Debug, Default)]
pub(super) struct RosterCache(Mutex<(String, Arc<ClassRoster>)>);

/// The outcome of loading the file that was last chosen as the roster.
#[derive(Debug)]
pub(crate) enum RosterFile {
    Read {
        /// The path of the sheet that was read.
        path: String,
        /// Its encoding, unless that is UTF-8.
        encoding: Option<String>,
        other_sheets: Vec<String>,
    },
    Unreadable(String, UploadError),
    TooLarge,
    Empty,
}

impl Grader {
    /// Replaces the roster by the file or sheet with the most known headers, and forgets the choices for the old one.
    /// False if none has a student; `view::gradebook::roster_errors` then says why.
    pub fn load_roster(&mut self, sheets: &[Upload]) -> bool {
        let rank = |it: &&Upload| it.text.as_deref().ok().map(ClassRoster::known_headers);
        let options = RosterOptions { date: self.book.roster_options.date, ..Default::default() };
        let may_have_students =
            |it: &ClassRoster| !it.students.is_empty() || it.sheet.unclosed_quote.is_some();
        self.roster_file = Some(match sheets.iter().rev().max_by_key(rank) {
            Some(Upload { path, text: Err(error), .. }) => {
                RosterFile::Unreadable(path.clone(), error.clone())
            }
            Some(Upload { text: Ok(text), .. }) if is_too_large(text) => RosterFile::TooLarge,
            Some(Upload { path, text: Ok(text), encoding, modified })
                if may_have_students(&ClassRoster::new(text, &options)) =>
            {
                self.book.roster.clone_from(text);
                self.book.roster_options = RosterOptions { modified: *modified, ..options };
                if MAX_ROSTER_BYTES < text.len() {
                    self.book.roster = self.roster().without_hand_ins();
                }
                let others = sheets.iter().map(|it| it.path.clone()).filter(|it| it != path);
                RosterFile::Read {
                    path: path.clone(),
                    encoding: encoding.clone(),
                    other_sheets: others.collect(),
                }
            }
            _ => RosterFile::Empty,
        });
        matches!(self.roster_file, Some(RosterFile::Read { .. }))
    }

    /// Takes the roster from the files that were just added, and says whether it changed. A learning system's file
    /// replaces the present roster, but a plain list does not.
    pub(crate) fn adopt_roster(&mut self, uploads: &[Upload]) -> bool {
        let lacks_roster = self.book.roster.trim().is_empty();
        let rosters = self.report.items.iter_mut().filter_map(|(_, outcome)| {
            let InputOutcome::Roster { upload, is_used } = outcome else { return None };
            let text = uploads[*upload].text.as_ref().ok()?;
            let rank = ClassRoster::new(text, &RosterOptions::default()).system.rank();
            (lacks_roster || 0 < rank).then_some((rank, *upload, is_used))
        });
        let Some((_, upload, is_used)) = rosters.rev().max_by_key(|it| it.0) else { return false };
        *is_used = true;
        let Upload { text, modified, .. } = &uploads[upload];
        if text.as_ref() != Ok(&self.book.roster) {
            return self.load_roster(&uploads[upload..=upload]);
        }
        let saved_modified = &mut self.book.roster_options.modified;
        *saved_modified = saved_modified.or(*modified);
        false
    }

    /// Changes how the roster is read or exported.
    pub fn configure_roster(&mut self, choice: RosterChoice) {
        let options = &mut self.book.roster_options;
        match choice {
            RosterChoice::Column(role, column) => {
                // The points were those of the column that is replaced.
                if role == ColumnRole::Score
                    && options.column(role).is_some_and(|it| Some(it) != column.as_deref())
                {
                    options.points.clear();
                }
                options.columns.retain(|it| it.0 != role);
                options.columns.extend(column.map(|column| (role, column)));
            }
            RosterChoice::HeaderRow(row) => {
                (options.header_row, options.columns) = (Some(row), Vec::new());
            }
            RosterChoice::Source(source) => options.source = Some(source),
            RosterChoice::Points(points) => options.points = points,
            RosterChoice::Threshold(level, percent) => {
                let level = usize::from(level);
                options.thresholds.resize(options.thresholds.len().max(level + 1), None);
                options.thresholds[level] = percent;
            }
            _ => {}
        }
    }

    /// Replaces the roster's text. The choices are kept for an edit, but not for another table.
    pub(crate) fn edit_roster(&mut self, text: String) {
        let old = self.roster();
        let new = ClassRoster::new(&text, &old.options).sheet;
        let changed = new.rows.iter().filter(|it| !old.sheet.rows.contains(it)).count();
        if new.titles() != old.sheet.titles() || new.rows.len() < 2 * changed || new.rows.is_empty()
        {
            self.book.roster_options =
                RosterOptions { date: old.options.date, ..Default::default() };
        }
        (self.book.roster, self.roster_file) = (text, None);
    }

    /// The ids of the entries that the worksheet's participants submitted. None if the roster or the hand-ins have no
    /// participant numbers.
    pub(crate) fn worksheet_entries(&self) -> Option<BTreeSet<u64>> {
        let roster = Some(self.roster()).filter(|it| it.is_worksheet())?;
        let listed: BTreeSet<u64> =
            roster.students.iter().filter_map(|it| roster.system_id(it.rows[0])).gather();
        let numbered = self.book.receipts.iter().filter_map(|it| match it.submitter.account? {
            Account::Participant(number) => Some((number, &it.entries)),
            Account::Canvas(_) => None,
        });
        numbered.clone().next().and(listed.first())?;
        Some(numbered.filter(|it| listed.contains(&it.0)).flat_map(|it| it.1).copied().gather())
    }

    pub(crate) fn roster(&self) -> Arc<ClassRoster> {
        let (text, options) = (&self.book.roster, &self.book.roster_options);
        let mut cached = self.roster_cache.0.lock().unwrap_or_else(PoisonError::into_inner);
        if cached.0 != *text || cached.1.options != *options {
            *cached = (text.clone(), Arc::new(ClassRoster::new(text, options)));
        }
        Arc::clone(&cached.1)
    }
}
