//! Generates the ledger, which lists each claim about Redis with its source and the test that checks it.
//!
//! The claims are collected from existing files: transcript comments with a `Source:` line, recordings of real servers,
//! and the experiments of the fidelity report. `differs.txt` and `absent.txt` list what deliberately differs or is not
//! simulated.

mod sources;
mod table;
#[cfg(test)]
mod tests;

use std::fmt;

/// One claim.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Claim {
    /// Which part of Redis it is about: the folder of its test, or the family of its recording.
    pub(crate) area: String,
    /// What is claimed, in a sentence.
    pub(crate) description: String,
    /// Function and version, section of the specification, or recording.
    pub(crate) source: String,
    /// The test that checks it; empty if there is none.
    pub(crate) test: String,
    /// Whether the simulator matches the claim.
    pub(crate) state: State,
}

/// Whether the simulator behaves as Redis does.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum State {
    /// It matches, and a test checks that.
    Matches,
    /// It differs on purpose.
    Differs,
    /// It does not match yet.
    Open,
    /// The behaviour is not simulated.
    Absent,
}

impl State {
    /// All states, in the order in which totals are shown.
    pub(crate) const ALL: [State; 4] = [State::Matches, State::Differs, State::Open, State::Absent];
}

impl fmt::Display for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            State::Matches => "matches",
            State::Differs => "differs on purpose",
            State::Open => "does not match yet",
            State::Absent => "not simulated",
        })
    }
}

/// All claims, sorted by area.
fn all() -> Vec<Claim> {
    crate::go_to_root();
    let mut claims = sources::transcripts();
    claims.extend(sources::recordings());
    claims.extend(sources::experiments());
    claims.extend(sources::listed("crates/fidelity/src/ledger/differs.txt", State::Differs));
    claims.extend(sources::listed("crates/fidelity/src/ledger/absent.txt", State::Absent));
    claims.sort_by(|one, other| one.area.cmp(&other.area).then(one.state.cmp(&other.state)));
    claims
}

/// The paths and contents of the Markdown ledger and of the JSON that the page shows.
pub(crate) fn files() -> [(&'static str, String); 2] {
    let claims = all();
    [("docs/LEDGER.md", table::markdown(&claims)), ("www/ledger.json", table::json(&claims))]
}
