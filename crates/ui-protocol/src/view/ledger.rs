//! Builds the view data of the ledger dialog: a searchable list of claims about Redis, each with its status in Slotlab.
//!
//! The data comes from `www/ledger.json`, which the tests generate. Claims and sources are shown as they are written
//! there, without translation.

use crate::page::{ClaimStatus, LedgerFilter};
use serde::Deserialize;
use slotlab_common::i18n::{Arg, Lang, text, word};

/// The dialog.
#[derive(Clone, PartialEq, Debug)]
pub struct Ledger {
    /// The status filters, starting with the one for all claims.
    pub states: Vec<StateFilter>,
    /// How many claims are shown, in words.
    pub count_text: String,
    /// The matching claims, grouped by area.
    pub areas: Vec<ClaimArea>,
}

/// A filter button for one status.
#[derive(Clone, PartialEq, Debug)]
pub struct StateFilter {
    /// The status that it selects; `None` for all.
    pub status: Option<ClaimStatus>,
    /// Its name, with how many claims there are.
    pub text: String,
    /// Whether it is chosen.
    pub chosen: bool,
}

/// Claims about one part of Redis.
#[derive(Clone, PartialEq, Debug)]
pub struct ClaimArea {
    /// The part.
    pub name: String,
    /// Its claims.
    pub rows: Vec<ClaimRow>,
}

/// A claim.
#[derive(Clone, PartialEq, Debug)]
pub struct ClaimRow {
    /// The claim.
    pub statement: String,
    /// Where it comes from.
    pub source: String,
    /// The test that verifies it; empty if there is none.
    pub test: String,
    /// Its state, in words and as a class.
    pub state: (String, &'static str),
}

#[derive(Deserialize)]
struct Claim(String, String, String, String, ClaimStatus);

/// Builds the dialog with the claims that match `filter`. `data` is the text of the ledger file, which is passed in
/// because few users need it.
pub fn draw(data: &str, lang: Lang, filter: &LedgerFilter) -> Ledger {
    let claims: Vec<Claim> = serde_json::from_str(data).expect("a test reads the same file");
    let state_filter = |status: Option<ClaimStatus>| {
        let count =
            claims.iter().filter(|claim| status.is_none_or(|status| status == claim.4)).count();
        let name = word(lang, status.map_or("ledger-all", ClaimStatus::id));
        StateFilter { status, text: format!("{name} {count}"), chosen: filter.state == status }
    };
    let states = [None].into_iter().chain(ClaimStatus::ALL.map(Some)).map(state_filter).collect();
    let mut areas: Vec<ClaimArea> = Vec::new();
    let mut shown_count = 0;
    for claim in claims.iter().filter(|claim| matches_filter(claim, filter)) {
        let Claim(area, description, source, test, state) = claim;
        let row = ClaimRow {
            statement: description.clone(),
            source: source.clone(),
            test: test.clone(),
            state: (word(lang, state.id()), state.class()),
        };
        shown_count += 1;
        match areas.last_mut().filter(|last| last.name == *area) {
            Some(last) => last.rows.push(row),
            None => areas.push(ClaimArea { name: area.clone(), rows: vec![row] }),
        }
    }
    Ledger {
        states,
        count_text: text(lang, "ledger-shown", &[("count", Arg::Count(shown_count))]),
        areas,
    }
}

/// Whether the claim has the wanted status and contains every search word.
fn matches_filter(claim: &Claim, filter: &LedgerFilter) -> bool {
    let Claim(area, description, source, test, state) = claim;
    let text = [area, description, source, test].map(|part| part.to_lowercase()).join(" ");
    let words = filter.words.to_lowercase();
    filter.state.is_none_or(|wanted| wanted == *state)
        && words.split_whitespace().all(|word| text.contains(word))
}

#[cfg(test)]
mod tests {
    use super::*;

    const DATA: &str = include_str!(concat!("../../", env!("SLOTLAB_ASSETS"), "/www/ledger.json"));

    #[test]
    fn the_ledger_can_be_read_and_searched() {
        let all = draw(DATA, Lang::En, &LedgerFilter::default());
        assert!(all.areas.len() > 5);
        let words = "vote clusterSendFailoverAuthIfNeeded".to_owned();
        let some = draw(DATA, Lang::Ko, &LedgerFilter { words, state: Some(ClaimStatus::Matches) });
        let rows: Vec<&ClaimRow> = some.areas.iter().flat_map(|area| &area.rows).collect();
        assert!(!rows.is_empty());
        assert!(rows.iter().all(|row| row.source.contains("clusterSendFailoverAuthIfNeeded")));
        let words = "nosuchwordanywhere".to_owned();
        assert!(draw(DATA, Lang::En, &LedgerFilter { words, state: None }).areas.is_empty());
    }
}
