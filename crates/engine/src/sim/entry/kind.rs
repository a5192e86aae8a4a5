//! An internal view of a log entry that exposes its decoded action, and the events that [`What`] cannot represent.

use super::{Entry, Life, Payload, What};
use crate::cli::Output;
use crate::model::Fact;
use crate::model::action::Action;
use crate::model::event::LogEvent;
use crate::node::log::Line;
use crate::primitives::Reply;
use crate::sim::workload::{Report, Write};

/// What an entry records. Except for the first two, the variants are those of [`What`].
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum EntryKind<'a> {
    Action(&'a Action),
    Event(&'a LogEvent),
    Fact(&'a Fact),
    Logged(&'a Line),
    Life(&'a Life),
    Output(&'a Output),
    Reply(&'a Reply),
    NoReply(&'a str),
    Ended(i32),
    Load(&'a Report),
    Write(&'a Write),
}

/// Methods of an [`Entry`] that are not part of the public API.
pub trait EntryExt {
    /// What the entry records.
    fn kind(&self) -> EntryKind<'_>;

    /// The action, if the entry records one.
    fn action(&self) -> Option<&Action> {
        if let EntryKind::Action(action) = self.kind() { Some(action) } else { None }
    }
}

impl EntryExt for Entry {
    #[inline]
    fn kind(&self) -> EntryKind<'_> {
        match (self.0.payload.as_deref(), &self.what) {
            (Some(Payload::Event(event)), _) => EntryKind::Event(event),
            (None, What::Action(action)) => EntryKind::Action(action),
            (None, What::Fact(fact)) => EntryKind::Fact(fact),
            (None, What::Logged(line)) => EntryKind::Logged(line),
            (None, What::Life(life)) => EntryKind::Life(life),
            (None, What::Output(output)) => EntryKind::Output(output),
            (None, What::Reply(reply)) => EntryKind::Reply(reply),
            (None, What::NoReply(why)) => EntryKind::NoReply(why),
            (None, What::Ended(code)) => EntryKind::Ended(*code),
            (None, What::Load(report)) => EntryKind::Load(report),
            (None, What::Write(write)) => EntryKind::Write(write),
        }
    }
}
