//! Which student on the roster a typed name means.
//!
//! An ID or an email address decides first, then the name in any order of words, then any other cell. What fits two
//! students equally well matches neither, because a score must not go to the wrong student.

use super::composition::{base_letter, composed};
use super::sheet::is_id_like;
use super::student::RosterStudent;
use super::vocabulary::fold;
use crate::words::order::Arrange;
use std::collections::BTreeMap;

/// Bounds the work for a cell that holds a long text.
const MAX_ROTATIONS: usize = 6;

/// The student for each key; None if several have it.
type StudentsByKey = BTreeMap<String, Option<usize>>;

#[derive(Debug, Default)]
pub(super) struct StudentIndex {
    /// IDs, email addresses and logins.
    identifiers: StudentsByKey,
    /// For names, then for other cells; each with accents, then without.
    spellings: [[StudentsByKey; 2]; 2],
    /// The words of each student's name.
    words: Vec<Vec<String>>,
}

impl StudentIndex {
    pub(super) fn new(students: &[RosterStudent]) -> StudentIndex {
        let mut index = StudentIndex::default();
        for (nth, RosterStudent { name, id, email, cells, .. }) in students.iter().enumerate() {
            index.words.push(words(name));
            for identifier in [id, email] {
                insert(&mut index.identifiers, identifier_key(identifier), nth);
            }
            let mut others: Vec<String> = cells.windows(2).map(|two| two.join(" ")).collect();
            others.extend(cells.iter().cloned().chain([without_identifiers(name)]));
            others.retain(|cell| cell.contains(char::is_alphabetic) || is_id_like(cell));
            let texts = [vec![name.clone(), format!("{name} {id}")], others];
            for (maps, texts) in index.spellings.iter_mut().zip(&texts) {
                for (known, has_accents) in maps.iter_mut().zip([true, false]) {
                    let all = texts.iter().flat_map(|text| spellings(text, has_accents));
                    all.flatten().for_each(|spelling| insert(known, spelling, nth));
                }
            }
        }
        index
    }

    pub(super) fn find(&self, students: &[RosterStudent], typed: &str) -> Option<usize> {
        let keys = identifiers(&composed(typed));
        let mut owners = keys.iter().filter_map(|key| *self.identifiers.get(key)?);
        if let Some(owner) = owners.next() {
            // One student's name with another's ID needs the teacher's decision, as a cell of the roster.
            let is_another = match self.lookup(&without_identifiers(typed)) {
                Some(Some(named)) => named != owner,
                Some(None) => {
                    StudentIndex::new(&students[owner..=owner]).find_name(typed).is_none()
                }
                None => self.resembles_another(typed, owner),
            };
            if is_another {
                return self.find_spelling(typed);
            }
            return owners.all(|other| other == owner).then_some(owner);
        }
        // With a number that is not theirs, it may be a namesake from another class.
        let fits = |nth: &usize| {
            let RosterStudent { id, email, cells, .. } = &students[*nth];
            let has_other_email = typed.contains('@') && email.contains('@');
            (id.is_empty() && !keys.is_empty() && !has_other_email)
                || cells.iter().any(|cell| keys.contains(&identifier_key(cell)))
        };
        self.find_spelling(typed).or_else(|| self.find_name(typed).filter(fits))
    }

    /// Whether another student's name has more of the typed words than the owner's.
    fn resembles_another(&self, typed: &str, owner: usize) -> bool {
        let typed = words(typed);
        let shared = |name: &Vec<String>| typed.iter().filter(|word| name.contains(word)).count();
        let own = shared(&self.words[owner]);
        self.words.iter().any(|name| own < shared(name))
    }

    /// The student with this name, whatever ID was typed beside it.
    fn find_name(&self, typed: &str) -> Option<usize> {
        self.find_spelling(&without_identifiers(typed))
    }

    /// Whether several students have this ID.
    pub(super) fn is_shared(&self, id: &str) -> bool {
        self.identifiers.get(&identifier_key(id)) == Some(&None)
    }

    fn find_spelling(&self, text: &str) -> Option<usize> {
        self.lookup(text)?
    }

    /// None if no student has this spelling, and `Some(None)` if several do.
    fn lookup(&self, text: &str) -> Option<Option<usize>> {
        let mut maps = self.spellings.iter().flat_map(|maps| maps.iter().zip([true, false]));
        maps.find_map(|(known, has_accents)| {
            spellings(text, has_accents).iter().find_map(|keys| {
                let owners = keys.iter().filter_map(|key| known.get(key).copied());
                owners.reduce(|one, other| one.filter(|_| one == other))
            })
        })
    }
}

/// Without case, identifiers and initials.
fn words(name: &str) -> Vec<String> {
    without_identifiers(name).split([' ', ',']).map(fold).filter(|word| 1 < word.len()).collect()
}

fn insert(known: &mut StudentsByKey, key: String, student: usize) {
    if !key.is_empty() {
        known.entry(key).or_insert(Some(student)).take_if(|other| *other != student);
    }
}

/// Spreadsheets drop leading zeros, and people drop hyphens.
fn identifier_key(text: &str) -> String {
    if text.contains('@') { text.to_lowercase() } else { fold(text).trim_start_matches('0').into() }
}

/// The keys of the words that may be an ID or an email address. An ID may be joined to the name.
fn identifiers(typed: &str) -> Vec<String> {
    let words = typed.split(|c: char| !c.is_ascii_alphanumeric() && !"@.-_+".contains(c));
    let mut keys = Vec::new();
    for word in words.filter(|word| is_id_like(word) || word.contains('@')) {
        keys.push(identifier_key(word));
        // One or two letters are part of the ID: A1234 is not 1234.
        if !word.contains('@') && 2 < word.matches(char::is_alphabetic).count() {
            keys.push(identifier_key(word.trim_matches(|c: char| !c.is_ascii_digit())));
        }
    }
    keys
}

fn without_identifiers(typed: &str) -> String {
    let is_identifier = |word: &str| word.contains('@') || (word.is_ascii() && is_id_like(word));
    let words: Vec<&str> = typed.split([' ', '(', '_']).filter(|it| !is_identifier(it)).collect();
    words.join(" ").replace(|c: char| c.is_ascii_digit(), "")
}

/// A name without case, spaces and punctuation: first with its words rotated, which moves the family name but tells
/// Su Min from Min Su, and then with them sorted.
fn spellings(name: &str, has_accents: bool) -> [Vec<String>; 2] {
    let mut name = composed(name).to_lowercase();
    if !has_accents {
        name = name.chars().filter_map(base_letter).collect();
    }
    name.retain(|c| c != '-');
    let mut words: Vec<&str> =
        name.split(|c: char| !c.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
    let rotated = |first: usize| words[first..].concat() + &words[..first].concat();
    let rotations = (0..words.len().min(MAX_ROTATIONS)).map(rotated).collect();
    words.arrange_by(|word| *word);
    [rotations, vec![words.join(" ")]]
}
