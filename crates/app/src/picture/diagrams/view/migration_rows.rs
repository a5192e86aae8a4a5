//! Builds the Sequence view's rows for atomic slot migrations, whose messages use client connections and are not in the
//! log.

use crate::simulation::run::Run;
use crate::simulation::run::view::atomic_migrations::{self, AtomicMigration};
use slotlab_common::i18n::{Lang, text};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_common::primitives::order::Arrange;

/// The messages that are shown with an explanation. The others only set up connections or report progress.
const EXPLAINED_MESSAGES: [&str; 11] = [
    "SYNC",
    "RDBCHANNEL",
    "SLOTSSNAPSHOT",
    "STREAM-EOF",
    "ESTABLISH",
    "SNAPSHOT-EOF",
    "REQUEST-PAUSE",
    "PAUSED",
    "REQUEST-FAILOVER",
    "FAILOVER-GRANTED",
    "ERROR",
];

/// A message, or the end of a migration.
pub(super) struct MigrationRow {
    pub(super) at: Time,
    /// The message's name and its sender.
    pub(super) message: Option<(String, ContainerIx)>,
    pub(super) to: ContainerIx,
    pub(super) is_failure: bool,
    pub(super) sentence: String,
}

/// The last `max_count` rows, in order of time.
pub(super) fn rows(lang: Lang, run: &Run, max_count: usize) -> Vec<MigrationRow> {
    let mut rows: Vec<MigrationRow> =
        atomic_migrations::all(run).iter().flat_map(|it| of_migration(lang, run, it)).collect();
    rows.arrange_by(|row| row.at);
    rows.split_off(rows.len().saturating_sub(max_count))
}

/// Builds the rows of one migration. A message appears at its arrival time, or at its send time if the receiver has
/// lost the job.
fn of_migration(lang: Lang, run: &Run, migration: &AtomicMigration<'_>) -> Vec<MigrationRow> {
    let &AtomicMigration { source, target, export, import, .. } = migration;
    let args = [("source", run.name_of(source).into()), ("target", run.name_of(target).into())];
    let mut rows = Vec::new();
    for (job, peer_job, node, peer) in
        [(export, import, source, target), (import, export, target, source)]
    {
        let messages = job.iter().flat_map(|job| &job.messages);
        for message in messages.filter(|it| {
            EXPLAINED_MESSAGES.contains(&&*it.name) && (!it.is_sent || peer_job.is_none())
        }) {
            let (from, to) = if message.is_sent { (node, peer) } else { (peer, node) };
            let sentence = text(
                lang,
                &["atomic-message", &message.name.to_ascii_lowercase()].join("."),
                &args,
            );
            let is_failure = message.name == "ERROR";
            rows.push(MigrationRow {
                at: message.at,
                message: Some((message.name.clone(), from)),
                to,
                is_failure,
                sentence,
            });
        }
    }
    rows.extend(migration.ended().map(|at| MigrationRow {
        at,
        message: None,
        to: if migration.job.is_import { target } else { source },
        is_failure: !migration.job.has_succeeded(),
        sentence: migration.summary(lang, run),
    }));
    rows
}
