//! Writing, reading and deleting a pinned key with the console's `redis-cli -c`, from the client's side of a partition.

use crate::controls::cluster_commands::wait_until;
use crate::controls::keys::{actions, requests};
use crate::formats::data_line::Words;
use crate::simulation::console::shell::availability::connected_server;
use crate::simulation::console::terminal::Foreground;
use crate::simulation::context::Context;
use crate::simulation::run::Run;
use crate::simulation::run::host_access::login_options;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::quote::for_shell;
use slotlab_common::primitives::{Millis, Slot};
use slotlab_engine::sim::availability::SlotStatus;
use slotlab_engine::sim::history::{ClientKind, Outcome};
use slotlab_engine::sim::{Action, ClientId, Place, World};

/// The time in which a healthy replica receives a write. It is simulated after each reply, so that a paused page does
/// not show the replica as stale.
const REPLICATION_TIME: Millis = Millis(5);
/// The timeout of `WAIT`.
const WAIT_TIMEOUT: Millis = Millis(500);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum KeyOperation {
    Write,
    /// Read from this replica, or from the master if it is `None`.
    Read(Option<ContainerIx>),
    Delete,
}

/// The client's location and the node that it starts from.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Origin {
    /// The node beside which it runs, if it is behind a partition.
    pub(crate) beside: Option<ContainerIx>,
    /// The node that the prompt leads to.
    pub(crate) prompt: Option<ContainerIx>,
}

#[derive(Debug)]
pub(crate) struct Request {
    /// The node that the client connects to.
    node: ContainerIx,
    commands: Vec<Words>,
    place: Place,
    /// Whether playback resumes after the reply, as it does for a write to a master that is cut off.
    resumes_time: bool,
    /// How long to wait for the reply before playback starts.
    timeout: Millis,
}

impl Request {
    /// Builds a request. The client connects to the prompt's node if that responds, and follows redirects from there.
    pub(crate) fn new(
        run: &Run,
        origin: Origin,
        key: &[u8],
        operation: KeyOperation,
        value: &str,
    ) -> Option<Request> {
        let Origin { beside, prompt } = origin;
        let (default_place, access) = actions::access(run);
        let responds = |ix: &ContainerIx| {
            !matches!(run.world().slot_status_from(default_place, *ix), SlotStatus::Silent(_))
                && run.world().node(*ix).is_some_and(|it| 1 < it.cluster().known_count())
        };
        let replica = if let KeyOperation::Read(replica) = operation { replica } else { None };
        let node = replica.or(beside).or(prompt.filter(responds));
        let readonly = replica.filter(|_| access.is_cluster).map(|_| vec!["READONLY".into()]);
        Some(Request {
            node: node.or(access.seeds.first().copied())?,
            commands: readonly.into_iter().chain([command(run, key, operation, value)]).collect(),
            place: beside.map_or(default_place, Place::Container),
            resumes_time: beside.is_some() && operation == KeyOperation::Write,
            timeout: requests::REPLY_TIMEOUT,
        })
    }

    /// Appends a `WAIT` for one replica to the request.
    pub(crate) fn with_wait(mut self) -> Request {
        self.commands.push(vec!["WAIT".into(), "1".into(), WAIT_TIMEOUT.0.to_string().into()]);
        // Allow extra time, since a server only checks for timeouts ten times a second.
        Request { timeout: Millis(2 * WAIT_TIMEOUT.0), ..self }
    }

    /// Keeps playback from resuming after the reply.
    pub(crate) fn paused(self) -> Request {
        Request { resumes_time: false, ..self }
    }

    /// The equivalent shell line.
    pub(super) fn line(&self, run: &Run) -> Option<String> {
        let lines: Vec<_> = self.commands.iter().map(|it| for_shell(&requests::line(it))).collect();
        let cli = actions::cli(run, Some((self.place, self.node)))?;
        Some(format!("printf '%s\\n' {} | {cli}", lines.join(" ")))
    }

    /// Types the request into the console and waits briefly for the reply. If none arrives, playback starts.
    pub(crate) fn send(self, cx: &mut Context<'_>, foreground: Option<Foreground>) {
        let Some(run) = &cx.run else { return };
        let at = run.world().now();
        let client = match foreground {
            Some(Foreground::Cli(client)) if self.can_use(run, client) => Some(client),
            _ => {
                let argv = requests::options(run, self.place, self.node, true);
                cx.act(Action::OpenClient { at: self.place, argv }).and_then(|it| it.client)
            }
        };
        let Some(client) = client else { return };
        let is_busy =
            |world: &World| world.clients().any(|it| it.id == client && it.prompt.is_none());
        for command in &self.commands {
            wait_until(cx, |world| !is_busy(world) || at + self.timeout <= world.now());
            if cx.act(Action::Type { client, line: requests::line(command) }).is_none() {
                return;
            }
        }
        wait_until(cx, |world| {
            at + if is_busy(world) { self.timeout } else { REPLICATION_TIME } <= world.now()
        });
        cx.playback
            .play_if(self.resumes_time || cx.run.as_ref().is_some_and(|run| is_busy(run.world())));
    }

    /// Whether a running `redis-cli` would treat the request as a new one does.
    fn can_use(&self, run: &Run, client: ClientId) -> bool {
        let world = run.world();
        let client_operations =
            || world.history().operations().rev().filter(|it| it.client == client);
        let has_mode = client_operations().any(|it| {
            ["readonly", "multi", "asking", "select"]
                .iter()
                .any(|name| it.command[0].eq_ignore_ascii_case(name.as_bytes()))
        });
        let is_logged_in = login_options(world, self.node).is_empty()
            || client_operations().next().is_some_and(|it| it.outcome == Outcome::Acknowledged);
        run.branch_data()
            .terminals
            .get(client)
            .is_some_and(|it| it.follows_redirects && it.is_interactive)
            && world
                .clients()
                .any(|it| it.id == client && it.place == self.place && !it.is_disconnected)
            && run.is_at_command(client)
            && connected_server(run, client) == Some(self.node)
            && is_logged_in
            && !has_mode
    }
}

/// The node that a client with a slot map would ask. It begins with `seed`, and reloads its map after `CLUSTERDOWN`.
pub(crate) fn mapped_master(
    run: &Run,
    slot: Slot,
    seed: Option<ContainerIx>,
) -> Option<ContainerIx> {
    let (world, mapped) = (run.world(), last_master(run, slot).or(seed));
    let is_down = mapped.and_then(|it| world.node(it)).is_some_and(|it| !it.cluster().state_ok());
    is_down.then(|| world.availability().of(slot).owner).flatten().or(mapped)
}

/// The master that last answered a command for `slot`. Neither `ASK` nor a read from a replica changes a slot map.
fn last_master(run: &Run, slot: Slot) -> Option<ContainerIx> {
    let cli_operations =
        || run.world().history().operations().rev().filter(|it| it.kind == ClientKind::RedisCli);
    let is_readonly = |client| {
        cli_operations()
            .any(|it| it.client == client && it.command[0].eq_ignore_ascii_case(b"readonly"))
    };
    let last = cli_operations().find(|it| it.slot() == Some(slot) && !is_readonly(it.client))?;
    last.attempts.iter().find(|it| it.error_code() != Some("MOVED"))?.node
}

fn command(run: &Run, key: &[u8], operation: KeyOperation, value: &str) -> Words {
    let details = run.find_key(key);
    let expires = details.as_ref().is_some_and(|it| it.expires.is_some());
    let (name, arguments): (&str, &[&str]) = match (operation, details.and_then(|it| it.type_name))
    {
        (KeyOperation::Write, _) if expires => ("SET", &[value, "KEEPTTL"]),
        (KeyOperation::Write, _) => ("SET", &[value]),
        (KeyOperation::Delete, _) => ("DEL", &[]),
        (KeyOperation::Read(_), Some("list")) => ("LRANGE", &["0", "9"]),
        (KeyOperation::Read(_), Some("set")) => ("SMEMBERS", &[]),
        (KeyOperation::Read(_), Some("hash")) => ("HGETALL", &[]),
        (KeyOperation::Read(_), Some("zset")) => ("ZRANGE", &["0", "9"]),
        (KeyOperation::Read(_), Some("stream")) => ("XRANGE", &["-", "+", "COUNT", "10"]),
        (KeyOperation::Read(_), _) => ("GET", &[]),
    };
    [name.into(), key.to_vec()].into_iter().chain(arguments.iter().map(|&it| it.into())).collect()
}
