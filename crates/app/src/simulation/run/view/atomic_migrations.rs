//! Collects the atomic slot migrations that the running nodes know of, pairing each export job with its import job.

use crate::simulation::run::Run;
use slotlab_common::i18n::{Arg, Lang, text};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::node::slot_migration::MigrationJob;

/// An atomic migration, with its jobs on the source and the target, as far as these nodes still have them.
pub(crate) struct AtomicMigration<'a> {
    pub(crate) source: ContainerIx,
    pub(crate) target: ContainerIx,
    pub(crate) export: Option<&'a MigrationJob>,
    pub(crate) import: Option<&'a MigrationJob>,
    /// Either `export` or `import`, preferring an active job.
    pub(crate) job: &'a MigrationJob,
}

/// All migrations, in no particular order. A replica's copy of its master's job names no nodes, and is left out.
pub(crate) fn all(run: &Run) -> Vec<AtomicMigration<'_>> {
    let world = run.world();
    let mut all: Vec<AtomicMigration<'_>> = Vec::new();
    for job in world.nodes().flat_map(|(_, node)| node.slot_migrations()) {
        let Some((source, target)) =
            world.container_of_any_id(job.source).zip(world.container_of_any_id(job.target))
        else {
            continue;
        };
        let at = all.iter().position(|known| known.job.id == job.id).unwrap_or_else(|| {
            all.push(AtomicMigration { source, target, export: None, import: None, job });
            all.len() - 1
        });
        let migration = &mut all[at];
        *if job.is_import { &mut migration.import } else { &mut migration.export } = Some(job);
        if job.is_active() || !migration.job.is_active() && migration.job.ended < job.ended {
            migration.job = job;
        }
    }
    all
}

impl AtomicMigration<'_> {
    /// When it ended on both nodes.
    pub(crate) fn ended(&self) -> Option<Time> {
        self.job.ended
    }

    /// A sentence on the migration's progress or outcome, using the state names that the servers report.
    pub(crate) fn summary(&self, lang: Lang, run: &Run) -> String {
        let jobs = || self.export.into_iter().chain(self.import);
        let state = |job: Option<&MigrationJob>| Arg::from(job.map_or("-", |job| job.state.word()));
        let error = jobs().map(|job| job.error.as_str()).find(|error| !error.is_empty());
        let has_moved = run
            .world()
            .node(self.target)
            .is_some_and(|node| self.job.slots.without(node.cluster().me().slots()).is_empty());
        let id = match self.ended() {
            Some(_) if jobs().any(MigrationJob::has_succeeded) => "atomic-done",
            Some(_) => "atomic-ended",
            None if has_moved => "atomic-claimed",
            None if self.export.is_some_and(|job| job.paused_since.is_some()) => "atomic-paused",
            None if error.is_some() => "atomic-retries",
            None => "atomic-copies",
        };
        let (count, list) =
            (("count", usize::from(self.job.slots.len()).into()), self.job.slots.to_string());
        let slots = text(
            lang,
            if list.len() <= 40 { "story-slots" } else { "story-many-slots" },
            &[count, ("list", list.into())],
        );
        let args = [
            ("slots", slots.into()),
            ("source", run.name_of(self.source).into()),
            ("target", run.name_of(self.target).into()),
            ("export", state(self.export)),
            ("import", state(self.import)),
            ("error", error.unwrap_or(self.job.state.word()).trim_end_matches('.').into()),
        ];
        text(lang, id, &args)
    }
}
