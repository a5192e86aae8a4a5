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
    pub(super) fn new(directory: &Directory, all: &[(usize, MatchedReceipt<'_>)]) -> Evidence {
        let mut names = directory.roster.index().clone();
        let mut typed_names: BTreeMap<usize, BTreeSet<String>> = BTreeMap::new();
        for (row, sent) in all {
            if sent.account().is_some() {
                names.add_name(*row, &sent.received.receipt.submitter.name);
            }
            typed_names.entry(*row).or_default().insert(student_key(sent.received.typed_name()));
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
        let mut meant = identified.clone();
        meant.retain(|row| named.is_empty() || named.contains(row));
        if meant.is_empty() {
            meant.clone_from(&named);
        }
        meant.extend(claims.iter().filter(|it| it.sent.is_typed()).filter_map(|it| it.sent.row));
        let own: Vec<usize> = rows.iter().copied().filter(|row| meant.contains(row)).collect();
        match own.len() {
            0 if meant.is_empty() => self.by_nickname(&rows, typed),
            0 => {
                // A mistyped ID, or Ann Marie Lee who typed Ann Lee.
                let may_be_own =
                    |row: &usize| named.contains(row) || self.names.resemblance(typed, *row).1;
                (!named.is_empty() && !rows.iter().any(may_be_own)).then_some(own)
            }
            1 => Some(own),
            _ => is_coincidence(claims).then_some(own),
        }
    }

    fn by_nickname(&mut self, rows: &[usize], typed: &str) -> Option<Vec<usize>> {
        let (key, names) = (student_key(typed), &self.names);
        let similar = self.similar.entry(key.clone()).or_insert_with(|| names.similar(typed));
        let mut alike: Vec<usize> =
            rows.iter().copied().filter(|it| similar.contains(it)).collect();
        if alike.is_empty() {
            // A classmate who used another name in their own hand-in did not use this one, unless the two swapped.
            let is_doubtful = |name: &String| *name == key || names.resemblance(name, rows[0]).1;
            let may_use_it =
                |row| self.typed_names.get(row).is_none_or(|it| it.iter().any(is_doubtful));
            if similar.iter().any(may_use_it) {
                return None;
            }
            alike.extend(rows.iter().filter(|row| 0 < names.resemblance(typed, **row).0));
        }
        single_student(&alike).or(single_student(rows)).map(|row| vec![row])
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
