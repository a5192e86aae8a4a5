//! Parses a roster's text into rows of cells, and detects its separator and header row. Cells are kept as they were
//! written.

use super::composition::composed;
use super::vocabulary;
use csv::StringRecord;
use slotlab_ui_protocol::messages::feedback::FEEDBACK;

/// The largest roster. It is saved with the gradebook in the browser's storage.
pub(crate) const MAX_ROSTER_BYTES: usize = 2 << 20;
/// The size limit including the hand-ins and feedback links in a worksheet's cells.
const MAX_BYTES_WITH_LINKS: usize = 16 << 20;
/// The number of rows that are searched for the header.
pub(crate) const MAX_HEADER_ROW: usize = 30;
const MAX_COLUMNS: usize = 2_000;
/// Below this row, a single known word is more likely a value than a header.
const MAX_WEAK_HEADER_ROW: usize = 6;
const MIN_ID_DIGITS: usize = 3;

#[derive(Debug, Default)]
pub(crate) struct RosterSheet {
    /// The rows, without empty ones.
    pub(crate) rows: Vec<Vec<String>>,
    pub(crate) header: Option<usize>,
    /// The number of the header's cells, or else of the longest row's.
    pub(crate) width: usize,
    /// The line, counted from 1, of a quote that is not closed and so makes one cell of several rows.
    pub(crate) unclosed_quote: Option<usize>,
    separator: u8,
}

impl RosterSheet {
    /// Parses a table; `None` if it is too large. `header_row` counts from 1, with 0 for no header and `None` to detect
    /// it.
    pub(super) fn read(text: &str, header_row: Option<usize>) -> Option<RosterSheet> {
        if is_too_large(text) {
            return None;
        }
        let whole = text.trim_start_matches('\u{feff}');
        let (separator, text) = separator_hint(whole).unwrap_or_else(|| (separator(whole), whole));
        let (mut rows, mut unclosed_quote) = (Vec::new(), None);
        for record in records(text, separator) {
            unclosed_quote = unclosed_quote.or_else(|| {
                Some(line_at(whole, whole.len() - text.len() + find_unclosed_quote(text, &record)?))
            });
            rows.push(cells(&record));
        }
        let longest = rows.iter().map(Vec::len).max().unwrap_or(0);
        if MAX_COLUMNS < longest || MAX_ROSTER_BYTES < longest.saturating_mul(rows.len()) {
            return None;
        }
        let header = match header_row {
            Some(row) => row.checked_sub(1).filter(|row| *row < rows.len()),
            None => known_header(&rows)
                .map(|(_, row)| row)
                .or_else(|| worksheet_header(&rows))
                .or_else(|| unknown_header(&rows)),
        };
        // One line of names is a list.
        if let (None, [list]) = (header, &rows[..])
            && separator != b'\t'
            && list.iter().all(|it| it.trim().is_empty() || it.contains(char::is_alphabetic))
        {
            rows = non_empty_cells(list).map(|name| vec![name.clone()]).collect();
        }
        let width = header.map(|row| rows[row].len()).or_else(|| rows.iter().map(Vec::len).max());
        Some(RosterSheet { rows, header, width: width.unwrap_or(0), unclosed_quote, separator })
    }

    /// The header's cells; none without a header.
    pub(crate) fn titles(&self) -> &[String] {
        self.header.map_or(&[], |row| &self.rows[row])
    }

    /// The first column whose header is a word of this kind.
    pub(super) fn column_of(&self, kind: &str) -> Option<usize> {
        let ranks = self.titles().iter().enumerate();
        ranks
            .filter_map(|(column, it)| Some((vocabulary::rank(it, kind)?, column)))
            .min()
            .map(|it| it.1)
    }

    /// The rows below the header, with their indices.
    pub(crate) fn body(&self) -> impl Iterator<Item = (usize, &[String])> {
        self.rows.iter().map(Vec::as_slice).enumerate().skip(self.header.map_or(0, |row| row + 1))
    }

    pub(super) fn is_tab_separated(&self) -> bool {
        self.separator == b'\t'
    }

    /// Rows as CSV with this sheet's separator. Cells that were pasted from a spreadsheet have tabs, which Canvas does
    /// not import, so a file gets commas instead.
    pub(super) fn write(&self, rows: &[Vec<String>], is_file: bool) -> String {
        let mut writer = csv::WriterBuilder::new()
            .delimiter(if is_file && self.is_tab_separated() { b',' } else { self.separator })
            .terminator(csv::Terminator::CRLF)
            .flexible(true)
            .from_writer(Vec::new());
        for row in rows {
            writer.write_record(row).expect("writing to memory cannot fail");
        }
        String::from_utf8_lossy(&writer.into_inner().unwrap_or_default()).into_owned()
    }
}

/// A cell as it is shown and compared. Spreadsheets mark a number as text with `'007` or `="007"`.
pub(crate) fn clean_cell(cell: &str) -> String {
    let cell = cell.trim();
    let number = cell.strip_prefix('\'').filter(|it| it.starts_with(|c: char| c.is_ascii_digit()));
    let cell = number.or(cell.strip_prefix("=\"")).unwrap_or(cell);
    crate::formats::hand_in::name(&composed(cell).replace(['"', '\u{feff}', '\u{200b}'], ""))
}

/// The cleaned cell of a row; empty if there is none.
pub(crate) fn cell_at(row: &[String], column: Option<usize>) -> String {
    column.and_then(|column| row.get(column)).map(|cell| clean_cell(cell)).unwrap_or_default()
}

pub(super) fn non_empty_cells(row: &[String]) -> impl Iterator<Item = &String> {
    row.iter().filter(|cell| !cell.trim().is_empty())
}

/// Whether a word has enough digits to be a student ID.
pub(super) fn is_id_like(word: &str) -> bool {
    MIN_ID_DIGITS <= word.bytes().filter(u8::is_ascii_digit).count() && !word.contains(['@', ' '])
}

/// Whether a text exceeds the limit, toward which links do not count.
pub(crate) fn is_too_large(text: &str) -> bool {
    let links = text
        .split([' ', ',', ';', '\t', '\n'])
        .filter(|it| holds_hand_in(it) || it.contains(FEEDBACK));
    MAX_ROSTER_BYTES < text.len()
        && (MAX_BYTES_WITH_LINKS < text.len()
            || MAX_ROSTER_BYTES < text.len() - links.map(str::len).sum::<usize>())
}

pub(crate) fn holds_hand_in(text: &str) -> bool {
    text.contains("handin=") || text.contains("handin%")
}

/// The word and the number of Moodle's `Participant 101`. A shorter word is part of a student ID.
pub(super) fn participant_number(cell: &str) -> Option<(&str, u64)> {
    let cell = cell.trim();
    let word = cell.trim_end_matches(|it: char| it.is_ascii_digit());
    let is_word = 5 < word.len() && !word.contains(char::is_numeric);
    Some((word, cell[word.len()..].parse().ok().filter(|_| is_word)?))
}

/// The first column in which most rows have the same word, each with another number.
pub(super) fn participant_column(rows: &[&[String]]) -> Option<usize> {
    let top = &rows[..rows.len().min(MAX_HEADER_ROW)];
    (0..top.first()?.len()).find(|column| {
        let participants: Vec<_> =
            top.iter().filter_map(|row| participant_number(row.get(*column)?)).collect();
        let is_new = |nth: &usize| {
            participants[*nth].0 == participants[0].0
                && !participants[..*nth].contains(&participants[*nth])
        };
        top.len() < 2 * (0..participants.len()).filter(is_new).count()
    })
}

/// The row of words above the first participant of a Moodle worksheet.
fn worksheet_header(rows: &[Vec<String>]) -> Option<usize> {
    const MIN_COLUMNS: usize = 4;
    let rows: Vec<&[String]> = rows.iter().take(MAX_HEADER_ROW).map(Vec::as_slice).collect();
    let header = rows.iter().position(|row| MIN_COLUMNS <= non_empty_cells(row).count())?;
    let has_number = rows[header].iter().any(|it| it.contains(char::is_numeric));
    (!has_number && participant_column(&rows[header + 1..]).is_some()).then_some(header)
}

/// Excel's first line `sep=;`, and the text after it.
fn separator_hint(text: &str) -> Option<(u8, &str)> {
    let (line, rest) = text.split_once(['\n', '\r'])?;
    let separator = line.trim_start_matches('"').strip_prefix("sep=")?.bytes().next()?;
    separator.is_ascii().then_some((separator, rest))
}

/// The separator that gives the best header, or else splits the most rows. The last one wins a tie.
fn separator(text: &str) -> u8 {
    let quality = |separator: &u8| {
        let rows: Vec<_> =
            records(text, *separator).take(MAX_HEADER_ROW).map(|it| cells(&it)).collect();
        match known_header(&rows) {
            // Moodle can export with colons, but titles and times have them too.
            None | Some((1, _)) if *separator == b':' => (0, 0),
            Some((known_count, row)) => (known_count, rows[row].len()),
            None => (0, rows.iter().filter(|row| 1 < row.len()).count()),
        }
    };
    b":,|;\t".iter().copied().max_by_key(quality).unwrap_or(b',')
}

/// The records that are not empty.
fn records(text: &str, separator: u8) -> impl Iterator<Item = StringRecord> {
    let mut builder = csv::ReaderBuilder::new();
    builder.delimiter(separator).has_headers(false).flexible(true);
    let records = builder.from_reader(text.as_bytes()).into_records().flatten();
    records.filter(|record| record.iter().any(|cell| !cell.trim().is_empty()))
}

fn cells(record: &StringRecord) -> Vec<String> {
    record.iter().map(str::to_owned).collect()
}

/// The offset in `text` of a quote that this record does not close. The parser accepts it silently, and returns a cell
/// of several lines that the text does not have between two quotes.
fn find_unclosed_quote(text: &str, record: &StringRecord) -> Option<usize> {
    let start = usize::try_from(record.position()?.byte()).ok()?;
    let rest = text.get(start..)?;
    let mut cells = record.iter().filter(|cell| cell.contains(['\n', '\r']));
    let cell = cells.find(|cell| !rest.contains(&format!("\"{}\"", cell.replace('"', "\"\""))))?;
    let first_line = cell.split(['\n', '\r', '"']).next()?;
    Some(start + rest.find(&format!("\"{first_line}"))?)
}

/// The line of an offset, counted from 1, with any kind of line ending.
fn line_at(text: &str, offset: usize) -> usize {
    1 + text[..offset].replace("\r\n", "\n").matches(['\n', '\r']).count()
}

/// The row with the most known headers: their number, and its index.
fn known_header(rows: &[Vec<String>]) -> Option<(usize, usize)> {
    let top = &rows[..rows.len().min(MAX_HEADER_ROW)];
    let candidates = top.iter().enumerate().filter_map(|(index, row)| {
        let known: Vec<usize> =
            (0..row.len()).filter(|column| vocabulary::is_header(&row[*column])).collect();
        // A word like "Student" that also appears in other rows is a value, such as a role.
        let is_value = |column| top.iter().any(|it| it != row && it.get(column) == row.get(column));
        let is_header = match known[..] {
            [] => false,
            [column] => index < MAX_WEAK_HEADER_ROW && !is_value(column),
            _ => true,
        };
        (is_header && !top[..index].contains(row))
            .then(|| (known.len(), non_empty_cells(row).count(), index))
    });
    candidates.max().map(|(known, _, index)| (known, index))
}

/// Finds a header that `known_header` misses: a row of words above a column of IDs, or a first line of known words
/// separated by spaces.
fn unknown_header(rows: &[Vec<String>]) -> Option<usize> {
    if let [line] = &rows.first()?[..]
        && line.split_whitespace().all(vocabulary::is_header)
    {
        return Some(0);
    }
    let id_column = |row: &Vec<String>| row.iter().position(|cell| is_id_like(cell.trim()));
    let mut top = rows.iter().take(MAX_HEADER_ROW).enumerate();
    let (first, column) = top.find_map(|(index, row)| Some((index, id_column(row)?)))?;
    let header = first.checked_sub(1)?;
    let is_table = 2 <= rows.len() - first
        && rows[first..].iter().all(|row| row.len() == rows[header].len())
        && rows[..header].iter().all(|title| non_empty_cells(title).count() < rows[header].len());
    (is_table && rows[header][column].contains(char::is_alphabetic)).then_some(header)
}
