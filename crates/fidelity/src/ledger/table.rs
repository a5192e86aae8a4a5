//! Formats the ledger of claims about Redis as a Markdown document, and as JSON for the page.

use super::{Claim, State};
use serde_json::json;
use std::collections::BTreeMap;
use std::fmt::Write;

/// How many claims there are in each state.
pub(crate) fn totals(claims: &[Claim]) -> String {
    let count = |state| claims.iter().filter(|claim| claim.state == state).count();
    let [matches, differs, open, absent] = State::ALL.map(count);
    format!(
        "{matches} match, {differs} differ on purpose, {open} do not match yet, {absent} are not \
         simulated"
    )
}

/// The text of `docs/LEDGER.md`.
pub(crate) fn markdown(claims: &[Claim]) -> String {
    let mut out = String::from(
        "# The ledger\n\nEach claim that Slotlab makes about Redis 7.0.15, with its source and the \
         test that checks it. Generated from\nthe tests by `REWRITE=1 cargo test --bin fidelity ledger`. The \
         source `spec: bus 5` is section 5 of\n[bus.md](protocol/bus.md), and so on; \
         [protocol](protocol/README.md) describes how a cluster works.\n",
    );
    _ = write!(out, "\n{} claims: {}.\n", claims.len(), totals(claims));
    let mut areas: BTreeMap<&str, Vec<&Claim>> = BTreeMap::new();
    for claim in claims {
        areas.entry(&claim.area).or_default().push(claim);
    }
    for (area, claims) in areas {
        _ = write!(out, "\n## {area}\n\n| Claim | Source | Test | Result |\n|---|---|---|---|\n");
        for claim in claims {
            let cells = [&claim.description, &claim.source, &claim.test]
                .map(|cell| cell.replace('|', "\\|"));
            _ = writeln!(out, "| {} | {} |", cells.join(" | "), claim.state);
        }
    }
    out
}

/// The JSON for the page. It uses arrays and short state names to keep the download small.
pub(crate) fn json(claims: &[Claim]) -> String {
    let rows: Vec<_> = claims
        .iter()
        .map(|claim| {
            let state = match claim.state {
                State::Matches => "matches",
                State::Differs => "differs",
                State::Open => "open",
                State::Absent => "absent",
            };
            json!([claim.area, claim.description, claim.source, claim.test, state])
        })
        .collect();
    let mut out = String::from("[\n");
    for (n, row) in rows.iter().enumerate() {
        _ = writeln!(out, "{row}{}", if n + 1 == rows.len() { "" } else { "," });
    }
    out + "]\n"
}
