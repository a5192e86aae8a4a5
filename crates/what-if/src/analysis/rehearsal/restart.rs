//! Checks that each node survives a restart after the script, by restarting it from its files in a separate copy of the
//! cluster.
//!
//! Harm that a restart in the same shard also causes without the script is not blamed on the script.

use super::audit::USERS;
use super::coverage::has_logins;
use super::final_state::{startup_error, sync_timeout};
use super::snapshot::{Settings, changed_directives};
use crate::analysis::node_state::NodeState;
use crate::analysis::service::unserved;
use crate::analysis::simulation::{Simulation, wait_for};
use crate::analysis::{Cluster, clients, data, gaps};
use serde::{Deserialize, Serialize};
use slotlab_common::model::config::AclUser;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::{Action, World};
use std::mem::discriminant;

/// A server stops within this time, and starts within it.
const TIMEOUT: Millis = Millis::from_s(15);
/// In a cluster with more nodes than this, only the shards that the script changes are restarted.
const MAX_UNCHANGED: usize = 12;

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum RestartFailure {
    /// The server does not start. Holds its error message.
    DoesNotStart(String),
    /// This user can no longer log in as before.
    Login(String),
    Down,
    /// New clients get this error.
    Rejected(String),
    DataLost,
    /// This replica does not sync again.
    Unsynced(ContainerIx),
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Restarts {
    pub(crate) count: usize,
    /// The first node whose restart does harm because of the script.
    #[serde(rename = "harm")]
    pub(crate) first_failure: Option<(ContainerIx, Vec<RestartFailure>)>,
    /// Whether a restart does harm that it also does without the script.
    #[serde(rename = "has_earlier_harm")]
    pub(crate) has_earlier_failure: bool,
    /// The settings that the script changed and that a restart changes, each with its line.
    pub(crate) unsaved: Vec<(String, u32)>,
}

impl Restarts {
    /// Restarts each node in turn. `changed` has the nodes that the script changed, and `lines` the settings that it
    /// changed, each with its line.
    pub(super) fn run(
        cluster: &Cluster,
        [before, after]: [&Simulation; 2],
        changed: &[ContainerIx],
        lines: &[(&str, u32)],
    ) -> Restarts {
        let shard = |ix| cluster.master_of(ix).map(|it| it.ix);
        let members = cluster.members.iter().map(|it| it.ix);
        let (mut result, mut reverted) = (Restarts::default(), Vec::new());
        for ix in members.clone() {
            let is_wanted =
                members.len() <= MAX_UNCHANGED || changed.iter().any(|it| shard(*it) == shard(ix));
            let Some(mut failures) =
                is_wanted.then(|| restart(cluster, after, ix, &mut reverted)).flatten()
            else {
                continue;
            };
            result.count += 1;
            let is_new = before.world.node(ix).is_none();
            for other in members
                .clone()
                .filter(|it| is_new || shard(ix).is_none() || shard(*it) == shard(ix))
            {
                if failures.is_empty() {
                    break;
                }
                let earlier = restart(cluster, before, other, &mut Vec::new()).unwrap_or_default();
                failures.retain(|failure| {
                    earlier.iter().all(|it| discriminant(it) != discriminant(failure))
                });
                result.has_earlier_failure |= failures.is_empty();
            }
            if !failures.is_empty() {
                result.first_failure = Some((ix, failures));
                break;
            }
        }
        let unsaved = lines.iter().filter(|it| reverted.contains(&it.0));
        Restarts { unsaved: unsaved.map(|it| (it.0.to_owned(), it.1)).collect(), ..result }
    }
}

/// The harm of one restart; None if the node does not run, or its restart is not simulated. Adds the settings that
/// change to `names`.
fn restart(
    cluster: &Cluster,
    copy: &Simulation,
    ix: ContainerIx,
    names: &mut Vec<&'static str>,
) -> Option<Vec<RestartFailure>> {
    NodeState::of(&copy.world, ix)?;
    gaps::check(copy.world.spec(), ix, gaps::AT_RESTART).ok()?;
    let (old, mut world) = (Settings::of(copy.world.node(ix)?), copy.world.clone());
    world.apply(&Action::Restart(ix), &mut ()).ok()?;
    let deadline = world.now() + TIMEOUT;
    while world.node(ix).is_some() && world.step_event(deadline, &mut ()) {}
    wait_for(&mut world, TIMEOUT, |world| world.node(ix).is_some());
    let Some(new) = world.node(ix).map(Settings::of) else {
        let error = startup_error(&world, [ix].into_iter());
        return Some(vec![RestartFailure::DoesNotStart(error.map(|it| it.1).unwrap_or_default())]);
    };
    names.extend(changed_directives(&old.config, &new.config));
    names.extend((comparable_users(&old) != comparable_users(&new)).then_some(USERS));
    let locked_out =
        old.users.iter().find(|old| old.enabled && !new.users.iter().any(|it| has_logins(old, it)));
    let login =
        locked_out.map(|it| RestartFailure::Login(String::from_utf8_lossy(&it.name).into()));
    Some(login.into_iter().chain(lasting_failures(cluster, copy, world)).collect())
}

/// The ACL users, normalized for comparison: Redis 7.0 adds `sanitize-payload` to a default user that it reads from a
/// file.
fn comparable_users(settings: &Settings) -> Vec<AclUser> {
    let mut users = settings.users.clone();
    for user in &mut users {
        let _always_valid = user.apply(b"sanitize-payload", &settings.config);
    }
    users
}

/// The harm that remains after a node has restarted in `world`, compared with the state in `before`.
fn lasting_failures(
    cluster: &Cluster,
    before: &Simulation,
    mut world: World,
) -> Vec<RestartFailure> {
    let has_data = |world: &World, ix| {
        NodeState::of(world, ix).is_some_and(|it| it.is_synced || it.master.is_none())
    };
    let unsynced = |world: &World| {
        world.container_ixs().find(|ix| has_data(&before.world, *ix) && !has_data(world, *ix))
    };
    let is_up = |world: &World| unserved(world, &world.availability()) == 0;
    let timeout = Millis(sync_timeout(&world).0 + 2 * cluster.node_timeout().0);
    wait_for(&mut world, timeout, |world| unsynced(world).is_none() && is_up(world));
    if !is_up(&world) {
        return vec![RestartFailure::Down];
    }
    let lost_writes =
        clients::lost_writes(&before.world, &[]).zip(clients::lost_writes(&world, &[]));
    let has_loss = data::is_any_lost(&world, &before.keys, &[])
        || lost_writes.is_some_and(|(old, new)| old < new);
    let rejection = clients::rejecting_masters(cluster, &world, &before.keys, true).pop();
    let failures = [
        has_loss.then_some(RestartFailure::DataLost),
        rejection.map(|it| RestartFailure::Rejected(it.1)),
        unsynced(&world).map(RestartFailure::Unsynced),
    ];
    failures.into_iter().flatten().collect()
}
