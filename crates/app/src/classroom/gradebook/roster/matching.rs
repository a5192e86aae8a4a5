//! Matches the name that a student typed to a student on the roster.
//!
//! An ID or an email address decides first, then the name in any order of words, then any other cell. What fits two
//! students equally well matches neither, because a score must not go to the wrong student.

use super::ClassRoster;
use super::composition::{base_letter, composed};
use super::sheet::is_id_like;
use super::student::RosterStudent;
use super::vocabulary::{self, fold};
use slotlab_common::primitives::order::Arrange;
use std::collections::BTreeMap;

/// Bounds the work for a cell that holds a long text.
const MAX_ROTATIONS: usize = 6;

/// The students who have each key, in order.
type StudentsByKey = BTreeMap<String, Vec<usize>>;

#[derive(Clone, Debug, Default)]
pub(crate) struct StudentIndex {
    /// IDs, email addresses and logins.
    identifiers: StudentsByKey,
    /// The spellings of names, then of other cells; each with accents, then without.
    spellings: [[StudentsByKey; 2]; 2],
    /// The words of each student's name.
    words: Vec<Vec<String>>,
}

impl ClassRoster {
    pub(crate) fn index(&self) -> &StudentIndex {
        &self.index
    }
}

impl StudentIndex {
    pub(super) fn new(students: &[RosterStudent]) -> StudentIndex {
        let mut index = StudentIndex::default();
        for (nth, RosterStudent { name, id, email, cells, .. }) in students.iter().enumerate() {
            index.add_name(nth, name);
            for identifier in [id, email] {
                insert(&mut index.identifiers, identifier_key(identifier), nth);
            }
            let mut others: Vec<String> = cells.windows(2).map(|two| two.join(" ")).collect();
            others.extend(cells.iter().cloned().chain([without_identifiers(name)]));
            others.retain(|cell| cell.contains(char::is_alphabetic) || is_id_like(cell));
            insert_spellings(&mut index.spellings[0], &format!("{name} {id}"), nth);
            others.iter().for_each(|text| insert_spellings(&mut index.spellings[1], text, nth));
        }
        index
    }

    /// Gives a student one more name, or adds a student.
    pub(crate) fn add_name(&mut self, student: usize, name: &str) {
        self.words.resize(self.words.len().max(student + 1), Vec::new());
        self.words[student].extend(words(name));
        insert_spellings(&mut self.spellings[0], name, student);
    }

    /// All students with this name, whatever ID is written beside it.
    pub(crate) fn named(&self, text: &str) -> Vec<usize> {
        let find = |text: &str| lookup(&self.spellings[0], text);
        find(text).or_else(|| find(&without_identifiers(text))).unwrap_or_default()
    }

    /// The students whose ID or email address is in a typed name.
    pub(crate) fn identified(&self, typed: &str) -> Vec<usize> {
        let keys = identifiers(&composed(typed));
        keys.iter().filter_map(|key| single_student(self.identifiers.get(key)?)).collect()
    }

    /// The students with this ID, email address or login.
    pub(crate) fn with_identifier(&self, text: &str) -> &[usize] {
        self.identifiers.get(&identifier_key(text)).map_or(&[], Vec::as_slice)
    }

    /// See [`shared_words`].
    pub(crate) fn resemblance(&self, typed: &str, student: usize) -> (usize, bool) {
        self.words.get(student).map_or((0, false), |name| overlap(&words(typed), name))
    }

    /// The students whose name has all the typed words, or was typed with more, such as a middle name or a department.
    pub(crate) fn similar(&self, typed: &str) -> Vec<usize> {
        let typed = words(&typed.replace('/', " "));
        let phrases = (1..=3).flat_map(|count| typed.windows(count)).map(|it| it.join(" "));
        let without_middle = typed.windows(3).map(|it| format!("{} {}", it[0], it[2]));
        let named = phrases.chain(without_middle).flat_map(|it| self.named(&it));
        let has_all = |nth: &usize| overlap(&typed, &self.words[*nth]).1;
        (0..self.words.len()).filter(has_all).chain(named).collect()
    }

    pub(super) fn find(&self, students: &[RosterStudent], typed: &str) -> Option<usize> {
        self.find_typed(students, typed).or_else(|| self.find_by_login(students, typed))
    }

    /// Matches `Name (login)`, as a SCORM package names its student. The roster need not have that login.
    fn find_by_login(&self, students: &[RosterStudent], typed: &str) -> Option<usize> {
        let (name, login) = typed.strip_suffix(')')?.rsplit_once(" (")?;
        let namesakes = self.named(name);
        let has_login = |nth: &usize| {
            let RosterStudent { email, cells, .. } = &students[*nth];
            email.split('@').next() == Some(login) || cells.iter().any(|it| it == login)
        };
        let owners: Vec<usize> = namesakes.iter().copied().filter(has_login).collect();
        // An ID or an address that is not theirs may be a namesake's from another class.
        let is_identifier = !identifiers(login).is_empty();
        single_student(&owners).or(single_student(&namesakes).filter(|_| !is_identifier))
    }

    fn find_typed(&self, students: &[RosterStudent], typed: &str) -> Option<usize> {
        let keys = identifiers(&composed(typed));
        let mut owners = self.identified(typed).into_iter();
        if let Some(owner) = owners.next() {
            // One student's name with another's ID is not matched, unless it equals a cell of the roster.
            let is_another = match self.lookup(&without_identifiers(typed)) {
                Some(Some(named_student)) => named_student != owner,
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
        let mut typed = words(typed);
        typed.retain(|word| is_name_word(word));
        let shared_count =
            |name: &Vec<String>| typed.iter().filter(|word| name.contains(word)).count();
        let owner_count = shared_count(&self.words[owner]);
        self.words.iter().any(|name| owner_count < shared_count(name))
    }

    /// The student with this name, whatever ID was typed beside it.
    fn find_name(&self, typed: &str) -> Option<usize> {
        self.find_spelling(&without_identifiers(typed))
    }

    /// Whether several students have this ID.
    pub(super) fn is_shared(&self, id: &str) -> bool {
        1 < self.with_identifier(id).len()
    }

    fn find_spelling(&self, text: &str) -> Option<usize> {
        self.lookup(text)?
    }

    /// None if no student has this spelling, and `Some(None)` if several do.
    fn lookup(&self, text: &str) -> Option<Option<usize>> {
        self.spellings
            .iter()
            .find_map(|maps| lookup(maps, text))
            .map(|students| single_student(&students))
    }
}

/// The student, if there is exactly one.
pub(crate) fn single_student(students: &[usize]) -> Option<usize> {
    students.first().copied().filter(|_| students.len() == 1)
}

/// Whether this is the word that Moodle writes in place of a name in anonymous marking. In an unknown language all
/// students appear to have the same name, and their numbers still tell them apart.
pub(crate) fn is_anonymous(name: &str) -> bool {
    vocabulary::is_kind(name, "participant")
}

/// Whether two names differ only in case, accents, spaces and the place of the family name.
pub(crate) fn is_same_name(one: &str, other: &str) -> bool {
    let [[one, _], [other, _]] = [one, other].map(|name| spellings(name, false));
    one.iter().any(|spelling| other.contains(spelling))
}

/// How many of the typed words are in a name, and whether all are.
pub(crate) fn shared_words(typed: &str, name: &str) -> (usize, bool) {
    overlap(&words(typed), &words(name))
}

/// The number of typed words in a name, and whether all are. The start or the end of a word counts too, because Canvas
/// and Korean write a name as one word.
fn overlap(typed: &[String], name: &[String]) -> (usize, bool) {
    let found = typed.iter().filter(|word| {
        let is_part = |it: &String| it.starts_with(*word) || it.ends_with(*word);
        name.contains(word) || (2 < word.len() && name.iter().any(is_part))
    });
    let count = found.clone().filter(|word| is_name_word(word)).count();
    (count, 0 < count && found.count() == typed.len())
}

/// Splits a name into words, without case, accents, email addresses and long numbers.
fn words(name: &str) -> Vec<String> {
    let name: String = composed(name).to_lowercase().chars().filter_map(base_letter).collect();
    let word = |mut word: String| {
        if 3 < word.matches(char::is_numeric).count() {
            word.retain(|c| !c.is_numeric());
        }
        Some(word).filter(|word| !word.is_empty())
    };
    name.split([' ', ',', '(', '_'])
        .filter(|it| !it.contains('@'))
        .map(fold)
        .filter_map(word)
        .collect()
}

/// Whether a word is neither an initial nor a number.
fn is_name_word(word: &str) -> bool {
    1 < word.len() && word.contains(char::is_alphabetic)
}

/// The students with the closest spelling, in order.
fn lookup(maps: &[StudentsByKey; 2], text: &str) -> Option<Vec<usize>> {
    maps.iter().zip([true, false]).find_map(|(by_key, has_accents)| {
        spellings(text, has_accents).iter().find_map(|keys| {
            let mut students: Vec<usize> =
                keys.iter().filter_map(|key| by_key.get(key)).flatten().copied().collect();
            students.arrange_by(|student| *student);
            students.dedup();
            Some(students).filter(|it| !it.is_empty())
        })
    })
}

fn insert_spellings(maps: &mut [StudentsByKey; 2], text: &str, student: usize) {
    for (by_key, has_accents) in maps.iter_mut().zip([true, false]) {
        spellings(text, has_accents)
            .into_iter()
            .flatten()
            .for_each(|it| insert(by_key, it, student));
    }
}

fn insert(by_key: &mut StudentsByKey, key: String, student: usize) {
    if !key.is_empty() {
        let students = by_key.entry(key).or_default();
        if let Err(at) = students.binary_search(&student) {
            students.insert(at, student);
        }
    }
}

/// Normalizes an ID or email address for comparison, because spreadsheets drop leading zeros and people drop hyphens.
pub(crate) fn identifier_key(text: &str) -> String {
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

/// The lookup keys of a name, without case, spaces and punctuation. The first list has its words rotated, which moves
/// the family name but tells Su Min from Min Su. The second has them sorted.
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
