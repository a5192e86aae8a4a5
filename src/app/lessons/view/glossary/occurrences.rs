//! Which entries of the log show a term.

use crate::shapes::Fact;
use crate::sim::{Action, Entry, Life, Verdict, What};

/// Whether the entry is a fact of this kind.
pub(super) fn fact(entry: &Entry, is: fn(&Fact) -> bool) -> bool {
    entry.fact().is_some_and(is)
}

/// Whether a terminal printed this.
pub(super) fn printed(entry: &Entry, text: &str) -> bool {
    match &entry.what {
        What::Output(output) => {
            output.bytes.windows(text.len()).any(|window| window == text.as_bytes())
        }
        _ => false,
    }
}

/// Whether somebody cut nodes off from others.
pub(super) fn is_cut(entry: &Entry) -> bool {
    matches!(&entry.what, What::Action(Action::Rule(rule)) if rule.verdict == Verdict::Drop)
}

/// Whether Docker starts a container again by itself.
pub(super) fn is_restart(entry: &Entry) -> bool {
    matches!(entry.what, What::Life(Life::RestartPlanned { .. }))
}
