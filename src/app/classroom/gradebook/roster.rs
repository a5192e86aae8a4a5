//! The students whom a teacher expects, and which of them a hand-in's name means.
//!
//! A line is a student. It may be a spreadsheet row: a name matches the whole line, one of its cells, two
//! neighbouring cells, or the line without its numbers, in any order of words. A name that fits two lines equally
//! well matches neither, for a score must not go to the wrong student.

use crate::say::{Lang, word};
use crate::words::order::Arrange;
use std::collections::BTreeMap;

/// A header is among the first lines; the lines above it are titles.
const MAX_HEADER_LINES: usize = 6;

#[derive(Debug, Default)]
pub(crate) struct ClassRoster {
    pub(crate) students: Vec<RosterLine>,
    /// With accents and without; in each, for whole lines and for parts of lines: the student with that spelling, or
    /// None if there are several.
    spellings: [[BTreeMap<String, Option<usize>>; 2]; 2],
}

#[derive(Debug)]
pub(crate) struct RosterLine {
    /// The line without its student number, row number and mail address.
    pub(crate) name: String,
    /// The student number; empty if the line has none.
    pub(crate) id: String,
}

impl RosterLine {
    fn new(cells: &[String], separator: &str) -> RosterLine {
        const MIN_ID_DIGITS: usize = 3;
        let digits = |word: &str| word.chars().filter(char::is_ascii_digit).count();
        let words = cells.iter().flat_map(|cell| cell.split(' '));
        let ids = words.filter(|word| MIN_ID_DIGITS <= digits(word) && !word.contains('@'));
        let id = ids.rev().max_by_key(|word| digits(word)).unwrap_or_default();
        let is_name = |word: &&str| *word != id && !word.contains('@');
        let names =
            cells.iter().map(|cell| cell.split(' ').filter(is_name).collect::<Vec<_>>().join(" "));
        let names: Vec<String> = names.filter(|it| it.contains(char::is_alphabetic)).collect();
        let name = if names.is_empty() { cells } else { &names }.join(separator);
        RosterLine { name, id: id.to_owned() }
    }
}

impl ClassRoster {
    pub(crate) fn new(text: &str) -> ClassRoster {
        let text = text.trim_start_matches('\u{feff}');
        let mut lines: Vec<&str> =
            text.split(['\n', '\r']).filter(|line| !cells(line).is_empty()).collect();
        // Excel's hint about the separator.
        lines.retain(|line| !line.trim_start_matches('"').starts_with("sep="));
        let top = lines.iter().copied().take(MAX_HEADER_LINES);
        let headers: Vec<&str> = top.filter(|line| is_header(line, &lines)).collect();
        match (headers.first(), &lines[..]) {
            (Some(first), _) => {
                let below_titles = lines.iter().copied().skip_while(|line| line != first);
                lines = below_titles.filter(|line| !headers.contains(line)).collect();
            }
            (None, [list]) if !list.contains('\t') => lines = list.split([',', ';']).collect(),
            (None, _) => {}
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
        let names = [vec![whole], parts];
        for (maps, has_accents) in self.spellings.iter_mut().zip([true, false]) {
            for (known, names) in maps.iter_mut().zip(&names) {
                for spelling in names.iter().flat_map(|name| spellings(name, has_accents)) {
                    let student = known.entry(spelling).or_insert(Some(index));
                    student.take_if(|other| *other != index);
                }
            }
        }
        self.students
            .push(RosterLine::new(&cells, if line.contains([',', ';']) { ", " } else { " " }));
    }
    /// The index of the student with this name.
    pub(crate) fn find(&self, name: &str) -> Option<usize> {
        self.spellings.iter().zip([true, false]).find_map(|(maps, has_accents)| {
            let spellings = spellings(name, has_accents);
            maps.iter().find_map(|known| spellings.iter().find_map(|it| known.get(it).copied()))
        })?
    }
}

fn cells(line: &str) -> Vec<String> {
    let clean = |cell: &str| crate::teach::hand_in::name(&cell.replace('"', ""));
    line.split(['\t', ',', ';']).map(clean).filter(|cell| !cell.is_empty()).collect()
}

/// A word like "Student" that also stands in other rows is a value, such as a role.
fn is_header(line: &str, lines: &[&str]) -> bool {
    let headers = [Lang::En, Lang::Ko].map(|lang| word(lang, "roster-headers")).join(",");
    let is_known =
        |cell: &String| headers.split(',').any(|it| it.trim().eq_ignore_ascii_case(cell));
    let others = || lines.iter().filter(|other| **other != line).take(MAX_HEADER_LINES);
    let is_value = |cell: &String| others().any(|other| cells(other).contains(cell));
    cells(line).iter().any(|cell| is_known(cell) && !is_value(cell))
}

/// A name without case, spaces and punctuation: with its words as they are, and sorted.
fn spellings(name: &str, has_accents: bool) -> Vec<String> {
    let mut name = name.to_lowercase();
    if !has_accents {
        name = name.chars().filter_map(without_accent).collect();
    }
    // A combining accent is part of its word.
    let is_separator = |c: char| !c.is_alphanumeric() && without_accent(c).is_some();
    let mut words: Vec<&str> = name.split(is_separator).collect();
    let as_written = words.concat();
    words.arrange_by(|word| *word);
    [as_written, words.concat()].into_iter().filter(|it| !it.is_empty()).collect()
}

/// The base of a lowercase Latin-1 letter; None for a combining accent.
fn without_accent(letter: char) -> Option<char> {
    const BASES: &str = "aaaaaaæceeeeiiiiðnooooo÷ouuuuyþy";
    match letter {
        'à'..='ÿ' => BASES.chars().nth(letter as usize - 'à' as usize),
        '\u{300}'..='\u{36f}' => None,
        _ => Some(letter),
    }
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
            "sep=;\nClass list\nAutumn 2026\n\nName;ID\nGrace Hopper;1\nName;ID\nAda Lovelace;2",
            "Grace Hopper\tStudent\nAda Lovelace\tStudent",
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
    fn accents_matter_only_between_two_students() {
        let roster = ClassRoster::new("Chloe Müller\nRene Roy\nRené Roy");
        let found = ["Chloé Muller", "Rene Roy", "René Roy"].map(|name| roster.find(name));
        assert_eq!(found, [Some(0), Some(1), Some(2)]);
        assert_eq!(roster.find("Renè Roy"), None);
    }

    #[test]
    fn a_header_alone_is_no_student() {
        assert!(ClassRoster::new("Name,Student ID").students.is_empty());
    }

    #[test]
    fn a_name_that_two_students_have_matches_neither() {
        let roster = ClassRoster::new("2001\tMin Kim\n2002\tMin Kim");
        assert_eq!([roster.find("Min Kim"), roster.find("Min Kim 2002")], [None, Some(1)]);
    }
}
