//! The glossary: the list of terms that the page can explain, a search over them, and the card that shows one.
//!
//! A term's name and its two sentences are in `terms.ftl` as `term-<id>` and `.says`.

use crate::messages::Message;
use crate::page::OpenTerm;
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::{Lang, text, word};

/// The card of a term.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct TermCard {
    /// The occurrence on the page that the user opened.
    pub occurrence: OpenTerm,
    /// Its name.
    pub name: String,
    /// Its definition.
    pub definition: String,
    /// A button that shows it in action: the label and the message.
    pub demo: Option<(String, Message)>,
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
    /// Its definition, in two sentences.
    pub fn definition(&self, lang: Lang) -> String {
        word(lang, &format!("term-{}.says", self.id))
    }
}

const fn term(id: &'static str) -> Term {
    protocol_term(id, "")
}

/// A term that Redis prints as the word `protocol`.
const fn protocol_term(id: &'static str, protocol: &'static str) -> Term {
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
    protocol_term("ping", "PING"),
    protocol_term("meet", "MEET"),
    term("gossip"),
    term("node-timeout"),
    protocol_term("pfail", "PFAIL"),
    term("failure-report"),
    term("majority"),
    term("quorum"),
    protocol_term("fail", "FAIL"),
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
    protocol_term("moved", "MOVED"),
    protocol_term("ask", "ASK"),
    protocol_term("asking", "ASKING"),
    protocol_term("tryagain", "TRYAGAIN"),
    protocol_term("crossslot", "CROSSSLOT"),
    protocol_term("clusterdown", "CLUSTERDOWN"),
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
    let mut protocol_terms = TERMS.iter().filter(|term| !term.protocol.is_empty());
    protocol_terms.find(|term| term.protocol == printed).map(|term| term.id)
}

/// The terms in which every word of `wanted` occurs; all of them if there is none.
pub fn search(lang: Lang, wanted: &str) -> Vec<&'static Term> {
    let wanted = wanted.to_lowercase();
    let is_match = |term: &&Term| {
        let text =
            format!("{} {} {}", term.id, term.name(lang), term.definition(lang)).to_lowercase();
        wanted.split_whitespace().all(|word| text.contains(word))
    };
    TERMS.iter().filter(is_match).collect()
}

/// The number of search results, as text.
pub fn result_count_text(lang: Lang, count: usize) -> String {
    text(lang, "help-found", &[("count", count.into())])
}
