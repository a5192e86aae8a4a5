//! Formats a workbook's numbers as its cells show them: IDs, dates, times, percentages and decimals.
//!
//! Spec: ECMA-376 part 1, sections 18.8.30 and 18.8.31. A workbook does not store the regional settings of the
//! teacher's computer, so the regional date format gives `2026-12-07`, and decimals have a point.

use ssfmt::{DateSystem, FormatOptions, NumberFormat};
use std::collections::BTreeMap;

/// Excel's own limit.
const MAX_CODE_BYTES: usize = 255;
/// Excel keeps 15 significant digits.
const MAX_EXACT_NUMBER: f64 = 1e15;

#[derive(Default)]
pub(super) struct NumberFormats {
    /// The format id of each cell style.
    styles: Vec<u32>,
    /// None for "General".
    formats: BTreeMap<u32, Option<NumberFormat>>,
    options: FormatOptions,
}

impl NumberFormats {
    /// `codes` are the workbook's own formats by id.
    pub(super) fn new(styles: Vec<u32>, codes: &BTreeMap<u32, &str>, is_1904: bool) -> Self {
        let mut formats = BTreeMap::new();
        for &id in &styles {
            formats.entry(id).or_insert_with(|| parse(codes.get(&id).copied().or(built_in(id))?));
        }
        let date_system = if is_1904 { DateSystem::Date1904 } else { DateSystem::Date1900 };
        NumberFormats {
            styles,
            formats,
            options: FormatOptions { date_system, ..Default::default() },
        }
    }

    /// Formats a number in a cell style. Falls back to the plain number if the format cannot show it, or hides it.
    pub(super) fn format(&self, number: f64, style: usize) -> String {
        if MAX_EXACT_NUMBER <= number.abs() {
            return number.to_string();
        }
        let format = self.styles.get(style).and_then(|id| self.formats.get(id)?.as_ref());
        match format.and_then(|it| it.try_format(number, &self.options).ok()) {
            Some(text) if !text.trim().is_empty() => text.trim().to_owned(),
            // 0.1 + 0.2 is stored as 0.30000000000000004.
            _ => format!("{number:.14e}").parse().unwrap_or(number).to_string(),
        }
    }
}

fn parse(code: &str) -> Option<NumberFormat> {
    // "General" would round a long ID to 2.026E+11.
    let is_general = code == "@" || code.trim().to_ascii_lowercase().ends_with("general");
    // The library overflows on ten decimals of a second.
    let is_too_long =
        MAX_CODE_BYTES < code.len() || (code.contains(['s', 'S']) && code.contains(".0000000000"));
    // Korean and Japanese Excel write the weekday as `aaa`.
    let code = code.replace("aaaa", "dddd").replace("aaa", "ddd");
    (!is_general && !is_too_long).then(|| NumberFormat::parse(&code).ok())?
}

/// Ids 27 to 36 and 50 to 58 are the dates and times of East Asian regions.
fn built_in(id: u32) -> Option<&'static str> {
    match id {
        14 | 27..=31 | 34..=36 | 50..=58 => Some("yyyy-mm-dd"),
        22 => Some("yyyy-mm-dd h:mm"),
        32 => Some("h:mm"),
        33 => Some("h:mm:ss"),
        47 => Some("mm:ss.0"),
        _ => ssfmt::format_code_from_id(id),
    }
}
