//! Excel workbooks (`.xlsx`) as uploads: each visible sheet that has cells becomes a CSV text.
//!
//! Spec: ECMA-376 part 1, sections 18.2 to 18.4 and 18.8. The zip is unpacked within the limits of any upload. A formula
//! gives its saved result, and a number the text that its cell shows.

mod number_formats;

use number_formats::NumberFormats;
use roxmltree::{Document, Node, ParsingOptions};
use slotlab_common::model::files::{Upload, UploadError};

/// The most CSV from one workbook. Shared strings and distant cells can make it far larger than the XML.
const MAX_CSV_BYTES: usize = 16 << 20;
const MAX_XML_NODES: u32 = 2_000_000;
const MAX_SHEETS: usize = 64;
/// Excel's own limit.
const MAX_COLUMNS: usize = 16_384;
/// The name under which a workbook is unpacked, and so the start of its parts' paths.
pub(crate) const PARTS_FOLDER: &str = "workbook.zip";

/// The name and the CSV of each sheet.
type Sheets = Vec<(String, Vec<u8>)>;

/// Whether a file is one for [`read_sheets`].
pub(crate) fn is_workbook(path: &str, bytes: &[u8]) -> bool {
    path.to_ascii_lowercase().ends_with(".xlsx") && bytes.starts_with(b"PK")
}

/// Converts sheets to CSV, using the strings, number formats and size budget that all sheets of a workbook share.
struct SheetReader {
    strings: Vec<String>,
    formats: NumberFormats,
    bytes_left: usize,
}

/// Reads a workbook from its unpacked files.
pub(crate) fn read_sheets(parts: &[Upload]) -> Result<Sheets, UploadError> {
    let (workbook, links) = (part(parts, "workbook.xml")?, part(parts, "_rels/workbook.xml.rels")?);
    let linked_part = |is_wanted: &dyn Fn(&Node<'_, '_>) -> bool| {
        let link = elements(links.root(), "Relationship").find(|link| is_wanted(link));
        link.and_then(|it| it.attribute("Target")).map(|path| part(parts, path)).transpose()
    };
    let part_of_type =
        |end: &str| linked_part(&|it| it.attribute("Type").is_some_and(|it| it.ends_with(end)));
    let strings =
        part_of_type("/sharedStrings")?.map(|it| elements(it.root(), "si").map(string).collect());
    let mut reader = SheetReader {
        strings: strings.unwrap_or_default(),
        formats: part_of_type("/styles")?
            .map(|it| formats(it.root(), workbook.root()))
            .unwrap_or_default(),
        bytes_left: MAX_CSV_BYTES,
    };
    let mut sheets = Vec::new();
    let visible = elements(workbook.root(), "sheet")
        .filter(|sheet| sheet.attribute("state").is_none_or(|state| state == "visible"));
    for (index, sheet) in visible.enumerate() {
        if MAX_SHEETS <= index {
            return Err(UploadError::TooLarge);
        }
        let id = sheet.attributes().find(|it| it.name() == "id").map(|it| it.value());
        let cells = linked_part(&|link| link.attribute("Id") == id)?.ok_or(UploadError::Damaged)?;
        sheets.push((
            sheet.attribute("name").unwrap_or_default().to_owned(),
            reader.csv(cells.root())?,
        ));
    }
    sheets.retain(|(_, csv)| !csv.is_empty());
    Ok(sheets)
}

/// The XML file at this path, which is absolute or relative to the workbook.
fn part<'a>(parts: &'a [Upload], path: &str) -> Result<Document<'a>, UploadError> {
    let path = format!("{PARTS_FOLDER}{}{path}", if path.starts_with('/') { "" } else { "/xl/" });
    let found = parts.iter().find(|part| part.path.eq_ignore_ascii_case(&path));
    let text = found.ok_or(UploadError::Damaged)?.text.as_ref().map_err(UploadError::clone)?;
    if is_too_deep(text) {
        return Err(UploadError::Damaged);
    }
    let options = ParsingOptions { nodes_limit: MAX_XML_NODES, ..ParsingOptions::default() };
    Document::parse_with_options(text, options).map_err(|error| match error {
        roxmltree::Error::NodesLimitReached => UploadError::TooLarge,
        _ => UploadError::Damaged,
    })
}

/// The parser recurses for each open element, so deep nesting would overflow the stack.
fn is_too_deep(xml: &str) -> bool {
    const MAX_DEPTH: usize = 64;
    let (mut depth, mut rest) = (0_usize, xml);
    while let Some((_, tag)) = rest.split_once('<').filter(|_| depth <= MAX_DEPTH) {
        let unparsed = [("!--", "-->"), ("![", "]]>"), ("?", "?>")];
        let strip_start = |(start, end)| Some((tag.strip_prefix(start)?, end));
        if let Some((text, end)) = unparsed.into_iter().find_map(strip_start) {
            rest = text.split_once(end).map_or("", |(_, after)| after);
            continue;
        }
        let mut quote = None;
        let is_end = |c: char| {
            if quote.take_if(|open| *open == c).is_none() && matches!(c, '"' | '\'') {
                quote.get_or_insert(c);
            }
            c == '>' && quote.is_none()
        };
        let Some((tag, after)) = tag.split_once(is_end) else { break };
        depth = if tag.starts_with('/') {
            depth.saturating_sub(1)
        } else {
            depth + usize::from(!tag.ends_with('/'))
        };
        rest = after;
    }
    MAX_DEPTH < depth
}

impl SheetReader {
    fn csv(&mut self, sheet: Node<'_, '_>) -> Result<Vec<u8>, UploadError> {
        let rows = elements(sheet, "row").map(|row| self.row(row));
        let mut rows = rows.collect::<Result<Vec<_>, _>>()?;
        rows.retain(|row| !row.is_empty());
        let width = rows.iter().flatten().map(|(column, _)| column + 1).max().unwrap_or(0);
        self.reserve(width.saturating_mul(rows.len()))?;
        let mut writer = csv::Writer::from_writer(Vec::new());
        for row in &rows {
            let mut record = vec![""; width];
            row.iter().for_each(|(column, value)| record[*column] = value);
            writer.write_record(record).map_err(|_| UploadError::Damaged)?;
        }
        writer.into_inner().map_err(|_| UploadError::Damaged)
    }

    /// The cells that have a value, with their columns. A cell without an address follows the one before it.
    fn row(&mut self, row: Node<'_, '_>) -> Result<Vec<(usize, String)>, UploadError> {
        let (mut cells, mut next) = (Vec::new(), 0);
        for cell in elements(row, "c") {
            let column = cell.attribute("r").map_or(Some(next), column_of);
            let column = column.filter(|it| *it < MAX_COLUMNS).ok_or(UploadError::Damaged)?;
            let value = self.value(cell).ok_or(UploadError::Damaged)?;
            self.reserve(value.len())?;
            cells.extend((!value.is_empty()).then_some((column, value)));
            next = column + 1;
        }
        Ok(cells)
    }

    fn value(&self, cell: Node<'_, '_>) -> Option<String> {
        let value = elements(cell, "v").next().and_then(|it| it.text()).unwrap_or_default();
        Some(match (cell.attribute("t").unwrap_or("n"), value.parse::<f64>()) {
            ("inlineStr", _) => string(cell),
            ("s", _) if !value.is_empty() => {
                self.strings.get(value.parse::<usize>().ok()?)?.clone()
            }
            // Some programs write 20260001 as 2.0260001E7.
            ("n", Ok(number)) => {
                let style = cell.attribute("s").and_then(|it| it.parse::<usize>().ok());
                self.formats.format(number, style.unwrap_or(0))
            }
            ("b", Ok(_)) => if value == "0" { "FALSE" } else { "TRUE" }.to_owned(),
            _ => value.to_owned(),
        })
    }

    fn reserve(&mut self, bytes: usize) -> Result<(), UploadError> {
        self.bytes_left = self.bytes_left.checked_sub(bytes).ok_or(UploadError::TooLarge)?;
        Ok(())
    }
}

fn formats(styles: Node<'_, '_>, workbook: Node<'_, '_>) -> NumberFormats {
    let id = |node: Node<'_, '_>| node.attribute("numFmtId")?.parse::<u32>().ok();
    // Conditional formats have `numFmt` elements too.
    let custom_formats = elements(styles, "numFmts").flat_map(|list| elements(list, "numFmt"));
    let mut codes = std::collections::BTreeMap::new();
    codes.extend(custom_formats.filter_map(|it| Some((id(it)?, it.attribute("formatCode")?))));
    let cell_styles = elements(styles, "cellXfs").flat_map(|list| elements(list, "xf"));
    let is_1904 = elements(workbook, "workbookPr")
        .any(|it| matches!(it.attribute("date1904"), Some("1" | "true")));
    NumberFormats::new(cell_styles.map(|it| id(it).unwrap_or(0)).collect(), &codes, is_1904)
}

/// The text of a string's runs, without its phonetic guide.
fn string(item: Node<'_, '_>) -> String {
    let runs =
        elements(item, "t").filter(|it| it.parent().is_none_or(|it| it.tag_name().name() != "rPh"));
    runs.filter_map(|run| run.text()).collect::<String>().replace("_x000D_", "")
}

/// `AB12` is in column 27, counted from 0.
fn column_of(address: &str) -> Option<usize> {
    let letters = address.bytes().take_while(u8::is_ascii_uppercase).take(4);
    letters.fold(0, |number, letter| number * 26 + usize::from(letter - b'A') + 1).checked_sub(1)
}

fn elements<'a, 'x>(
    parent: Node<'a, 'x>,
    name: &'static str,
) -> impl Iterator<Item = Node<'a, 'x>> {
    parent.descendants().filter(move |node| node.tag_name().name() == name)
}
