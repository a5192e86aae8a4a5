//! Writes the date by which Moodle decides whether a worksheet's row is outdated.
//!
//! Moodle skips a row if its own record is more than a minute newer than the cell "Last modified (grade)". It reads only
//! English and numeric dates there, and takes any other text, also its own `-`, for 1970.

use super::ClassRoster;
use super::sheet::cell_at;
use super::system::has_date;
use time::OffsetDateTime;

/// What Moodle adds to the date, because its own dates have no seconds.
const TOLERANCE_SECONDS: i64 = 60;

impl ClassRoster {
    /// Whether Moodle would skip a row, because its date is translated and the time of the download is not known.
    pub(crate) fn lacks_download_time(&self) -> bool {
        let column = self.system.worksheet().and_then(|it| it.graded_at);
        let mut dates = self.sheet.body().map(|(_, row)| cell_at(row, column));
        self.options.modified.is_none()
            && dates.any(|it| has_date(&it) && !is_english(&it) && !is_iso(&it))
    }

    /// Dates a row so that Moodle applies it unless its record has changed since the download.
    pub(super) fn date_row(&self, cells: &mut [String]) {
        let Some(cell) = self.system.worksheet().and_then(|it| cells.get_mut(it.graded_at?)) else {
            return;
        };
        let Some(seconds) = self.options.modified.and_then(|it| i64::try_from(it / 1000).ok())
        else {
            return;
        };
        let Ok(utc) = OffsetDateTime::from_unix_timestamp(seconds - TOLERANCE_SECONDS) else {
            return;
        };
        if !is_english(cell) && !is_iso(cell) {
            let (hour, minute, second) = utc.to_hms();
            *cell = format!("{}T{hour:02}:{minute:02}:{second:02}Z", utc.date());
        }
    }
}

/// Moodle's English dates begin with the day of the week. They stay, because they hold even for a file that was copied.
fn is_english(date: &str) -> bool {
    date.split_once(',').is_some_and(|it| it.0.ends_with("day"))
}

/// An earlier export may have become the roster. Its own file is newer than the download.
fn is_iso(date: &str) -> bool {
    date.ends_with('Z') && date.starts_with(|it: char| it.is_ascii_digit())
}
