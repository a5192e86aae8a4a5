//! Decides who did a piece of work, among the students who submitted it. The evidence is the name that was typed into
//! the work, never the order of the inputs.

use super::directory::Directory;
use super::roster::matching::{StudentIndex, single_student};
use super::senders::MatchedReceipt;
use super::{GradebookEntry, student_key};
use slotlab_common::primitives::order::Gather;
use std::collections::{BTreeMap, BTreeSet};

/// An entry that the student in this row of the gradebook submitted.
pub(super) struct Claim<'a> {
    pub(super) row: usize,
    pub(super) sent: &'a MatchedReceipt<'a>,
    pub(super) entry: &'a GradebookEntry,
}

pub(super) struct Evidence {
    /// The roster's names, and those that the learning system gives.
    names: StudentIndex,
    /// The `student_key` of each name under which a row submitted something.
    typed_names: BTreeMap<usize, BTreeSet<String>>,
    roster_size: usize,
    /// The rows whose name resembles a typed name.
    similar: BTreeMap<String, Vec<usize>>,
}

/// The rows of these claims, each once and in order.
pub(super) fn rows_of(claims: &[Claim<'_>]) -> Vec<usize> {
    claims.iter().map(|it| it.row).gather::<BTreeSet<usize>>().into_iter().collect()
}

impl Evidence {
    pub(super) fn new(directory: &Directory, receipts: &[(usize, MatchedReceipt<'_>)]) -> Evidence {
        let mut names = directory.roster.index().clone();
        let mut typed_names: BTreeMap<usize, BTreeSet<String>> = BTreeMap::new();
        for (row, matched) in receipts {
            if matched.account().is_some() {
                names.add_name(*row, &matched.received.receipt.submitter.name);
            }
            typed_names.entry(*row).or_default().insert(student_key(matched.received.typed_name()));
        }
        Evidence {
            names,
            typed_names,
            roster_size: directory.students.len(),
            similar: BTreeMap::new(),
        }
    }

    /// The rows for which the work in these claims counts; None if the teacher has to decide.
    pub(super) fn authors(&mut self, claims: &[Claim<'_>]) -> Option<Vec<usize>> {
        let (rows, typed) = (rows_of(claims), &claims[0].entry.name);
        let is_unmatched = 0 < self.roster_size && self.roster_size <= rows[0];
        if is_unmatched || claims.iter().all(|it| it.sent.is_typed()) {
            return Some(rows);
        }
        let (named, identified) = (self.names.named(typed), self.names.identified(typed));
        let mut named_authors = identified.clone();
        named_authors.retain(|row| named.is_empty() || named.contains(row));
        if named_authors.is_empty() {
            named_authors.clone_from(&named);
        }
        named_authors
            .extend(claims.iter().filter(|it| it.sent.is_typed()).filter_map(|it| it.sent.row));
        let submitting_authors: Vec<usize> =
            rows.iter().copied().filter(|row| named_authors.contains(row)).collect();
        match submitting_authors.len() {
            0 if named_authors.is_empty() => self.by_nickname(&rows, typed),
            0 => {
                // A mistyped ID, or Ann Marie Lee who typed Ann Lee.
                let may_be_author =
                    |row: &usize| named.contains(row) || self.names.resemblance(typed, *row).1;
                (!named.is_empty() && !rows.iter().any(may_be_author)).then_some(submitting_authors)
            }
            1 => Some(submitting_authors),
            _ => is_coincidence(claims).then_some(submitting_authors),
        }
    }

    fn by_nickname(&mut self, rows: &[usize], typed: &str) -> Option<Vec<usize>> {
        let (key, names) = (student_key(typed), &self.names);
        let similar = self.similar.entry(key.clone()).or_insert_with(|| names.similar(typed));
        let mut candidates: Vec<usize> =
            rows.iter().copied().filter(|it| similar.contains(it)).collect();
        if candidates.is_empty() {
            // A classmate who used another name in their own hand-in did not use this one, unless the two swapped.
            let is_doubtful = |name: &String| *name == key || names.resemblance(name, rows[0]).1;
            let may_use_it =
                |row| self.typed_names.get(row).is_none_or(|it| it.iter().any(is_doubtful));
            if similar.iter().any(may_use_it) {
                return None;
            }
            candidates.extend(rows.iter().filter(|row| 0 < names.resemblance(typed, **row).0));
        }
        single_student(&candidates).or(single_student(rows)).map(|row| vec![row])
    }
}

/// Whether identical work may be a coincidence. Students with the same name get the same task, so one exercise can be
/// identical if it was done while paused and each student also submitted different work.
fn is_coincidence(claims: &[Claim<'_>]) -> bool {
    let has_more = |a: &Claim<'_>, b: &Claim<'_>| {
        let [a, b] = [a, b].map(|it| &it.sent.received.receipt.entries);
        a.iter().any(|id| !b.contains(id))
    };
    claims[0].entry.run.is_none()
        && claims.iter().all(|a| claims.iter().all(|b| a.row == b.row || has_more(a, b)))
}
