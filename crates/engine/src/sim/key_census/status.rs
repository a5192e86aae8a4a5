//! The result types of a key census: the state of a key, and counts by state and by node.

use bytes::Bytes;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Slot, Time};
use std::iter::Sum;
use std::ops::{Add, AddAssign};

/// What has become of a key that was written, and has not been deleted, evicted or expired.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum KeyState {
    /// The client can read it. Unless the census has a viewpoint, that is one on the host with a current slot map.
    Served,
    /// That client cannot read it, but a copy exists in memory or on disk.
    Unavailable,
    /// No copy exists.
    Lost,
}

/// How many keys are in each state.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[expect(missing_docs, reason = "fields are named after the states")]
pub struct KeyCounts {
    pub served: u32,
    pub unavailable: u32,
    pub lost: u32,
}

impl KeyCounts {
    /// All keys, the lost ones included.
    pub fn total(self) -> u32 {
        self.existing() + self.lost
    }
    /// The keys that have a copy.
    pub fn existing(self) -> u32 {
        self.served + self.unavailable
    }
    /// The keys in one state.
    pub fn of(mut self, state: KeyState) -> u32 {
        *self.of_mut(state)
    }

    pub(super) fn of_mut(&mut self, state: KeyState) -> &mut u32 {
        match state {
            KeyState::Served => &mut self.served,
            KeyState::Unavailable => &mut self.unavailable,
            KeyState::Lost => &mut self.lost,
        }
    }
}

impl Add for KeyCounts {
    type Output = KeyCounts;
    fn add(self, other: KeyCounts) -> KeyCounts {
        KeyCounts {
            served: self.served + other.served,
            unavailable: self.unavailable + other.unavailable,
            lost: self.lost + other.lost,
        }
    }
}

impl AddAssign for KeyCounts {
    fn add_assign(&mut self, other: KeyCounts) {
        *self = *self + other;
    }
}

impl Sum for KeyCounts {
    fn sum<I: Iterator<Item = KeyCounts>>(counts: I) -> KeyCounts {
        counts.fold(KeyCounts::default(), Add::add)
    }
}

/// The keys of one node.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct NodeKeys {
    /// Its `DBSIZE`. None without a process.
    pub dbsize: Option<u32>,
    /// Its `DBSIZE` when its process ended. None if it runs, or never ran.
    pub dbsize_at_exit: Option<u32>,
    /// Without a process: the keys in the file that a restart would load.
    pub on_disk: u32,
    /// The keys that are in its memory or files, and in those of no other node.
    pub only_copy: u32,
}

/// A key and its state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct KeyStatus {
    /// The key.
    pub name: Bytes,
    /// Its hash slot, also on a server without cluster mode.
    pub slot: Slot,
    /// Its state.
    pub state: KeyState,
    /// The node that serves it, or else one with a copy: memory comes before disk, and then the owner first.
    pub holder: Option<ContainerIx>,
    /// The time of its slot's latest migration, if it was part of that and is not lost.
    pub moved_at: Option<Time>,
}

/// A key with the contents of its holder's copy.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct KeyDetails {
    /// Its name and state.
    pub status: KeyStatus,
    /// Every node with a copy in memory or on disk, ascending.
    pub copies: Vec<ContainerIx>,
    /// As `TYPE` prints it. None if the key is lost.
    pub type_name: Option<&'static str>,
    /// The value of a string.
    pub value: Option<Bytes>,
    /// When it expires, in Unix ms.
    pub expires: Option<u64>,
}
