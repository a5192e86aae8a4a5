//! The clients of a run: commands, writers, and the count of acknowledged writes that are lost.

use super::cluster::{Cluster, Member};
use crate::shapes::spec::ContainerIx;
use crate::shapes::writer::Writer;
use crate::shapes::{Config, Fact};
use crate::sim::history::{ClientKind, Operation, Outcome, Survival};
use crate::sim::{Action, Entry, Log, Place, What, World};

/// The arguments of AUTH for a server, as far as its configuration shows them.
fn credentials(config: &Config) -> Vec<String> {
    match (&config.requirepass, &config.masterauth) {
        (Some(password), _) => vec![password.clone()],
        (None, Some(password)) => {
            let user = config.get("masteruser").filter(|user| !user.is_empty());
            user.into_iter().chain([password.clone()]).collect()
        }
        (None, None) => Vec::new(),
    }
}

/// Sends a command to a server from its own container, with its password if it has one.
pub(super) fn command(world: &World, node: ContainerIx, words: &[&str]) -> Action {
    let argv = words.iter().map(|word| (*word).to_owned());
    let login = match world.node(node).map(|it| credentials(it.config())).as_deref() {
        Some([password]) => vec!["-a".to_owned(), password.clone()],
        Some([user, password]) => {
            vec!["--user".to_owned(), user.clone(), "-a".into(), password.clone()]
        }
        _ => return Action::Command { node, argv: argv.collect() },
    };
    let door = world.front_door(node);
    let options = [
        "--no-auth-warning".into(),
        "-h".into(),
        door.ip().to_string(),
        "-p".into(),
        door.port().to_string(),
    ];
    Action::RunJob {
        at: Place::Container(node),
        argv: options.into_iter().chain(login).chain(argv).collect(),
        stdin: None,
    }
}

/// Where clients run that do not fail with `affected`: on the user's machine, if it reaches the cluster.
pub(super) fn outside(cluster: &Cluster, world: &World, affected: &[ContainerIx]) -> Place {
    let is_reached = cluster.masters().all(|master| world.answer_of(master.ix).is_up());
    let survivor = cluster.members.iter().rfind(|member| !affected.contains(&member.ix));
    survivor.filter(|_| !is_reached).map_or(Place::Host, |member| Place::Container(member.ix))
}

/// Starts a client at `place` that writes to the shard of `master`.
pub(super) fn start_writer(cluster: &Cluster, master: &Member, place: Place) -> Action {
    let writer = Writer {
        tag: master.tag.clone().unwrap_or_default(),
        nodes: [master.ix].into_iter().chain(cluster.replicas(master.ix)).collect(),
        interval: cluster.write_interval(),
        wait: cluster.wait,
        credentials: cluster.config(master.ix).map(credentials).unwrap_or_default(),
    };
    writer.start(place)
}

/// What a run needs of its log.
#[derive(Debug, Default)]
pub(super) struct RunLog {
    pub(super) promotions: u32,
    /// Whether any node was marked FAIL.
    pub(super) has_fail: bool,
    /// All entries, if they are wanted.
    pub(super) entries: Option<Vec<Entry>>,
}

impl Log for RunLog {
    fn entry(&mut self, entry: Entry) {
        match &entry.what {
            What::Fact(Fact::Promoted { .. }) => self.promotions += 1,
            What::Fact(Fact::Fail { .. }) => self.has_fail = true,
            _ => {}
        }
        if let Some(entries) = &mut self.entries {
            entries.push(entry);
        }
    }
}

/// How many acknowledged writes of the run's writers are lost. None if that is unknown: nothing was acknowledged, the
/// history is incomplete, or a writer's slot belongs to no running node, or to one that is `gone`.
pub(super) fn lost_writes(world: &World, gone: &[ContainerIx]) -> Option<u32> {
    let (history, service) = (world.history(), world.service());
    let is_counted = |write: &&Operation| {
        write.kind == ClientKind::Application && write.outcome == Outcome::Acknowledged
    };
    // A writer has one key, so its first write shows whether the fate of all is known.
    let mut writers = Vec::new();
    for write in history.writes().filter(is_counted) {
        if !writers.contains(&write.client) {
            writers.push(write.client);
            let owner = service.of(write.slot()?).owner?;
            if gone.contains(&owner) || world.survival(write)? == Survival::Unknown {
                return None;
            }
        }
    }
    (!writers.is_empty() && history.dropped() == 0)
        .then(|| history.lost_writes().filter(is_counted).count() as u32)
}
