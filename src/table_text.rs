//! Tables as text: in columns for a terminal, and as CSV.

use crate::export::cell;

/// The cells of a terminal that a text takes. Hangul and Chinese characters take two.
pub(crate) fn width(text: &str) -> usize {
    text.chars().map(|c| if matches!(c, '\u{2e80}'..='\u{d7a3}') { 2 } else { 1 }).sum()
}

/// Lines of equally many cells, in columns.
pub(crate) fn aligned(lines: &[Vec<String>]) -> String {
    let widest = |nth: usize| lines.iter().map(|line| width(&line[nth])).max().unwrap_or(0);
    let widths: Vec<usize> = (0..lines.first().map_or(0, Vec::len)).map(widest).collect();
    let line = |cells: &Vec<String>| {
        let pad = |(cell, to): (&String, &usize)| cell.clone() + &" ".repeat(to - width(cell) + 2);
        cells.iter().zip(&widths).map(pad).collect::<String>().trim_end().to_owned() + "\n"
    };
    lines.iter().map(line).collect()
}

/// With a byte order mark, or else Excel reads Korean wrongly.
pub(crate) fn csv_of(lines: &[Vec<String>]) -> String {
    let line = |cells: &Vec<String>| {
        cells.iter().map(|text| cell(text)).collect::<Vec<_>>().join(",") + "\r\n"
    };
    format!("\u{feff}{}", lines.iter().map(line).collect::<String>())
}
