//! The log: one plain sentence for each fact that matters.

use super::{ConsoleLine, first_of_last, line};
use crate::say::Lang;
use crate::session::index::until;
use crate::session::run::Run;
use crate::session::weight::Weight;
use crate::view::sentence;

/// Each sentence is made anew with every look: as many as one reads.
const MOST_SENTENCES: usize = 500;

/// The last lines.
pub(super) fn lines(lang: Lang, run: &Run) -> Vec<ConsoleLine> {
    let log = run.log();
    let places = until(run.index().at_least(Weight::Plain), log.len());
    let said = |&place: &usize| {
        let entry = &log[place];
        Some(line(run, entry.at, sentence::of(lang, run, entry)?, "say"))
    };
    places[first_of_last(places.len(), MOST_SENTENCES)..].iter().filter_map(said).collect()
}
