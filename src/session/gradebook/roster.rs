//! The students whom a teacher expects, and which of them a hand-in's name means.
//!
//! A line is a student. It may be a spreadsheet row: a name matches the whole line, one of its cells, two
//! neighbouring cells, or the line without its numbers, in any order of words. A name that fits two lines equally
//! well matches neither, for a score must not go to the wrong student.

use crate::say::{Lang, word};
use crate::words::order::Arrange;
use std::collections::BTreeMap;

#[derive(Debug, Default)]
pub(crate) struct ClassRoster {
    /// One for each line, as it is shown.
    pub(crate) students: Vec<String>,
    /// For whole lines, then for parts of lines: the student with that spelling, or None if there are several.
    spellings: [BTreeMap<String, Option<usize>>; 2],
}

impl ClassRoster {
    pub(crate) fn new(text: &str) -> ClassRoster {
        let text = text.trim_start_matches('\u{feff}');
        let mut lines: Vec<&str> =
            text.split(['\n', '\r']).filter(|line| !cells(line).is_empty()).collect();
        match lines[..] {
            [list] if !list.contains('\t') => lines = list.split([',', ';']).collect(),
            [first, ..] if is_header(first) => _ = lines.remove(0),
            _ => {}
        }
        let mut roster = ClassRoster::default();
        lines.into_iter().for_each(|line| roster.add(line));
        roster
    }
    fn add(&mut self, line: &str) {
        let (cells, index) = (cells(line), self.students.len());
        if cells.is_empty() {
            return;
        }
        let whole = cells.join(" ");
        let words =
            whole.split(' ').filter(|it| !it.contains(|c: char| c.is_ascii_digit() || c == '@'));
        let mut parts: Vec<String> = cells.windows(2).map(|two| two.join(" ")).collect();
        parts.push(words.collect::<Vec<_>>().join(" "));
        parts.extend(cells.iter().cloned());
        for (known, names) in self.spellings.iter_mut().zip([vec![whole], parts]) {
            for spelling in names.iter().flat_map(|name| spellings(name)) {
                let student = known.entry(spelling).or_insert(Some(index));
                student.take_if(|other| *other != index);
            }
        }
        self.students.push(cells.join(if line.contains('\t') { " " } else { ", " }));
    }
    /// The index of the student with this name.
    pub(crate) fn find(&self, name: &str) -> Option<usize> {
        let spellings = spellings(name);
        *self.spellings.iter().find_map(|known| spellings.iter().find_map(|it| known.get(it)))?
    }
}

fn cells(line: &str) -> Vec<String> {
    let clean = |cell: &str| crate::teach::hand_in::name(&cell.replace('"', ""));
    line.split(['\t', ',', ';']).map(clean).filter(|cell| !cell.is_empty()).collect()
}

fn is_header(line: &str) -> bool {
    let headers = [Lang::En, Lang::Ko].map(|lang| word(lang, "roster-headers")).join(",");
    let is_known =
        |cell: &String| headers.split(',').any(|it| it.trim().eq_ignore_ascii_case(cell));
    cells(line).iter().any(is_known)
}

/// A name without case, spaces and punctuation: with its words as they are, and sorted.
fn spellings(name: &str) -> Vec<String> {
    let name = name.to_lowercase();
    let mut words: Vec<&str> = name.split(|c: char| !c.is_alphanumeric()).collect();
    let as_written = words.concat();
    words.arrange_by(|word| *word);
    [as_written, words.concat()].into_iter().filter(|it| !it.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::ClassRoster;

    #[test]
    fn a_name_is_found_however_the_spreadsheet_has_it() {
        for text in [
            "Grace Hopper\nAda Lovelace",
            "Grace Hopper, Ada Lovelace",
            "\u{feff}Name\r\n\r\n Grace Hopper \r\nADA\u{a0}LOVELACE\r\n",
            "\"Hopper, Grace\"\n\"Lovelace, Ada\"",
            "ID\tFirst name\tLast name\tGroup\n1\tGrace\tHopper\tA\n2\tAda\tLovelace\tA",
            "1. Grace Hopper\n2. Ada Lovelace ada@example.org",
            "Grace Hopper\nA. King; Ada Lovelace",
        ] {
            let roster = ClassRoster::new(text);
            assert_eq!(
                (roster.students.len(), roster.find("ada lovelace")),
                (2, Some(1)),
                "{text}"
            );
            assert_eq!(roster.find("Alan Turing"), None);
        }
    }

    #[test]
    fn a_name_that_two_students_have_matches_neither() {
        let roster = ClassRoster::new("2001\tMin Kim\n2002\tMin Kim");
        assert_eq!([roster.find("Min Kim"), roster.find("Min Kim 2002")], [None, Some(1)]);
    }
}
