//! Decides which students each hand-in counts for, and which ownership questions the teacher has to answer.
//!
//! The result is derived from the receipts (submission records), the roster and the teacher's choices. Rows are those
//! of the `ScoreTable`: the roster's students, then the other senders by name.

use super::authors::{Claim, Evidence, rows_of};
use super::directory::Directory;
use super::groups::find_groups;
use super::receipt::{Decision, Identity, OwnerChoice, Receipt, Sender, Subject};
use super::senders::{MatchedReceipt, ResolvedReceipt, find_senders};
use super::{GradebookEntry, Grader, student_key};
use slotlab_common::primitives::order::{Arrange, Gather};
use slotlab_ui_protocol::messages::submitters::OwnerAnswer;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};

type Decisions<'a> = BTreeMap<&'a Subject, &'a Decision>;

#[derive(Debug, Default)]
pub(crate) struct Owners {
    pub(super) directory: Directory,
    /// The names of the rows after the roster's.
    pub(crate) unlisted_names: Vec<String>,
    /// For each row, its receipts by index, with their senders.
    pub(crate) receipts: Vec<Vec<(usize, Sender)>>,
    pub(crate) questions: Vec<OwnerQuestion>,
    /// The groups that submitted work. Each has a row, and its work counts for no student.
    pub(crate) groups: BTreeSet<String>,
    /// The rows for which each entry counts, by the entry's id.
    counted: BTreeMap<u64, BTreeSet<usize>>,
}

#[derive(Debug, Default)]
pub(crate) struct OwnerQuestion {
    /// The question's label, which is unique in the gradebook.
    pub(crate) label: String,
    /// The name in the hand-in.
    pub(crate) typed_name: String,
    /// The file of an unmatched hand-in, or empty.
    pub(crate) path: String,
    /// The rows that submitted the work, if the question is who its author is. Empty if the question is who sent it.
    pub(crate) submitters: Vec<usize>,
    /// The rows for which it counts; None while the question is open.
    pub(crate) counts_for: Option<Vec<usize>>,
    /// Whether the teacher decided that.
    pub(crate) is_answered: bool,
    /// The digests that its hand-ins name.
    pub(crate) exercises: BTreeSet<String>,
    subjects: BTreeSet<Subject>,
}

/// The last computed `Owners`, with the inputs that it was derived from.
#[derive(Debug, Default)]
pub(super) struct OwnersCache(Mutex<Derived>);

#[derive(Debug, Default)]
struct Derived {
    entries: Vec<u64>,
    receipts: Vec<Receipt>,
    choices: Vec<OwnerChoice>,
    owners: Arc<Owners>,
}

impl Owners {
    /// The rows for which the entry with this id counts.
    pub(crate) fn rows_of(&self, entry: u64) -> impl Iterator<Item = usize> {
        self.counted.get(&entry).into_iter().flatten().copied()
    }

    /// None for a row that is not on the roster.
    pub(crate) fn identity(&self, row: usize) -> Option<&Identity> {
        self.directory.students.get(row)
    }

    /// A row's name, with an ID or number that distinguishes students with the same name.
    pub(crate) fn label(&self, row: usize) -> String {
        let students = &self.directory.roster.students;
        let Some(student) = students.get(row) else {
            return self.unlisted_names[row - students.len()].clone();
        };
        let Identity { account, namesake, .. } = self.directory.students[row];
        match (namesake, account) {
            (None, _) => student.name.clone(),
            _ if student.label() != student.name => student.label(),
            (_, Some(account)) => format!("{} {}", student.name, account.number()),
            (Some((nth, _)), None) => format!("{} #{}", student.name, nth + 1),
        }
    }

    fn new(
        directory: Directory,
        resolved: &[ResolvedReceipt<'_>],
        choices: &[OwnerChoice],
    ) -> Owners {
        let decisions: Decisions<'_> =
            choices.iter().filter_map(|it| Some((&it.subject, it.decision.as_ref()?))).gather();
        let groups = find_groups(&directory, resolved);
        let (group_receipts, mut matched): (Vec<_>, Vec<_>) = find_senders(&directory, resolved)
            .into_iter()
            .partition(|it| groups.contains_key(&it.received.index));
        let mut owners = Owners { directory, ..Owners::default() };
        if !owners.directory.students.is_empty() {
            owners.ask_for_senders(&mut matched, &decisions);
        }
        for mut work in group_receipts {
            (work.row, work.label) = (None, groups[&work.received.index].clone());
            owners.groups.insert(work.label.clone());
            matched.push(work);
        }
        matched.arrange_by(|it| it.received.index);
        let placed = owners.assign_rows(matched);
        owners.find_authors(&placed, &decisions);
        let mut labels = BTreeSet::new();
        for question in &mut owners.questions {
            let (first, mut nth) = (question.label.clone(), 1);
            while !labels.insert(student_key(&question.label)) {
                nth += 1;
                question.label = format!("{first} #{nth}");
            }
        }
        owners
    }

    fn ask_for_senders(
        &mut self,
        matched_receipts: &mut [MatchedReceipt<'_>],
        decisions: &Decisions<'_>,
    ) {
        let mut questions: BTreeMap<Sender, OwnerQuestion> = BTreeMap::new();
        for matched in matched_receipts {
            let subject = Subject::Sender(matched.sender.clone());
            let counts_for = match decisions.get(&subject) {
                Some(Decision::Student(identity)) => {
                    self.directory.locate(identity).map(|row| vec![row])
                }
                // A later roster may have the student.
                Some(Decision::LeftOut) if matched.row.is_none() => Some(Vec::new()),
                _ if matched.row.is_some() => continue,
                _ => None,
            };
            matched.row = counts_for.iter().flatten().next().copied();
            let question =
                questions.entry(matched.sender.clone()).or_insert_with(|| OwnerQuestion {
                    label: matched.label.clone(),
                    typed_name: matched.received.typed_name().to_owned(),
                    path: matched.received.receipt.path.clone(),
                    is_answered: counts_for.is_some(),
                    counts_for,
                    ..OwnerQuestion::default()
                });
            question.subjects.insert(subject);
            question
                .exercises
                .extend(matched.received.entries.iter().map(|it| it.exercise.clone()));
        }
        self.questions.extend(questions.into_values());
    }

    /// Gives each sender who is not on the roster a row.
    fn assign_rows<'a>(
        &mut self,
        matched_receipts: Vec<MatchedReceipt<'a>>,
    ) -> Vec<(usize, MatchedReceipt<'a>)> {
        let (mut keys, mut seen) = (BTreeMap::new(), BTreeSet::new());
        for matched in matched_receipts.iter().filter(|it| it.row.is_none()) {
            let key =
                keys.entry(matched.sender.clone()).or_insert_with(|| student_key(&matched.label));
            if seen.insert(key.clone()) {
                self.unlisted_names.push(matched.label.clone());
            }
        }
        self.unlisted_names.arrange_by(|name| name.to_lowercase());
        let first = self.directory.students.len();
        let rows: BTreeMap<String, usize> =
            self.unlisted_names.iter().map(|name| student_key(name)).zip(first..).gather();
        self.receipts = vec![Vec::new(); first + rows.len()];
        let assign_row = |matched: MatchedReceipt<'a>| {
            let row = matched.row.unwrap_or_else(|| rows[&keys[&matched.sender]]);
            self.receipts[row].push((matched.received.index, matched.sender.clone()));
            (row, matched)
        };
        matched_receipts.into_iter().map(assign_row).collect()
    }

    fn find_authors(&mut self, placed: &[(usize, MatchedReceipt<'_>)], decisions: &Decisions<'_>) {
        let mut works: BTreeMap<u64, Vec<Claim<'_>>> = BTreeMap::new();
        for (row, sent) in placed {
            for entry in &sent.received.entries {
                works.entry(entry.work_key()).or_default().push(Claim { row: *row, sent, entry });
            }
        }
        let (mut evidence, mut questions) =
            (Evidence::new(&self.directory, placed), BTreeMap::new());
        for (work, claims) in works {
            let decided = decisions.get(&Subject::Work(work)).and_then(|it| decided(it, &claims));
            let (is_answered, submitters) = (decided.is_some(), rows_of(&claims));
            let counts_for = decided.or_else(|| evidence.authors(&claims));
            for claim in &claims {
                if counts_for.as_ref().is_some_and(|rows| rows.contains(&claim.row)) {
                    self.counted.entry(claim.entry.id).or_default().insert(claim.row);
                }
            }
            if is_answered || counts_for.as_ref() != Some(&submitters) {
                let GradebookEntry { name, exercise, .. } = claims[0].entry;
                let key = (name, submitters.clone(), counts_for.clone(), is_answered);
                let question = questions.entry(key).or_insert_with(|| OwnerQuestion {
                    label: name.clone(),
                    typed_name: name.clone(),
                    submitters,
                    counts_for,
                    is_answered,
                    ..OwnerQuestion::default()
                });
                question.subjects.insert(Subject::Work(work));
                question.exercises.insert(exercise.clone());
            }
        }
        self.questions.extend(questions.into_values());
    }

    /// Converts an answer into a decision to store. `None` if the answer does not fit the question.
    fn decision(&self, question: &OwnerQuestion, answer: OwnerAnswer) -> Option<Decision> {
        match (answer, &question.submitters[..]) {
            (OwnerAnswer::Row(row), []) => self.identity(row).cloned().map(Decision::Student),
            (OwnerAnswer::Nobody, []) => Some(Decision::LeftOut),
            (OwnerAnswer::Each, []) => None,
            (OwnerAnswer::Row(row), rows) if !rows.contains(&row) => None,
            (_, rows) => {
                let senders = rows.iter().flat_map(|row| {
                    let counts = [OwnerAnswer::Each, OwnerAnswer::Row(*row)].contains(&answer);
                    self.receipts[*row].iter().map(move |(_, sender)| (sender.clone(), counts))
                });
                Some(Decision::Authors(senders.collect()))
            }
        }
    }
}

/// The rows that the teacher chose as authors. `None` once another student has submitted the work, who may be its
/// author.
fn decided(decision: &Decision, claims: &[Claim<'_>]) -> Option<Vec<usize>> {
    let Decision::Authors(senders) = decision else { return None };
    let mut authors = Vec::new();
    for row in rows_of(claims) {
        let is_row_sender =
            |sender: &Sender| claims.iter().any(|it| it.row == row && it.sent.sender == *sender);
        let counts = senders.iter().filter(|it| is_row_sender(&it.0)).map(|it| it.1).max()?;
        authors.extend(counts.then_some(row));
    }
    Some(authors)
}

impl Grader {
    pub(crate) fn owners(&self) -> Arc<Owners> {
        let (book, roster) = (&self.book, self.roster());
        let is_selected = |it: &&GradebookEntry| {
            self.selected_digests.is_empty() || self.exercise(&it.exercise).is_some()
        };
        let selected = || book.entries.iter().filter(is_selected);
        let entries: Vec<u64> = selected().map(|entry| entry.id).collect();
        let mut cached = self.owners_cache.0.lock().unwrap_or_else(PoisonError::into_inner);
        if !Arc::ptr_eq(&cached.owners.directory.roster, &roster)
            || (&cached.entries, &cached.receipts, &cached.choices)
                != (&entries, &book.receipts, &book.choices)
        {
            let by_id: BTreeMap<u64, &GradebookEntry> = selected().map(|it| (it.id, it)).gather();
            let resolved = book.receipts.iter().enumerate().map(|(index, receipt)| {
                let entries = receipt.entries.iter().filter_map(|id| by_id.get(id).copied());
                ResolvedReceipt { index, receipt, entries: entries.collect() }
            });
            let resolved: Vec<ResolvedReceipt<'_>> =
                resolved.filter(|it| !it.entries.is_empty()).collect();
            let owners = Arc::new(Owners::new(Directory::new(roster), &resolved, &book.choices));
            *cached = Derived {
                entries,
                receipts: book.receipts.clone(),
                choices: book.choices.clone(),
                owners,
            };
        }
        Arc::clone(&cached.owners)
    }

    /// Answers a question of these owners, or takes the answer back. False if the answer does not fit.
    pub(crate) fn choose_owner(
        &mut self,
        (owners, question): (&Owners, &OwnerQuestion),
        answer: Option<OwnerAnswer>,
        date: u64,
    ) -> bool {
        let decision = answer.and_then(|answer| owners.decision(question, answer));
        if answer.is_some() && decision.is_none() {
            return false;
        }
        let choices = &mut self.book.choices;
        let date = choices.iter().map(|it| it.date.saturating_add(1)).fold(date, u64::max);
        for subject in question.subjects.iter().cloned() {
            OwnerChoice { subject, decision: decision.clone(), date }.add_to(choices);
        }
        true
    }

    pub(crate) fn leave_out_unmatched(&mut self, date: u64) {
        let owners = self.owners();
        for question in owners.questions.iter().filter(|it| it.is_unmatched()) {
            self.choose_owner((&owners, question), Some(OwnerAnswer::Nobody), date);
        }
    }

    /// Records which student has each account, in case the roster is replaced by one with other account numbers.
    pub(crate) fn remember_accounts(&mut self) {
        let owners = self.owners();
        for receipt in self.book.receipts.iter_mut().filter(|it| it.listed_as.is_none()) {
            let row = owners.directory.by_account(&receipt.submitter);
            let student = row.and_then(|row| owners.identity(row));
            receipt.listed_as = student.filter(|it| !it.name.is_empty()).cloned();
        }
    }
}

impl OwnerQuestion {
    /// Whether the question is unanswered and asks who sent a hand-in.
    pub(crate) fn is_unmatched(&self) -> bool {
        self.counts_for.is_none() && self.submitters.is_empty()
    }
}
