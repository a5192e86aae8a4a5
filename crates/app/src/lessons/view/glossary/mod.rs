//! Builds the glossary card for a term, and defines how each term can be seen in a run.
//!
//! A card offers a button that either seeks to a moment of this run or runs a `Demonstration` of the term.
//! The page decides where the card is placed.

mod demonstration;
mod occurrences;

pub use slotlab_ui_protocol::view::terms::{TERMS, Term, TermCard, find, found, search};

use crate::Session;
use crate::simulation::narration::view::narrator::with_teller;
use crate::simulation::playback::view::time_format::seconds;
use slotlab_common::i18n::{text, word};
use slotlab_common::model::Fact;
use slotlab_ui_protocol::msg::{Message, PlaybackMessage};
use slotlab_engine::sim::Entry;
pub(crate) use demonstration::Demonstration;
use occurrences::{fact, printed};

/// How to find a term in the log, and how to demonstrate it otherwise.
struct TermExample {
    id: &'static str,
    /// Whether a log entry is an example of the term.
    seen: fn(&Entry) -> bool,
    /// The action that demonstrates the term.
    attempt: Demonstration,
}

const fn shown(id: &'static str, seen: fn(&Entry) -> bool, attempt: Demonstration) -> TermExample {
    TermExample { id, seen, attempt }
}

/// One for each of the [`TERMS`].
const EXAMPLES: &[TermExample] = &[
    // -- where a key is
    shown("key", never, Demonstration::Type("set score 42")),
    shown("slot", never, Demonstration::Type("cluster keyslot score")),
    shown("hash-tag", never, Demonstration::Type("mset {user:1}:name Kim {user:1}:city Seoul")),
    shown(
        "master",
        |e| fact(e, |f| matches!(f, Fact::Promoted { .. })),
        Demonstration::Type("role"),
    ),
    shown(
        "replica",
        |e| fact(e, |f| matches!(f, Fact::SyncDone { .. })),
        Demonstration::Type("info replication"),
    ),
    shown("shard", never, Demonstration::Type("cluster shards")),
    shown(
        "acknowledged-write",
        |e| fact(e, |f| matches!(f, Fact::WriteLost { .. })),
        Demonstration::Type("set score 42"),
    ),
    // -- how a failure is noticed
    shown(
        "cluster-bus",
        |e| fact(e, |f| matches!(f, Fact::HandshakeStarted { .. })),
        Demonstration::Type("cluster info"),
    ),
    shown("ping", never, Demonstration::Type("cluster info")),
    shown(
        "meet",
        |e| fact(e, |f| matches!(f, Fact::HandshakeStarted { .. })),
        Demonstration::Type("cluster nodes"),
    ),
    shown(
        "gossip",
        |e| fact(e, |f| matches!(f, Fact::FailureReported { .. })),
        Demonstration::Kill,
    ),
    shown(
        "node-timeout",
        |e| fact(e, |f| matches!(f, Fact::Pfail { .. })),
        Demonstration::Type("config get cluster-node-timeout"),
    ),
    shown("pfail", |e| fact(e, |f| matches!(f, Fact::Pfail { .. })), Demonstration::Kill),
    shown(
        "failure-report",
        |e| fact(e, |f| matches!(f, Fact::FailureReported { .. })),
        Demonstration::Kill,
    ),
    shown("majority", |e| fact(e, |f| matches!(f, Fact::Fail { .. })), Demonstration::Kill),
    shown("quorum", |e| fact(e, |f| matches!(f, Fact::Fail { .. })), Demonstration::Kill),
    shown("fail", |e| fact(e, |f| matches!(f, Fact::Fail { .. })), Demonstration::Kill),
    // -- how a new master is found
    shown("failover", |e| fact(e, |f| matches!(f, Fact::Promoted { .. })), Demonstration::Kill),
    shown(
        "election",
        |e| fact(e, |f| matches!(f, Fact::ElectionStarted { .. })),
        Demonstration::Kill,
    ),
    shown(
        "candidate",
        |e| fact(e, |f| matches!(f, Fact::ElectionStarted { .. })),
        Demonstration::Kill,
    ),
    shown(
        "rank",
        |e| fact(e, |f| matches!(f, Fact::ElectionScheduled { .. })),
        Demonstration::Kill,
    ),
    shown("vote", |e| fact(e, |f| matches!(f, Fact::Voted { .. })), Demonstration::Kill),
    shown(
        "epoch",
        |e| fact(e, |f| matches!(f, Fact::ElectionStarted { .. })),
        Demonstration::Type("cluster info"),
    ),
    shown(
        "config-epoch",
        |e| fact(e, |f| matches!(f, Fact::Promoted { .. })),
        Demonstration::Type("cluster nodes"),
    ),
    shown(
        "manual-failover",
        |e| fact(e, |f| matches!(f, Fact::ManualRequested { .. })),
        Demonstration::HandOver,
    ),
    // -- replies to clients
    shown("moved", |e| printed(e, "MOVED "), Demonstration::AskTheWrongOne),
    shown("ask", |e| printed(e, "ASK "), Demonstration::AskWhileMoving),
    shown("asking", |e| printed(e, "ASK "), Demonstration::AskWhileMoving),
    shown("tryagain", |e| printed(e, "TRYAGAIN "), Demonstration::AskForTwoWhileMoving),
    shown("crossslot", |e| printed(e, "CROSSSLOT "), Demonstration::Type("mget score name")),
    shown("clusterdown", |e| printed(e, "CLUSTERDOWN "), Demonstration::Kill),
    shown(
        "full-coverage",
        |e| fact(e, |f| matches!(f, Fact::StateFail { .. })),
        Demonstration::Type("config get cluster-require-full-coverage"),
    ),
    shown("partition", occurrences::is_cut, Demonstration::Cut),
    // -- client libraries
    shown("slot-map", never, Demonstration::Type("cluster slots")),
    shown("topology-refresh", never, Demonstration::Type("cluster slots")),
    shown("command-timeout", never, Demonstration::Cut),
    shown("idempotent", never, Demonstration::Type("sadd orders order-7")),
    // -- slot migration
    shown(
        "migrating",
        |e| fact(e, |f| matches!(f, Fact::SlotsMoved { .. })),
        Demonstration::Reshard,
    ),
    shown(
        "importing",
        |e| fact(e, |f| matches!(f, Fact::SlotHeldForOther { .. })),
        Demonstration::Reshard,
    ),
    shown("reshard", never, Demonstration::Reshard),
    // -- how data is copied
    shown(
        "replication",
        |e| fact(e, |f| matches!(f, Fact::SyncStarted { .. })),
        Demonstration::Type("info replication"),
    ),
    shown(
        "offset",
        |e| fact(e, |f| matches!(f, Fact::SyncDone { .. })),
        Demonstration::Type("info replication"),
    ),
    shown(
        "full-resync",
        |e| fact(e, |f| matches!(f, Fact::FullResync { .. })),
        Demonstration::Type("info replication"),
    ),
    shown(
        "backlog",
        |e| fact(e, |f| matches!(f, Fact::PartialResync { .. })),
        Demonstration::Type("info replication"),
    ),
    shown(
        "replica-migration",
        |e| fact(e, |f| matches!(f, Fact::Migrating { .. })),
        Demonstration::Type("config get cluster-migration-barrier"),
    ),
    // -- how a server is run
    shown("node-id", never, Demonstration::Type("cluster myid")),
    shown("nodes-conf", never, Demonstration::Type("cluster nodes")),
    shown("published-port", never, Demonstration::Type("docker compose ps")),
    shown("restart-policy", occurrences::is_restart, Demonstration::Crash),
];

/// The log filter for a term that no entry shows.
const fn never(_: &Entry) -> bool {
    false
}

/// Builds the card of the term that the user opened, if any.
pub fn card(session: &Session) -> Option<TermCard> {
    let of = session.page.asked?;
    let term = find(of.term)?;
    let lang = session.page.lang;
    let says = [term.says(lang), here(session, term).unwrap_or_default()].join(" ");
    let says = says.trim_end().to_owned();
    Some(TermCard { of, name: term.name(lang), says, see: see(session, term) })
}

/// For a term that is a setting, describes its value on the first running server.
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

/// The card's button: it seeks to the last moment of this run that shows the term, or else demonstrates the term.
fn see(session: &Session, term: &Term) -> Option<(String, Message)> {
    let run = session.run.as_ref()?;
    let (lang, example) =
        (session.page.lang, EXAMPLES.iter().find(|example| example.id == term.id)?);
    match run.log().iter().rfind(|entry| (example.seen)(entry)) {
        Some(entry) if entry.at < run.zero() => {
            Some((word(lang, "term-go-boot"), Message::Playback(PlaybackMessage::Seek(entry.at))))
        }
        Some(entry) => {
            let at = seconds(run.zero(), entry.at);
            Some((
                text(lang, "term-go", &[("at", at.into())]),
                Message::Playback(PlaybackMessage::Seek(entry.at)),
            ))
        }
        None => example.attempt.offer(lang, run),
    }
}

#[cfg(test)]
mod tests {
    use super::{EXAMPLES, TERMS};

    #[test]
    fn every_term_can_be_seen() {
        assert!(EXAMPLES.iter().map(|example| example.id).eq(TERMS.iter().map(|term| term.id)));
    }
}
