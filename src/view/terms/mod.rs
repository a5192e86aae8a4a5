//! The terms that explain themselves: a table, and the card of the one that was asked for.
//!
//! A term's name and its two sentences are in `terms.ftl` as `term-<id>` and `.says`. What shows it is
//! either a moment of this run ([`Term::seen`]) or something to do ([`Try`]), so that a card never ends in a
//! text.
//! Absent: where the card lies; that is known to the page alone.

mod attempt;
mod seen;

use crate::say::{Lang, text, word};
use crate::session::page::Asked;
use crate::session::{Msg, Session};
use crate::shapes::Fact;
use crate::sim::Entry;
use crate::view::clock::seconds;
use crate::view::teller::with_teller;
pub(super) use attempt::Try;
use seen::{fact, printed};
use serde::{Deserialize, Serialize};

/// A term.
#[derive(Clone, Copy, Debug)]
pub struct Term {
    /// Its name in the locale files, after `term-`, and in the marks of sentences.
    pub id: &'static str,
    /// The word that Redis itself prints for it.
    protocol: &'static str,
    /// Whether this entry of the log shows it.
    seen: fn(&Entry) -> bool,
    /// What makes it happen.
    attempt: Try,
}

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

const fn term(id: &'static str, seen: fn(&Entry) -> bool, attempt: Try) -> Term {
    Term { id, protocol: "", seen, attempt }
}

/// One that Redis prints as this word.
const fn spoken(
    id: &'static str,
    protocol: &'static str,
    seen: fn(&Entry) -> bool,
    attempt: Try,
) -> Term {
    Term { id, protocol, seen, attempt }
}

/// No entry of a log is about it.
const fn never(_: &Entry) -> bool {
    false
}

/// All of them, in the order in which a newcomer meets them.
pub const TERMS: &[Term] = &[
    // -- where a key is
    term("key", never, Try::Type("set score 42")),
    term("slot", never, Try::Type("cluster keyslot score")),
    term("hash-tag", never, Try::Type("mset {user:1}:name Kim {user:1}:city Seoul")),
    term("master", |e| fact(e, |f| matches!(f, Fact::Promoted { .. })), Try::Type("role")),
    term(
        "replica",
        |e| fact(e, |f| matches!(f, Fact::SyncDone { .. })),
        Try::Type("info replication"),
    ),
    term("shard", never, Try::Type("cluster shards")),
    term(
        "acknowledged-write",
        |e| fact(e, |f| matches!(f, Fact::WriteLost { .. })),
        Try::Type("set score 42"),
    ),
    // -- how a failure is noticed
    term(
        "cluster-bus",
        |e| fact(e, |f| matches!(f, Fact::HandshakeStarted { .. })),
        Try::Type("cluster info"),
    ),
    spoken("ping", "PING", never, Try::Type("cluster info")),
    spoken(
        "meet",
        "MEET",
        |e| fact(e, |f| matches!(f, Fact::HandshakeStarted { .. })),
        Try::Type("cluster nodes"),
    ),
    term("gossip", |e| fact(e, |f| matches!(f, Fact::FailureReported { .. })), Try::Kill),
    term(
        "node-timeout",
        |e| fact(e, |f| matches!(f, Fact::Pfail { .. })),
        Try::Type("config get cluster-node-timeout"),
    ),
    spoken("pfail", "PFAIL", |e| fact(e, |f| matches!(f, Fact::Pfail { .. })), Try::Kill),
    term("failure-report", |e| fact(e, |f| matches!(f, Fact::FailureReported { .. })), Try::Kill),
    term("majority", |e| fact(e, |f| matches!(f, Fact::Fail { .. })), Try::Kill),
    term("quorum", |e| fact(e, |f| matches!(f, Fact::Fail { .. })), Try::Kill),
    spoken("fail", "FAIL", |e| fact(e, |f| matches!(f, Fact::Fail { .. })), Try::Kill),
    // -- how a new master is found
    term("failover", |e| fact(e, |f| matches!(f, Fact::Promoted { .. })), Try::Kill),
    term("election", |e| fact(e, |f| matches!(f, Fact::ElectionStarted { .. })), Try::Kill),
    term("candidate", |e| fact(e, |f| matches!(f, Fact::ElectionStarted { .. })), Try::Kill),
    term("rank", |e| fact(e, |f| matches!(f, Fact::ElectionScheduled { .. })), Try::Kill),
    term("vote", |e| fact(e, |f| matches!(f, Fact::Voted { .. })), Try::Kill),
    term(
        "epoch",
        |e| fact(e, |f| matches!(f, Fact::ElectionStarted { .. })),
        Try::Type("cluster info"),
    ),
    term(
        "config-epoch",
        |e| fact(e, |f| matches!(f, Fact::Promoted { .. })),
        Try::Type("cluster nodes"),
    ),
    term(
        "manual-failover",
        |e| fact(e, |f| matches!(f, Fact::ManualRequested { .. })),
        Try::HandOver,
    ),
    // -- what a client is told
    spoken("moved", "MOVED", |e| printed(e, "MOVED "), Try::AskTheWrongOne),
    spoken("ask", "ASK", |e| printed(e, "ASK "), Try::AskWhileMoving),
    spoken("asking", "ASKING", |e| printed(e, "ASK "), Try::AskWhileMoving),
    spoken("tryagain", "TRYAGAIN", |e| printed(e, "TRYAGAIN "), Try::AskForTwoWhileMoving),
    spoken("crossslot", "CROSSSLOT", |e| printed(e, "CROSSSLOT "), Try::Type("mget score name")),
    spoken("clusterdown", "CLUSTERDOWN", |e| printed(e, "CLUSTERDOWN "), Try::Kill),
    term(
        "full-coverage",
        |e| fact(e, |f| matches!(f, Fact::StateFail { .. })),
        Try::Type("config get cluster-require-full-coverage"),
    ),
    term("partition", seen::is_cut, Try::Cut),
    // -- slots on their way
    term("migrating", |e| fact(e, |f| matches!(f, Fact::SlotsMoved { .. })), Try::Reshard),
    term("importing", |e| fact(e, |f| matches!(f, Fact::SlotHeldForOther { .. })), Try::Reshard),
    term("reshard", never, Try::Reshard),
    // -- how data is copied
    term(
        "replication",
        |e| fact(e, |f| matches!(f, Fact::SyncStarted { .. })),
        Try::Type("info replication"),
    ),
    term(
        "offset",
        |e| fact(e, |f| matches!(f, Fact::SyncDone { .. })),
        Try::Type("info replication"),
    ),
    term(
        "full-resync",
        |e| fact(e, |f| matches!(f, Fact::FullResync { .. })),
        Try::Type("info replication"),
    ),
    term(
        "backlog",
        |e| fact(e, |f| matches!(f, Fact::PartialResync { .. })),
        Try::Type("info replication"),
    ),
    term(
        "replica-migration",
        |e| fact(e, |f| matches!(f, Fact::Migrating { .. })),
        Try::Type("config get cluster-migration-barrier"),
    ),
    // -- how a server is run
    term("node-id", never, Try::Type("cluster myid")),
    term("nodes-conf", never, Try::Type("cluster nodes")),
    term("published-port", never, Try::Type("docker compose ps")),
    term("restart-policy", seen::is_restart, Try::Crash),
];

/// The term with this id.
pub fn find(id: &str) -> Option<&'static Term> {
    TERMS.iter().find(|term| term.id == id)
}

/// The id of the term for which Redis prints this word.
pub(super) fn of_protocol(printed: &str) -> Option<&'static str> {
    let mut spoken = TERMS.iter().filter(|term| !term.protocol.is_empty());
    spoken.find(|term| term.protocol == printed).map(|term| term.id)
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

/// The card that is open.
pub fn card(session: &Session) -> Option<TermCard> {
    let of = session.page.asked?;
    let term = find(of.term)?;
    let lang = session.page.lang;
    let says = [term.says(lang), here(session, term).unwrap_or_default()].join(" ");
    let says = says.trim_end().to_owned();
    Some(TermCard { of, name: term.name(lang), says, see: see(session, term) })
}

/// What it is in this cluster, where that is a setting: what the first server that runs has.
fn here(session: &Session, term: &Term) -> Option<String> {
    let run = session.run.as_ref()?;
    let config = run.world().nodes().next()?.1.config();
    let id = match (term.id, config.require_full_coverage) {
        ("node-timeout", _) => "term-here-timeout",
        ("full-coverage", true) => "term-here-covers",
        ("full-coverage", false) => "term-here-covers-not",
        _ => return None,
    };
    let timeout = with_teller(session, run, |own| own.setting(config.cluster_node_timeout));
    Some(text(session.page.lang, id, &[("timeout", timeout.into())]))
}

/// The last moment of this run that shows the term; else what makes it happen.
fn see(session: &Session, term: &Term) -> Option<(String, Msg)> {
    let run = session.run.as_ref()?;
    let lang = session.page.lang;
    match run.log().iter().rfind(|entry| (term.seen)(entry)) {
        Some(entry) if entry.at < run.zero() => {
            Some((word(lang, "term-go-boot"), Msg::Seek(entry.at)))
        }
        Some(entry) => {
            let at = seconds(run.zero(), entry.at);
            Some((text(lang, "term-go", &[("at", at.into())]), Msg::Seek(entry.at)))
        }
        None => term.attempt.offer(lang, run),
    }
}
