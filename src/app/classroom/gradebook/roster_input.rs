//! Changes to a gradebook's roster, and the cache that keeps it from being parsed for every frame.

use super::{ClassRoster, Grader, MAX_ROSTER_BYTES, RosterOptions};
use crate::protocol::msg::roster::RosterChoice;
use crate::shapes::files::{Upload, UploadError};
use std::sync::{Arc, Mutex, PoisonError};

/// The text that was read last, and its roster.
#[derive(Debug, Default)]
pub(super) struct RosterCache(Mutex<(String, Arc<ClassRoster>)>);

/// What became of the file that was last chosen as the roster.
#[derive(Debug)]
pub(crate) enum RosterFile {
    /// Its path, and those of the other sheets.
    Read(String, Vec<String>),
    Unreadable(String, UploadError),
    TooLarge,
    Empty,
}

impl Grader {
    /// Replaces the roster by the file or sheet with the most known headers, and forgets the choices for the old one.
    /// False if none has a student; `view::gradebook::roster_errors` then says why.
    #[inline(never)]
    pub fn load_roster(&mut self, sheets: &[Upload]) -> bool {
        let rank = |it: &&Upload| it.text.as_deref().ok().map(ClassRoster::known_headers);
        let options = RosterOptions { date: self.book.roster_options.date, ..Default::default() };
        self.roster_file = Some(match sheets.iter().rev().max_by_key(rank) {
            Some(Upload { path, text: Err(why) }) => {
                RosterFile::Unreadable(path.clone(), why.clone())
            }
            Some(Upload { text: Ok(text), .. }) if MAX_ROSTER_BYTES < text.len() => {
                RosterFile::TooLarge
            }
            Some(Upload { path, text: Ok(text) })
                if !ClassRoster::new(text, &options).students.is_empty() =>
            {
                (self.book.roster, self.book.roster_options) = (text.clone(), options);
                let others = sheets.iter().map(|it| it.path.clone()).filter(|it| it != path);
                RosterFile::Read(path.clone(), others.collect())
            }
            _ => RosterFile::Empty,
        });
        matches!(self.roster_file, Some(RosterFile::Read(..)))
    }

    /// Changes how the roster is read or exported.
    pub fn configure_roster(&mut self, choice: RosterChoice) {
        let options = &mut self.book.roster_options;
        match choice {
            RosterChoice::Column(role, column) => {
                options.columns.retain(|it| it.0 != role);
                options.columns.extend(column.map(|column| (role, column)));
            }
            RosterChoice::HeaderRow(row) => {
                (options.header_row, options.columns) = (Some(row), Vec::new());
            }
            RosterChoice::Source(source) => options.source = Some(source),
            RosterChoice::Points(points) => options.points = points,
            _ => {}
        }
    }

    /// Replaces the roster's text. The choices are kept for an edit, but not for another table.
    pub(crate) fn edit_roster(&mut self, text: String) {
        let old = self.roster();
        let new = ClassRoster::new(&text, &old.options).sheet;
        if new.titles() != old.sheet.titles()
            || !new.rows.iter().any(|it| old.sheet.rows.contains(it))
        {
            self.book.roster_options =
                RosterOptions { date: old.options.date, ..Default::default() };
        }
        (self.book.roster, self.roster_file) = (text, None);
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
