//! Builds the glossary card for a term, and defines how each term can be seen in a run.
//!
//! A card offers a button that either seeks to a moment of this run or runs a `Demonstration` of the term.
//! The page decides where the card is placed.

mod demonstration;
mod occurrences;

use crate::Session;
use crate::simulation::narration::view::narrator::with_narrator;
pub(crate) use demonstration::Demonstration;
use occurrences::{is_output_with, is_server_event};
use slotlab_common::i18n::{seconds, text, word};
use slotlab_common::model::ServerEvent;
use slotlab_engine::sim::Entry;
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use slotlab_ui_protocol::view::terms::{Term, TermCard, find};

/// How to find a term in the log, and how to demonstrate it otherwise.
struct TermExample {
    id: &'static str,
    /// Whether a log entry is an example of the term.
    is_example: fn(&Entry) -> bool,
    /// The action that demonstrates the term.
    demonstration: Demonstration,
}

const fn term_example(
    id: &'static str,
    is_example: fn(&Entry) -> bool,
    demonstration: Demonstration,
) -> TermExample {
    TermExample { id, is_example, demonstration }
}

/// One for each of the [`TERMS`].
const EXAMPLES: &[TermExample] = &[
    // -- where a key is
    term_example("key", never, Demonstration::Type("set score 42")),
    term_example("slot", never, Demonstration::Type("cluster keyslot score")),
    term_example(
        "hash-tag",
        never,
        Demonstration::Type("mset {user:1}:name Kim {user:1}:city Seoul"),
    ),
    term_example(
        "master",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::Promoted { .. })),
        Demonstration::Type("role"),
    ),
    term_example(
        "replica",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::SyncDone { .. })),
        Demonstration::Type("info replication"),
    ),
    term_example("shard", never, Demonstration::Type("cluster shards")),
    term_example(
        "acknowledged-write",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::WriteLost { .. })),
        Demonstration::Type("set score 42"),
    ),
    // -- how a failure is noticed
    term_example(
        "cluster-bus",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::HandshakeStarted { .. })),
        Demonstration::Type("cluster info"),
    ),
    term_example("ping", never, Demonstration::Type("cluster info")),
    term_example(
        "meet",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::HandshakeStarted { .. })),
        Demonstration::Type("cluster nodes"),
    ),
    term_example(
        "gossip",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::FailureReported { .. })),
        Demonstration::Kill,
    ),
    term_example(
        "node-timeout",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::Pfail { .. })),
        Demonstration::Type("config get cluster-node-timeout"),
    ),
    term_example(
        "pfail",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::Pfail { .. })),
        Demonstration::Kill,
    ),
    term_example(
        "failure-report",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::FailureReported { .. })),
        Demonstration::Kill,
    ),
    term_example(
        "majority",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::Fail { .. })),
        Demonstration::Kill,
    ),
    term_example(
        "quorum",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::Fail { .. })),
        Demonstration::Kill,
    ),
    term_example(
        "fail",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::Fail { .. })),
        Demonstration::Kill,
    ),
    // -- how a new master is found
    term_example(
        "failover",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::Promoted { .. })),
        Demonstration::Kill,
    ),
    term_example(
        "election",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::ElectionStarted { .. })),
        Demonstration::Kill,
    ),
    term_example(
        "candidate",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::ElectionStarted { .. })),
        Demonstration::Kill,
    ),
    term_example(
        "rank",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::ElectionScheduled { .. })),
        Demonstration::Kill,
    ),
    term_example(
        "vote",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::Voted { .. })),
        Demonstration::Kill,
    ),
    term_example(
        "epoch",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::ElectionStarted { .. })),
        Demonstration::Type("cluster info"),
    ),
    term_example(
        "config-epoch",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::Promoted { .. })),
        Demonstration::Type("cluster nodes"),
    ),
    term_example(
        "manual-failover",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::ManualRequested { .. })),
        Demonstration::ManualFailover,
    ),
    // -- replies to clients
    term_example("moved", |e| is_output_with(e, "MOVED "), Demonstration::QueryNonOwner),
    term_example("ask", |e| is_output_with(e, "ASK "), Demonstration::QueryMigratingKey),
    term_example("asking", |e| is_output_with(e, "ASK "), Demonstration::QueryMigratingKey),
    term_example("tryagain", |e| is_output_with(e, "TRYAGAIN "), Demonstration::QueryMigratingKeys),
    term_example(
        "crossslot",
        |e| is_output_with(e, "CROSSSLOT "),
        Demonstration::Type("mget score name"),
    ),
    term_example("clusterdown", |e| is_output_with(e, "CLUSTERDOWN "), Demonstration::Kill),
    term_example(
        "full-coverage",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::StateFail { .. })),
        Demonstration::Type("config get cluster-require-full-coverage"),
    ),
    term_example("partition", occurrences::is_partition, Demonstration::Isolate),
    // -- client libraries
    term_example("slot-map", never, Demonstration::Type("cluster slots")),
    term_example("topology-refresh", never, Demonstration::Type("cluster slots")),
    term_example("command-timeout", never, Demonstration::Isolate),
    term_example("idempotent", never, Demonstration::Type("sadd orders order-7")),
    // -- slot migration
    term_example(
        "migrating",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::SlotsMoved { .. })),
        Demonstration::Reshard,
    ),
    term_example(
        "importing",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::SlotHeldForOther { .. })),
        Demonstration::Reshard,
    ),
    term_example("reshard", never, Demonstration::Reshard),
    // -- how data is copied
    term_example(
        "replication",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::SyncStarted { .. })),
        Demonstration::Type("info replication"),
    ),
    term_example(
        "offset",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::SyncDone { .. })),
        Demonstration::Type("info replication"),
    ),
    term_example(
        "full-resync",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::FullResync { .. })),
        Demonstration::Type("info replication"),
    ),
    term_example(
        "backlog",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::PartialResync { .. })),
        Demonstration::Type("info replication"),
    ),
    term_example(
        "replica-migration",
        |e| is_server_event(e, |f| matches!(f, ServerEvent::Migrating { .. })),
        Demonstration::Type("config get cluster-migration-barrier"),
    ),
    // -- how a server is run
    term_example("node-id", never, Demonstration::Type("cluster myid")),
    term_example("nodes-conf", never, Demonstration::Type("cluster nodes")),
    term_example("published-port", never, Demonstration::Type("docker compose ps")),
    term_example("restart-policy", occurrences::is_restart, Demonstration::Crash),
];

/// The log filter for a term that no entry shows.
const fn never(_: &Entry) -> bool {
    false
}

/// Builds the card of the term that the user opened, if any.
pub fn card(session: &Session) -> Option<TermCard> {
    let occurrence = session.page.open_term?;
    let term = find(occurrence.term)?;
    let lang = session.page.lang;
    let definition =
        [term.definition(lang), current_value(session, term).unwrap_or_default()].join(" ");
    let definition = definition.trim_end().to_owned();
    Some(TermCard {
        occurrence,
        name: term.name(lang),
        definition,
        demo: example_button(session, term),
    })
}

/// For a term that is a setting, describes its value on the first running server.
fn current_value(session: &Session, term: &Term) -> Option<String> {
    let run = session.run.as_ref()?;
    let config = run.world().nodes().next()?.1.config();
    let id = match (term.id, config.require_full_coverage) {
        ("node-timeout", _) => "term-here-timeout",
        ("full-coverage", true) => "term-here-covers",
        ("full-coverage", false) => "term-here-covers-not",
        _ => return None,
    };
    let timeout = with_narrator(session, run, |narrator| {
        narrator.exact_duration(config.cluster_node_timeout)
    });
    Some(text(session.page.lang, id, &[("timeout", timeout.into())]))
}

/// The card's button: it seeks to the last moment of this run that shows the term, or else demonstrates the term.
fn example_button(session: &Session, term: &Term) -> Option<(String, Message)> {
    let run = session.run.as_ref()?;
    let (lang, example) =
        (session.page.lang, EXAMPLES.iter().find(|example| example.id == term.id)?);
    match run.log().iter().rfind(|entry| (example.is_example)(entry)) {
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
        None => example.demonstration.offer(lang, run),
    }
}

#[cfg(test)]
mod tests {
    use super::EXAMPLES;
    use slotlab_ui_protocol::view::terms::TERMS;

    #[test]
    fn every_term_can_be_seen() {
        assert!(EXAMPLES.iter().map(|example| example.id).eq(TERMS.iter().map(|term| term.id)));
    }
}
