//! The terms that explain themselves: where each is seen, and the card of the one that was asked for.
//!
//! What shows a term is either a moment of this run or something to do (`Try`), so that a card never ends in a text.
//! Absent: where the card lies; that is known to the page alone.

mod demonstration;
mod occurrences;

pub use slotlab_protocol::view::terms::{TERMS, Term, TermCard, find, found, search};

use crate::app::Session;
use crate::app::narration::view::narrator::with_teller;
use crate::app::playback::view::time_format::seconds;
use crate::protocol::msg::Msg;
use crate::say::{text, word};
use crate::shapes::Fact;
use crate::sim::Entry;
pub(crate) use demonstration::Try;
use occurrences::{fact, printed};

/// Where a term is seen.
struct TermSight {
    id: &'static str,
    /// Whether this entry of the log shows it.
    seen: fn(&Entry) -> bool,
    /// What makes it happen.
    attempt: Try,
}

const fn shown(id: &'static str, seen: fn(&Entry) -> bool, attempt: Try) -> TermSight {
    TermSight { id, seen, attempt }
}

/// One for each of the [`TERMS`].
const SIGHTS: &[TermSight] = &[
    // -- where a key is
    shown("key", never, Try::Type("set score 42")),
    shown("slot", never, Try::Type("cluster keyslot score")),
    shown("hash-tag", never, Try::Type("mset {user:1}:name Kim {user:1}:city Seoul")),
    shown("master", |e| fact(e, |f| matches!(f, Fact::Promoted { .. })), Try::Type("role")),
    shown(
        "replica",
        |e| fact(e, |f| matches!(f, Fact::SyncDone { .. })),
        Try::Type("info replication"),
    ),
    shown("shard", never, Try::Type("cluster shards")),
    shown(
        "acknowledged-write",
        |e| fact(e, |f| matches!(f, Fact::WriteLost { .. })),
        Try::Type("set score 42"),
    ),
    // -- how a failure is noticed
    shown(
        "cluster-bus",
        |e| fact(e, |f| matches!(f, Fact::HandshakeStarted { .. })),
        Try::Type("cluster info"),
    ),
    shown("ping", never, Try::Type("cluster info")),
    shown(
        "meet",
        |e| fact(e, |f| matches!(f, Fact::HandshakeStarted { .. })),
        Try::Type("cluster nodes"),
    ),
    shown("gossip", |e| fact(e, |f| matches!(f, Fact::FailureReported { .. })), Try::Kill),
    shown(
        "node-timeout",
        |e| fact(e, |f| matches!(f, Fact::Pfail { .. })),
        Try::Type("config get cluster-node-timeout"),
    ),
    shown("pfail", |e| fact(e, |f| matches!(f, Fact::Pfail { .. })), Try::Kill),
    shown("failure-report", |e| fact(e, |f| matches!(f, Fact::FailureReported { .. })), Try::Kill),
    shown("majority", |e| fact(e, |f| matches!(f, Fact::Fail { .. })), Try::Kill),
    shown("quorum", |e| fact(e, |f| matches!(f, Fact::Fail { .. })), Try::Kill),
    shown("fail", |e| fact(e, |f| matches!(f, Fact::Fail { .. })), Try::Kill),
    // -- how a new master is found
    shown("failover", |e| fact(e, |f| matches!(f, Fact::Promoted { .. })), Try::Kill),
    shown("election", |e| fact(e, |f| matches!(f, Fact::ElectionStarted { .. })), Try::Kill),
    shown("candidate", |e| fact(e, |f| matches!(f, Fact::ElectionStarted { .. })), Try::Kill),
    shown("rank", |e| fact(e, |f| matches!(f, Fact::ElectionScheduled { .. })), Try::Kill),
    shown("vote", |e| fact(e, |f| matches!(f, Fact::Voted { .. })), Try::Kill),
    shown(
        "epoch",
        |e| fact(e, |f| matches!(f, Fact::ElectionStarted { .. })),
        Try::Type("cluster info"),
    ),
    shown(
        "config-epoch",
        |e| fact(e, |f| matches!(f, Fact::Promoted { .. })),
        Try::Type("cluster nodes"),
    ),
    shown(
        "manual-failover",
        |e| fact(e, |f| matches!(f, Fact::ManualRequested { .. })),
        Try::HandOver,
    ),
    // -- what a client is told
    shown("moved", |e| printed(e, "MOVED "), Try::AskTheWrongOne),
    shown("ask", |e| printed(e, "ASK "), Try::AskWhileMoving),
    shown("asking", |e| printed(e, "ASK "), Try::AskWhileMoving),
    shown("tryagain", |e| printed(e, "TRYAGAIN "), Try::AskForTwoWhileMoving),
    shown("crossslot", |e| printed(e, "CROSSSLOT "), Try::Type("mget score name")),
    shown("clusterdown", |e| printed(e, "CLUSTERDOWN "), Try::Kill),
    shown(
        "full-coverage",
        |e| fact(e, |f| matches!(f, Fact::StateFail { .. })),
        Try::Type("config get cluster-require-full-coverage"),
    ),
    shown("partition", occurrences::is_cut, Try::Cut),
    // -- client libraries
    shown("slot-map", never, Try::Type("cluster slots")),
    shown("topology-refresh", never, Try::Type("cluster slots")),
    shown("command-timeout", never, Try::Cut),
    shown("idempotent", never, Try::Type("sadd orders order-7")),
    // -- slots on their way
    shown("migrating", |e| fact(e, |f| matches!(f, Fact::SlotsMoved { .. })), Try::Reshard),
    shown("importing", |e| fact(e, |f| matches!(f, Fact::SlotHeldForOther { .. })), Try::Reshard),
    shown("reshard", never, Try::Reshard),
    // -- how data is copied
    shown(
        "replication",
        |e| fact(e, |f| matches!(f, Fact::SyncStarted { .. })),
        Try::Type("info replication"),
    ),
    shown(
        "offset",
        |e| fact(e, |f| matches!(f, Fact::SyncDone { .. })),
        Try::Type("info replication"),
    ),
    shown(
        "full-resync",
        |e| fact(e, |f| matches!(f, Fact::FullResync { .. })),
        Try::Type("info replication"),
    ),
    shown(
        "backlog",
        |e| fact(e, |f| matches!(f, Fact::PartialResync { .. })),
        Try::Type("info replication"),
    ),
    shown(
        "replica-migration",
        |e| fact(e, |f| matches!(f, Fact::Migrating { .. })),
        Try::Type("config get cluster-migration-barrier"),
    ),
    // -- how a server is run
    shown("node-id", never, Try::Type("cluster myid")),
    shown("nodes-conf", never, Try::Type("cluster nodes")),
    shown("published-port", never, Try::Type("docker compose ps")),
    shown("restart-policy", occurrences::is_restart, Try::Crash),
];

/// No entry of a log is about it.
const fn never(_: &Entry) -> bool {
    false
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
    let (lang, sight) = (session.page.lang, SIGHTS.iter().find(|sight| sight.id == term.id)?);
    match run.log().iter().rfind(|entry| (sight.seen)(entry)) {
        Some(entry) if entry.at < run.zero() => {
            Some((word(lang, "term-go-boot"), Msg::Seek(entry.at)))
        }
        Some(entry) => {
            let at = seconds(run.zero(), entry.at);
            Some((text(lang, "term-go", &[("at", at.into())]), Msg::Seek(entry.at)))
        }
        None => sight.attempt.offer(lang, run),
    }
}

#[cfg(test)]
mod tests {
    use super::{SIGHTS, TERMS};

    #[test]
    fn every_term_can_be_seen() {
        assert!(SIGHTS.iter().map(|sight| sight.id).eq(TERMS.iter().map(|term| term.id)));
    }
}
