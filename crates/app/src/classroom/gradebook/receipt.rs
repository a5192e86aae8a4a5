//! Receipts, which record where each hand-in came from, and the teacher's decisions on whose work it is. Field and
//! variant names are part of the saved gradebook.

use serde::{Deserialize, Serialize};

/// A learning system's own number for a student. It is never compared with a student ID.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub(crate) enum Account {
    /// Moodle's participant number. A student gets a different one in each assignment.
    Participant(u64),
    Canvas(u64),
}

/// The details about a student that a folder, a file name or a row gives. Unknown details are empty.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Identity {
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) name: String,
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) id: String,
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) email: String,
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) account: Option<Account>,
    /// If several students on the roster have this name: this student's index among them, and their number.
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) namesake: Option<(usize, usize)>,
}

/// The record of one submitted link. Every entry is in a receipt, and in several if several students submitted it.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Receipt {
    /// The ids of the link's entries, which all have the same typed name.
    pub(crate) entries: Vec<u64>,
    /// The assignment title that the link gives.
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) assignment: String,
    /// The file's path; empty for pasted text and for a row of a table.
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) path: String,
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) submitter: Identity,
    /// The roster's row for the submitter's account, used to find the student in a later roster with other numbers.
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) listed_as: Option<Identity>,
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) is_late: bool,
}

/// The key that identifies the sender of a receipt. Names are `student_key`s.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub(crate) enum Sender {
    /// An account, with the name that the learning system gives.
    Account(Account, String),
    /// A typed name.
    Name(String),
    /// The checksum of one receipt, where the typed name does not tell senders apart.
    Receipt(u64),
}

/// The subject of a teacher's decision: who a sender is, or who authored a piece of work.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub(crate) enum Subject {
    Sender(Sender),
    /// See `GradebookEntry::work_key`.
    Work(u64),
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) enum Decision {
    Student(Identity),
    LeftOut,
    /// The senders who had submitted the work, and whether it counts for each.
    Authors(Vec<(Sender, bool)>),
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct OwnerChoice {
    pub(crate) subject: Subject,
    /// `None` if the decision was withdrawn. That is stored, so that merging an older copy does not restore it.
    pub(crate) decision: Option<Decision>,
    /// In milliseconds since 1970.
    pub(crate) date: u64,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl Account {
    pub(crate) fn number(self) -> u64 {
        match self {
            Account::Participant(number) | Account::Canvas(number) => number,
        }
    }
}

impl Receipt {
    /// Whether both receipts record the same submission, such as a worksheet's row and a zip's folder.
    fn is_same(&self, other: &Receipt) -> bool {
        let (ours, theirs) = (&self.submitter, &other.submitter);
        self.entries == other.entries
            && match ours.account {
                Some(_) => ours.account == theirs.account && ours.name == theirs.name,
                None => ours == theirs && self.path == other.path,
            }
    }

    /// Adds the receipt to a list, or merges it into the same submission there. Returns its index.
    pub(crate) fn add_to(self, list: &mut Vec<Receipt>) -> usize {
        let Some(index) = list.iter().position(|it| it.is_same(&self)) else {
            list.push(self);
            return list.len() - 1;
        };
        let existing = &mut list[index];
        existing.is_late |= self.is_late;
        existing.listed_as = existing.listed_as.take().or(self.listed_as);
        // A table's row has more details about the student than a folder name.
        if self.path.is_empty() {
            existing.submitter = self.submitter;
        }
        index
    }
}

impl OwnerChoice {
    /// Adds it to a list, unless that has a later choice for its subject.
    pub(super) fn add_to(self, list: &mut Vec<OwnerChoice>) {
        match list.iter_mut().find(|it| it.subject == self.subject) {
            Some(old) if old.date < self.date => *old = self,
            Some(_) => {}
            None => list.push(self),
        }
    }
}
