//! Matches each receipt (submission record) to the student who sent it.
//!
//! The learning system's account decides, then a table's row, then a folder's or file's name, and last the name typed
//! into the hand-in. Where these disagree or fit several students, no one is matched. `authors` decides who did the
//! work.

use super::directory::Directory;
use super::receipt::{Account, Identity, Receipt, Sender};
use super::roster::matching::{is_same_name, shared_words, single_student};
use super::{GradebookEntry, student_key};
use slotlab_common::primitives::order::Gather;
use slotlab_ui_protocol::storage::checksum;
use std::collections::{BTreeMap, BTreeSet};

/// More typed names under one unknown Canvas ID show that the files only look like Canvas's: `hw_2026_12_ann.txt`.
const MAX_NAMES_PER_ACCOUNT: usize = 2;

/// A receipt with its entries, of which there is at least one.
pub(super) struct ResolvedReceipt<'a> {
    /// The index among the gradebook's receipts.
    pub(super) index: usize,
    pub(super) receipt: &'a Receipt,
    pub(super) entries: Vec<&'a GradebookEntry>,
}

/// The evidence on which a match is based, the strongest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Basis {
    Number,
    Name,
    TypedName,
}

/// A receipt with its sender.
pub(super) struct MatchedReceipt<'a> {
    pub(super) received: &'a ResolvedReceipt<'a>,
    pub(super) sender: Sender,
    /// The sender's row on the roster, if they were matched.
    pub(super) row: Option<usize>,
    /// The name that is shown for a sender who is not on the roster.
    pub(super) label: String,
    basis: Basis,
}

impl ResolvedReceipt<'_> {
    pub(super) fn typed_name(&self) -> &str {
        &self.entries[0].name
    }

    /// The pairs of its assignment and each of its exercises. A student has only one account in each such scope.
    fn scopes(&self) -> impl Iterator<Item = (&str, &str)> {
        self.entries.iter().map(|entry| (&*self.receipt.assignment, &*entry.exercise))
    }

    /// Each folder from the outermost, and then the file: its path and its name.
    fn path_components(&self) -> impl Iterator<Item = (&str, &str)> {
        let path = &self.receipt.path;
        path.split(['/', '\\']).scan(0, move |end, name| {
            *end += name.len() + 1;
            Some((&path[..*end - 1], name))
        })
    }
}

impl MatchedReceipt<'_> {
    pub(super) fn account(&self) -> Option<Account> {
        match self.sender {
            Sender::Account(account, _) => Some(account),
            Sender::Name(_) | Sender::Receipt(_) => None,
        }
    }

    /// Whether nothing but the typed name says who sent it.
    pub(super) fn is_typed(&self) -> bool {
        self.basis == Basis::TypedName && self.account().is_none()
    }
}

pub(super) fn find_senders<'a>(
    directory: &Directory,
    resolved: &'a [ResolvedReceipt<'a>],
) -> Vec<MatchedReceipt<'a>> {
    let mut names_by_path: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
    let mut names_by_account: BTreeMap<Option<Account>, BTreeSet<String>> = BTreeMap::new();
    let mut numbered_scopes = BTreeSet::new();
    for received in resolved {
        let (submitted_by, typed) =
            (&received.receipt.submitter, student_key(received.typed_name()));
        for (path, _) in received.path_components() {
            names_by_path.entry(path).or_default().insert(typed.clone());
        }
        names_by_account.entry(submitted_by.account).or_default().insert(typed);
        if directory.by_account(submitted_by).is_some() {
            numbered_scopes.extend(received.scopes());
        }
    }
    let find = |received: &'a ResolvedReceipt<'a>| {
        let submitted_by = &received.receipt.submitter;
        let is_real = |account: &Account| {
            matches!(account, Account::Participant(_))
                || names_by_account[&submitted_by.account].len() <= MAX_NAMES_PER_ACCOUNT
                || directory.locate(submitted_by).is_some()
        };
        match submitted_by.account.filter(is_real) {
            Some(account) => {
                let is_numbered = received.scopes().any(|it| numbered_scopes.contains(&it));
                from_account(directory, received, account, is_numbered)
            }
            // Ignore the name of a chat export or a folder that holds the work of several students.
            None => without_account(directory, received, &|path| names_by_path[path].len() == 1),
        }
    };
    let mut matched: Vec<MatchedReceipt<'a>> = resolved.iter().map(find).collect();
    separate_accounts(&mut matched, !directory.students.is_empty());
    without_repeats(matched, !directory.students.is_empty())
}

/// With `is_numbered`, the roster has the numbers of this assignment, so a submitter with another number is not on it.
fn from_account<'a>(
    directory: &Directory,
    received: &'a ResolvedReceipt<'a>,
    account: Account,
    is_numbered: bool,
) -> MatchedReceipt<'a> {
    let (Receipt { submitter: submitted_by, listed_as, .. }, typed) =
        (received.receipt, received.typed_name());
    let earlier_row = listed_as.as_ref().map(|it| directory.locate(it));
    let has_accounts = directory.has_accounts_like(account);
    let (row, basis) = match (
        directory.by_identifier(submitted_by),
        directory.by_account(submitted_by),
        earlier_row,
    ) {
        (Some(row), ..) => (Some(row), Basis::Number),
        (_, Some(row), Some(Some(other))) if row != other => (None, Basis::Number),
        (_, Some(row), _) => (Some(row), Basis::Number),
        (_, None, Some(row)) => (row, Basis::Name),
        _ if has_accounts && is_numbered => (None, Basis::Number),
        _ => match directory.by_name(submitted_by) {
            None if !has_accounts => {
                let named = directory.roster.index().named(&submitted_by.name);
                let fits = |row: &usize| named.is_empty() || named.contains(row);
                (directory.roster.find(typed).filter(fits), Basis::TypedName)
            }
            row => (row, Basis::Name),
        },
    };
    // Canvas writes a name without spaces and capitals.
    let prefers_typed =
        matches!(account, Account::Canvas(_)) && is_same_name(typed, &submitted_by.name);
    let label =
        if prefers_typed || submitted_by.name.is_empty() { typed } else { &submitted_by.name }
            .to_owned();
    MatchedReceipt {
        received,
        sender: Sender::Account(account, student_key(&submitted_by.name)),
        row,
        label,
        basis,
    }
}

fn without_account<'a>(
    directory: &Directory,
    received: &'a ResolvedReceipt<'a>,
    is_personal: &dyn Fn(&str) -> bool,
) -> MatchedReceipt<'a> {
    let (receipt, typed) = (received.receipt, received.typed_name());
    let places = received.path_components().filter(|(path, _)| is_personal(path));
    let mut in_path = places.map(|(_, name)| directory.in_file_name(name, typed));
    let in_row = directory.locate(&receipt.submitter).map(|row| vec![row]);
    let by_typed = directory.roster.find(typed);
    let (row, basis) = match in_row.or_else(|| in_path.find(|rows| !rows.is_empty())) {
        Some(rows) => {
            let is_namesake = |row: &usize| directory.students[*row].namesake.is_some();
            let typed_namesake =
                by_typed.filter(|row| rows.contains(row) && rows.iter().all(is_namesake));
            (single_student(&rows).or(typed_namesake), Basis::Name)
        }
        None => (by_typed, Basis::TypedName),
    };
    let is_shared = row.is_none() && 1 < directory.roster.index().named(typed).len();
    if basis == Basis::TypedName && !is_shared {
        let sender = Sender::Name(student_key(typed));
        return MatchedReceipt { received, sender, row, label: typed.to_owned(), basis };
    }
    let Identity { name, id, email, .. } = &receipt.submitter;
    let source = if basis == Basis::Name {
        checksum(&format!("{}{name}{id}{email}", receipt.path))
    } else {
        0
    };
    let sum = receipt.entries.iter().fold(source, |sum, id| sum ^ id);
    let label = format!("{typed} ({:06x})", sum & 0xff_ffff);
    MatchedReceipt { received, sender: Sender::Receipt(sum), row, label, basis }
}

/// Two accounts in one assignment are two students: they share neither a row of the roster nor a label.
fn separate_accounts(all: &mut [MatchedReceipt<'_>], has_roster: bool) {
    let student_of = |matched: &MatchedReceipt<'_>| {
        let is_canvas = matches!(matched.account(), Some(Account::Canvas(_)));
        (is_canvas, matched.row.ok_or_else(|| student_key(&matched.label)))
    };
    let mut claims: BTreeMap<_, Vec<(Account, Basis)>> = BTreeMap::new();
    for matched in all.iter() {
        for scope in matched.received.scopes() {
            let claim = matched.account().map(|account| (account, matched.basis));
            claims.entry((scope, student_of(matched))).or_default().extend(claim);
        }
    }
    for matched in all {
        let (Some(account), receipt) = (matched.account(), matched.received.receipt) else {
            continue;
        };
        let is_contested = (matched.received.scopes())
            .flat_map(|scope| &claims[&(scope, student_of(matched))])
            .any(|(other, basis)| *other != account && *basis <= matched.basis);
        if is_contested && matched.basis != Basis::Number && receipt.listed_as.is_none() {
            matched.row = None;
        }
        if is_contested || has_roster || receipt.submitter.name.is_empty() {
            matched.label += &format!(" ({})", account.number());
        }
    }
}

/// Drops pasted links with an unknown name whose work also came from a known sender, so that they add no student.
fn without_repeats(mut all: Vec<MatchedReceipt<'_>>, has_roster: bool) -> Vec<MatchedReceipt<'_>> {
    let is_known = |it: &&MatchedReceipt<'_>| {
        !it.is_typed() && (has_roster || 0 < shared_words(it.received.typed_name(), &it.label).0)
    };
    let known: BTreeSet<u64> = all
        .iter()
        .filter(is_known)
        .flat_map(|it| &it.received.entries)
        .map(|it| it.work_key())
        .gather();
    let is_repeat = |it: &MatchedReceipt<'_>| {
        it.received.entries.iter().all(|it| known.contains(&it.work_key()))
    };
    all.retain(|it| !(it.is_typed() && it.row.is_none() && is_repeat(it)));
    all
}
