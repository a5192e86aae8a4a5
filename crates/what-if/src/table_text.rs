//! Formats tables as text: aligned columns for a terminal, or CSV.

use slotlab_engine::export::cell;
use unicode_width::UnicodeWidthStr;

/// Formats rows of equal length as aligned columns.
pub fn aligned(lines: &[Vec<String>]) -> String {
    let widest = |nth: usize| lines.iter().map(|line| line[nth].width()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..lines.first().map_or(0, Vec::len)).map(widest).collect();
    let line = |cells: &Vec<String>| {
        let pad = |(cell, to): (&String, &usize)| cell.clone() + &" ".repeat(to - cell.width() + 2);
        cells.iter().zip(&widths).map(pad).collect::<String>().trim_end().to_owned() + "\n"
    };
    lines.iter().map(line).collect()
}

/// Formats rows as CSV. It starts with a byte order mark, without which Excel misreads Korean.
pub fn csv_of(lines: &[Vec<String>]) -> String {
    let line = |cells: &Vec<String>| {
        cells.iter().map(|text| cell(text)).collect::<Vec<_>>().join(",") + "\r\n"
    };
    format!("\u{feff}{}", lines.iter().map(line).collect::<String>())
}
