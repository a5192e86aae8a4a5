//! The simulated clients of a run: sends commands, starts writers, and counts the acknowledged writes that are lost.

use super::application;
use super::cluster::{Cluster, Member};
use crate::analysis::logins::logins;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::writer::Writer;
use slotlab_common::model::{Config, ServerEvent};
use slotlab_common::primitives::{Argv, Millis, Slot};
use slotlab_engine::sim::history::{ClientKind, Operation, Outcome, Survival};
use slotlab_engine::sim::{Action, Entry, EntryKind, Log, Place, World};

/// A connection's interval is whole milliseconds. From this length on, rounding changes the rate by 1% at most.
const MIN_INTERVAL: Millis = Millis(50);

/// The arguments of AUTH for a server, as far as its configuration shows them.
pub fn credentials(config: &Config) -> Vec<String> {
    logins(config).into_iter().next().unwrap_or_default()
}

/// Sends a command to a server from its own container, with its password if it has one.
pub fn command(world: &World, node: ContainerIx, words: &[&str]) -> Action {
    let argv = words.iter().map(|word| (*word).to_owned());
    let at = Place::Container(node);
    if world.node(node).is_none_or(|it| credentials(it.config()).is_empty()) {
        return Action::Command { node, argv: argv.collect() };
    }
    Action::RunJob {
        at,
        argv: cli_options(world, at, node).into_iter().chain(argv).collect(),
        stdin: None,
    }
}

/// The options with which redis-cli connects to a server from `at`, and logs in.
pub(super) fn cli_options(world: &World, at: Place, node: ContainerIx) -> Vec<String> {
    let login = match world.node(node).map(|it| credentials(it.config())).as_deref() {
        Some([password]) => vec!["-a".to_owned(), password.clone()],
        Some([user, password]) => {
            vec!["--user".to_owned(), user.clone(), "-a".into(), password.clone()]
        }
        _ => Vec::new(),
    };
    let entry_node = world.entry_address(at, node);
    let options = [
        "--no-auth-warning".into(),
        "-h".into(),
        entry_node.ip().to_string(),
        "-p".into(),
        entry_node.port().to_string(),
    ];
    options.into_iter().chain(login).collect()
}

/// A place for clients that does not fail with the `affected` nodes: the user's machine if it reaches the cluster, or
/// else a surviving node's container.
pub(super) fn unaffected_place(
    cluster: &Cluster,
    world: &World,
    affected: &[ContainerIx],
) -> Place {
    let is_reached = cluster.masters().all(|master| world.slot_status(master.ix).is_up());
    let survivor = cluster.members.iter().rfind(|member| !affected.contains(&member.ix));
    survivor.filter(|_| !is_reached).map_or(Place::Host, |member| Place::Container(member.ix))
}

/// The longest time that a client needs to connect, log in and write.
pub(super) fn connect_time(cluster: &Cluster) -> Millis {
    Millis(10 + 10 * cluster.max_latency().0)
}

/// The actions that start a client for each of these shards at its place, in order, each with its delay.
pub(super) fn start(cluster: &Cluster, clients: &[(&Member, Place)]) -> Vec<(Millis, Action)> {
    let Some(library) = &cluster.client else { return start_writers(cluster, clients) };
    let start = |(master, at): &(&Member, Place)| application::start(cluster, library, master, *at);
    clients.iter().map(|client| (Millis(0), start(client))).collect()
}

/// The actions that start plain writers, which use no client library, each with its delay.
///
/// A connection waits for each reply, so a client opens as many connections as its write rate needs and uses them in
/// turn.
pub(super) fn start_writers(
    cluster: &Cluster,
    clients: &[(&Member, Place)],
) -> Vec<(Millis, Action)> {
    let round_trips = if cluster.wait_replicas == 0 { 1 } else { 3 };
    let min_interval_ms = MIN_INTERVAL.0.max(round_trips * 2 * (cluster.max_latency().0 + 1) + 1);
    let rate = cluster.write_rate;
    let connections = (rate * min_interval_ms).div_ceil(1000);
    let start = |(master, place): &(&Member, Place)| {
        let writer = Writer {
            tag: master.hash_tag.clone().unwrap_or_default(),
            nodes: [master.ix].into_iter().chain(cluster.replicas(master.ix)).collect(),
            interval: Millis((connections * 1000 + rate / 2) / rate),
            wait: cluster.wait_replicas,
            credentials: cluster.config(master.ix).map(credentials).unwrap_or_default(),
        };
        writer.start(*place)
    };
    let actions: Vec<Action> = clients.iter().map(start).collect();
    let delayed =
        |nth: u64| actions.iter().map(move |action| (Millis(nth * 1000 / rate), action.clone()));
    (0..connections).flat_map(delayed).collect()
}

/// The masters that serve their slots but reject a new client's command on one of `keys`, each with its error.
/// With `tries_more` it also sends the commands that nearly every application needs.
pub(super) fn rejecting_masters(
    cluster: &Cluster,
    world: &World,
    keys: &[String],
    tries_more: bool,
) -> Vec<(ContainerIx, String)> {
    let (availability, mut probe) = (world.availability(), world.clone());
    let argv = |words: &[String]| Argv::new(words.iter().cloned().map(bytes::Bytes::from));
    let rejection = |ix: ContainerIx| {
        let key =
            keys.iter().find(|key| availability.of(Slot::of(key.as_bytes())).owner == Some(ix))?;
        let mut error = String::new();
        // A script may have changed the password, or started a node that has only its hash.
        for config in [world.node(ix)?.config()].into_iter().chain(cluster.configs().next()) {
            let (client, login) = (probe.open(ix), credentials(config));
            let auth = (!login.is_empty()).then(|| argv(&[vec!["AUTH".into()], login].concat()));
            let auth_reply = auth.and_then(|auth| probe.call(client, auth));
            // A server with too many clients answers once and closes the connection.
            let mut reply = probe
                .call(client, argv(&["RPUSH".into(), key.clone(), "1".into()]))
                .or(auth_reply)?;
            for command in
                [format!("SET {key}:text 1"), format!("GET {key}:text"), "CLUSTER SLOTS".into()]
            {
                if tries_more && reply.as_error().is_none() {
                    reply = probe.call(client, command.as_str())?;
                }
            }
            error = reply
                .as_error()
                .filter(|it| it.split(' ').next().is_some_and(is_rejection))?
                .into();
        }
        Some((ix, error))
    };
    availability.owners().into_iter().filter_map(rejection).collect()
}

/// The error codes that do not depend on the state of the cluster.
fn is_rejection(code: &str) -> bool {
    ["NOAUTH", "NOPERM", "OOM", "MISCONF", "ERR"].contains(&code)
}

/// The time from the first to the last rejected write of any client. `NOAUTH` errors from an outdated password do not
/// count.
pub(super) fn time_rejected(world: &World) -> Millis {
    let writes = world.history().writes().filter(|it| it.kind == ClientKind::Application);
    let rejected = writes
        .filter(|it| it.error_code().is_some_and(|code| is_rejection(code) && code != "NOAUTH"));
    let mut times = rejected.map(|it| it.started_at);
    times
        .next()
        .map_or(Millis(0), |first| times.next_back().unwrap_or(first).since(first).max(Millis(1)))
}

/// A log sink that counts the events on which a run's outcome depends.
#[derive(Clone, Debug, Default)]
pub(super) struct RunLog {
    /// How many times a container was stopped, started or otherwise acted on.
    pub(super) container_actions: u32,
    pub(super) promotions: u32,
    /// Whether any node was marked FAIL.
    pub(super) has_fail: bool,
    /// All entries, if they are wanted.
    pub(super) entries: Option<Vec<Entry>>,
}

impl Log for RunLog {
    fn entry(&mut self, entry: Entry) {
        match &entry.kind {
            EntryKind::Server(ServerEvent::Promoted { .. }) => self.promotions += 1,
            EntryKind::Server(ServerEvent::Fail { .. }) => self.has_fail = true,
            EntryKind::Action(action) if action.is_fault() => self.container_actions += 1,
            _ => {}
        }
        if let Some(entries) = &mut self.entries {
            entries.push(entry);
        }
    }
}

/// How many acknowledged writes are lost. None if that is unknown: nothing was acknowledged, the
/// history is incomplete, or a writer's slot belongs to no running node, or to one that is `gone`.
pub(super) fn lost_writes(world: &World, gone: &[ContainerIx]) -> Option<u32> {
    let (history, availability) = (world.history(), world.availability());
    let is_counted = |write: &&Operation| write.outcome == Outcome::Acknowledged;
    // A writer has one key, so its first write shows whether the fate of all is known.
    let mut writers = Vec::new();
    for write in history.writes().filter(is_counted) {
        if write.kind == ClientKind::Application && !writers.contains(&write.client) {
            writers.push(write.client);
            let owner = availability.of(write.slot()?).owner?;
            if gone.contains(&owner) || world.survival(write)? == Survival::Unknown {
                return None;
            }
        }
    }
    (!writers.is_empty() && history.dropped() == 0)
        .then(|| history.lost_writes().filter(is_counted).count() as u32)
}
