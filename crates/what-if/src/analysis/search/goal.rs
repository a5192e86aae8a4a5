//! The goals that a fault search can look for, and the parsing of their names.

use crate::analysis::Error;
use crate::checks::Expression;
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::Lang;

/// The condition that a search tries to bring about.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Goal {
    /// An acknowledged write is missing after the cluster has recovered.
    LostWrite,
    /// Two running nodes each consider themselves the master of one slot.
    TwoMasters,
    /// A valid lesson check becomes true.
    Check(String),
    /// One call of an application is applied more than once.
    DuplicateWrite,
}

impl Goal {
    /// The name that selects `Goal::LostWrite`.
    pub const LOST_WRITE: &str = "lost-write";
    /// The name that selects `Goal::TwoMasters`.
    pub const TWO_MASTERS: &str = "two-masters";
    /// The name that selects `Goal::DuplicateWrite`.
    pub const DUPLICATE_WRITE: &str = "duplicate-write";

    /// Parses the name of a built-in goal, or else a lesson check.
    pub(super) fn parse(text: &str) -> Result<Goal, Error> {
        match text.trim() {
            Goal::LOST_WRITE => Ok(Goal::LostWrite),
            Goal::TWO_MASTERS => Ok(Goal::TwoMasters),
            Goal::DUPLICATE_WRITE => Ok(Goal::DuplicateWrite),
            check => match Expression::read(check, 1) {
                Ok(_) => Ok(Goal::Check(check.into())),
                Err(error) => {
                    Err(Error::InvalidCheck(Lang::ALL.map(|lang| error.reason(lang)).into()))
                }
            },
        }
    }

    /// The text that selects this goal: a built-in name, or the check itself.
    pub fn name(&self) -> &str {
        match self {
            Goal::LostWrite => Goal::LOST_WRITE,
            Goal::TwoMasters => Goal::TWO_MASTERS,
            Goal::DuplicateWrite => Goal::DUPLICATE_WRITE,
            Goal::Check(check) => check,
        }
    }
}
