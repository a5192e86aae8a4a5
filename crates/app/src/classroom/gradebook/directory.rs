//! Finds a student of the roster by a learning system's account, by a row of another table, or by a file name.

use super::receipt::{Account, Identity};
use super::roster::ClassRoster;
use super::roster::matching::{identifier_key, single_student};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Shorter IDs may be row numbers.
const MIN_ID_LENGTH: usize = 3;

#[derive(Debug, Default)]
pub(super) struct Directory {
    pub(super) roster: Arc<ClassRoster>,
    /// The students' identities, in the roster's order.
    pub(super) students: Vec<Identity>,
    by_account: BTreeMap<Account, usize>,
}

impl Directory {
    pub(super) fn new(roster: Arc<ClassRoster>) -> Directory {
        let mut directory = Directory { roster: Arc::clone(&roster), ..Directory::default() };
        let kind = if roster.is_canvas() { Account::Canvas } else { Account::Participant };
        for (row, student) in roster.students.iter().enumerate() {
            let number = roster.system_id(student.rows[0]);
            let is_anonymous = student.name
                == super::cell_at(&roster.sheet.rows[student.rows[0]], Some(0))
                && number.is_some_and(|it| student.name.ends_with(&it.to_string()));
            let is_account = number.is_some() && student.id.parse().ok() == number;
            let namesakes = roster.index().named(&student.name);
            let nth = namesakes.iter().position(|it| *it == row).filter(|_| 1 < namesakes.len());
            directory.by_account.extend(number.map(|it| (kind(it), row)));
            directory.students.push(Identity {
                name: if is_anonymous { String::new() } else { student.name.clone() },
                id: if is_account { String::new() } else { student.id.clone() },
                email: student.email.clone(),
                account: number.map(kind),
                namesake: nth.map(|nth| (nth, namesakes.len())),
            });
        }
        directory
    }

    /// Whether the roster has numbers of this account's kind.
    pub(super) fn has_accounts_like(&self, account: Account) -> bool {
        let kind = std::mem::discriminant::<Account>;
        self.by_account.keys().next().is_some_and(|it| kind(it) == kind(&account))
    }

    /// The student whom a row of this or an earlier table describes.
    pub(super) fn locate(&self, identity: &Identity) -> Option<usize> {
        self.by_identifier(identity)
            .or_else(|| self.by_account(identity))
            .or_else(|| self.by_name(identity))
    }

    /// The student with this account, unless the name is a classmate's.
    pub(super) fn by_account(&self, identity: &Identity) -> Option<usize> {
        self.by_account
            .get(&identity.account?)
            .copied()
            .filter(|row| self.may_be_called(*row, identity))
    }

    /// The student with this ID or email address, unless the name is a classmate's.
    pub(super) fn by_identifier(&self, identity: &Identity) -> Option<usize> {
        let find = |text| single_student(self.roster.index().with_identifier(text));
        let by_id = find(&identity.id)
            .filter(|row| MIN_ID_LENGTH <= identity.id.len() && !self.students[*row].id.is_empty());
        by_id
            .into_iter()
            .chain(find(&identity.email))
            .find(|row| self.may_be_called(*row, identity))
    }

    /// The only student with this name, unless something shows that they are a namesake.
    pub(super) fn by_name(&self, identity: &Identity) -> Option<usize> {
        let namesakes = self.roster.index().named(&identity.name);
        if let Some((nth, count)) = identity.namesake {
            let row = *namesakes.get(nth).filter(|_| namesakes.len() == count)?;
            return (self.students[row] == *identity).then_some(row);
        }
        let row = if namesakes.is_empty() {
            self.roster.find(&identity.name)?
        } else {
            single_student(&namesakes)?
        };
        let listed = &self.students[row];
        let differ = |a: &str, b: &str| {
            MIN_ID_LENGTH <= a.len().min(b.len())
                && a.contains('@') == b.contains('@')
                && identifier_key(a) != identifier_key(b)
        };
        let is_another = differ(&identity.id, &listed.id)
            || differ(&identity.email, &listed.email)
            || matches!((identity.account, listed.account), (Some(Account::Canvas(a)), Some(Account::Canvas(b))) if a != b);
        (!is_another).then_some(row)
    }

    fn may_be_called(&self, row: usize, identity: &Identity) -> bool {
        let named = self.roster.index().named(&identity.name);
        named.is_empty() || named.contains(&row)
    }

    /// The students that a file's or folder's name may refer to; none if it only repeats the name typed into the
    /// hand-in.
    pub(super) fn in_file_name(&self, name: &str, typed: &str) -> Vec<usize> {
        const MAX_WORDS: usize = 24;
        const MAX_NAME_WORDS: usize = 6;
        let (index, typed) = (self.roster.index(), identifier_key(&typed.replace('@', "")));
        let is_new = |text: &str| !typed.contains(&identifier_key(&text.replace('@', "")));
        let name = super::roster::composed(name);
        let stem = name.rsplit_once('.').map_or(&*name, |it| it.0).trim_end_matches(".handin");
        let words = name.split(|c: char| !c.is_alphanumeric()).filter(|it| !it.is_empty());
        let words: Vec<&str> = words.take(MAX_WORDS).collect();

        // An ID may contain a hyphen, or be joined to a name in another script.
        let tokens = stem.split(['_', ' ']).chain([&*name]);
        let tokens = tokens.chain(name.split(|c: char| !c.is_ascii_alphanumeric()));
        let mut ids = tokens.filter(|it| MIN_ID_LENGTH <= identifier_key(it).len() && is_new(it));
        let identified = ids.find_map(|it| single_student(index.with_identifier(it)));

        let phrases = (1..=MAX_NAME_WORDS).rev().flat_map(|count| words.windows(count));
        let mut phrases = phrases.map(|it| it.join(" ")).map(|it| (index.named(&it), it));
        let (mut rows, phrase) = phrases.find(|it| !it.0.is_empty()).unwrap_or_default();
        match identified {
            Some(row) if rows.contains(&row) => rows = vec![row],
            Some(row) => rows.push(row),
            None if is_new(&phrase) => {}
            None => rows.clear(),
        }
        rows
    }
}
