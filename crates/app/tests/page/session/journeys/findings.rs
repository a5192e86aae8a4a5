//! Collects the contradictions between the page and the cluster that one test journey finds.

use std::collections::BTreeMap;
use std::fmt::{self, Debug};

/// The contradictions found so far. A journey continues after one, so that one kind does not hide the others.
#[derive(Default)]
pub(super) struct Findings {
    /// How many steps were taken.
    pub(super) step: usize,
    /// The step and the message of the first contradiction of each kind.
    pub(super) first: BTreeMap<&'static str, (usize, String)>,
}

impl Findings {
    pub(super) fn require(
        &mut self,
        holds: bool,
        kind: &'static str,
        shown: impl Debug,
        found: impl Debug,
    ) {
        if !holds {
            let message = || (self.step, format!("shows {shown:?}, found {found:?}"));
            self.first.entry(kind).or_insert_with(message);
        }
    }
}

impl fmt::Display for Findings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut all = self.first.iter();
        all.try_for_each(|(kind, (step, text))| writeln!(f, "step {step}: {kind}: {text}"))
    }
}

/// The number that stands directly before `words` in a displayed text.
pub(super) fn number_before(text: &str, words: &str) -> Option<usize> {
    let number = |(at, _)| text[..at].split_whitespace().last()?.replace(',', "").parse().ok();
    text.match_indices(words).find_map(number)
}
