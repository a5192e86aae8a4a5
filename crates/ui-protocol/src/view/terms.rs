//! The terms that explain themselves, and the card of one.
//!
//! A term's name and its two sentences are in `terms.ftl` as `term-<id>` and `.says`.

use crate::msg::Msg;
use crate::page::Asked;
use crate::say::{Lang, text, word};
use serde::{Deserialize, Serialize};

/// The card of a term.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct TermCard {
    /// Which word on the page was asked for it.
    pub of: Asked,
    /// Its name.
    pub name: String,
    /// What it is.
    pub says: String,
    /// Where to see it: what the button says, and what it does.
    pub see: Option<(String, Msg)>,
}

/// A term.
#[derive(Clone, Copy, Debug)]
pub struct Term {
    /// Its name in the locale files, after `term-`, and in the marks of sentences.
    pub id: &'static str,
    /// The word that Redis itself prints for it.
    protocol: &'static str,
}

impl Term {
    /// Its name.
    pub fn name(&self, lang: Lang) -> String {
        word(lang, &format!("term-{}", self.id))
    }
    /// What it is, in two sentences.
    pub fn says(&self, lang: Lang) -> String {
        word(lang, &format!("term-{}.says", self.id))
    }
}

const fn term(id: &'static str) -> Term {
    spoken(id, "")
}

/// One that Redis prints as this word.
const fn spoken(id: &'static str, protocol: &'static str) -> Term {
    Term { id, protocol }
}

/// All of them, in the order in which a newcomer meets them.
pub const TERMS: &[Term] = &[
    // -- where a key is
    term("key"),
    term("slot"),
    term("hash-tag"),
    term("master"),
    term("replica"),
    term("shard"),
    term("acknowledged-write"),
    // -- how a failure is noticed
    term("cluster-bus"),
    spoken("ping", "PING"),
    spoken("meet", "MEET"),
    term("gossip"),
    term("node-timeout"),
    spoken("pfail", "PFAIL"),
    term("failure-report"),
    term("majority"),
    term("quorum"),
    spoken("fail", "FAIL"),
    // -- how a new master is found
    term("failover"),
    term("election"),
    term("candidate"),
    term("rank"),
    term("vote"),
    term("epoch"),
    term("config-epoch"),
    term("manual-failover"),
    // -- what a client is told
    spoken("moved", "MOVED"),
    spoken("ask", "ASK"),
    spoken("asking", "ASKING"),
    spoken("tryagain", "TRYAGAIN"),
    spoken("crossslot", "CROSSSLOT"),
    spoken("clusterdown", "CLUSTERDOWN"),
    term("full-coverage"),
    term("partition"),
    // -- client libraries
    term("slot-map"),
    term("topology-refresh"),
    term("command-timeout"),
    term("idempotent"),
    // -- slots on their way
    term("migrating"),
    term("importing"),
    term("reshard"),
    // -- how data is copied
    term("replication"),
    term("offset"),
    term("full-resync"),
    term("backlog"),
    term("replica-migration"),
    // -- how a server is run
    term("node-id"),
    term("nodes-conf"),
    term("published-port"),
    term("restart-policy"),
];

/// The term with this id.
pub fn find(id: &str) -> Option<&'static Term> {
    TERMS.iter().find(|term| term.id == id)
}

/// The id of the term for which Redis prints this word.
pub fn of_protocol(printed: &str) -> Option<&'static str> {
    let mut spoken = TERMS.iter().filter(|term| !term.protocol.is_empty());
    spoken.find(|term| term.protocol == printed).map(|term| term.id)
}

/// The terms in which every word of `wanted` occurs; all of them if there is none.
pub fn search(lang: Lang, wanted: &str) -> Vec<&'static Term> {
    let wanted = wanted.to_lowercase();
    let has = |term: &&Term| {
        let text = format!("{} {} {}", term.id, term.name(lang), term.says(lang)).to_lowercase();
        wanted.split_whitespace().all(|word| text.contains(word))
    };
    TERMS.iter().filter(has).collect()
}

/// How many were found, in words.
pub fn found(lang: Lang, count: usize) -> String {
    text(lang, "help-found", &[("count", count.into())])
}
