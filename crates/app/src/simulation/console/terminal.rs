//! Tracks the console's terminals and finds the foreground program: a running `redis-cli`, one that the next line will
//! start, or a shell.
//!
//! The console is one screen, and its programs form a stack as in a terminal. The one that was started or typed to last
//! is on top, and when it ends, the one below gets the input again. All of this is derived from the run's log, so that
//! another moment, another branch and a shared link have the right prompt. Invariant: a terminal that was opened after
//! the cursor does not exist at the cursor.

use super::shell::address;
use slotlab_common::model::Spec;
use slotlab_common::model::spec::{Container, ContainerIx, Program};
use slotlab_engine::sim::{ClientId, EntryId, Place, World};

/// A `redis-cli` that the learner started.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Terminal {
    /// The simulated client that runs it.
    pub client: ClientId,
    /// The node that it was started for.
    pub node: ContainerIx,
    /// Whether it follows redirections.
    pub follows_redirects: bool,
    /// Whether it is interactive, rather than running a single command.
    pub is_interactive: bool,
}

/// The program that receives the console's input.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Foreground {
    /// A running program, usually `redis-cli`.
    Cli(ClientId),
    /// A `redis-cli` for this server that is not running yet. The next line starts it.
    NewCli(ContainerIx),
    /// A shell, on the host or in a container.
    Shell(Place),
}

/// An event that concerns one console program.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum TerminalEvent {
    Opened(Terminal),
    /// A script that ends with `&`: it prints output, but does not receive input.
    Background(Terminal),
    Typed,
}

/// The events of the console in one branch of a run. They are listed so that no question about the programs that are
/// still open reads the events of those that have ended.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Terminals {
    /// Ordered by client, and then by log entry.
    events: Vec<(ClientId, EntryId, TerminalEvent)>,
    /// The client of each event. This list and the following ones are ordered by log entry.
    clients: Vec<(EntryId, ClientId)>,
    interactive: Vec<(EntryId, Terminal)>,
    background: Vec<(EntryId, ClientId)>,
    /// Each `docker exec -it NODE sh`, and `None` for an `exit` in such a shell.
    shells: Vec<(EntryId, Option<ContainerIx>)>,
}

/// The items up to the entry `last`.
fn up_to<T>(list: &[(EntryId, T)], last: EntryId) -> &[(EntryId, T)] {
    &list[..list.partition_point(|it| it.0 <= last)]
}

impl Terminals {
    /// The latest interactive terminal for `node` that exists at the cursor. One whose connection was lost is skipped,
    /// because it would answer the next line with a connection error.
    pub(crate) fn find(&self, world: &World, node: ContainerIx, follow: bool) -> Option<&Terminal> {
        let connected = world.clients().filter(|view| !view.is_disconnected);
        let suitable = connected.filter_map(|view| self.get(view.id)).filter(|terminal| {
            terminal.node == node
                && terminal.follows_redirects == follow
                && terminal.is_interactive
                && !is_stale(world, terminal)
        });
        suitable.max_by_key(|terminal| terminal.client)
    }
    /// The terminal with this client.
    pub(crate) fn get(&self, client: ClientId) -> Option<&Terminal> {
        match &self.events_of(client).first()?.2 {
            TerminalEvent::Opened(terminal) | TerminalEvent::Background(terminal) => Some(terminal),
            TerminalEvent::Typed => None,
        }
    }
    /// The foreground program after the entry `last`; `None` if none has been started yet. `has_exited` tells if the
    /// user exited a program deliberately.
    pub(crate) fn foreground(
        &self,
        world: &World,
        last: EntryId,
        has_exited: impl Fn(ClientId) -> bool,
    ) -> Option<Foreground> {
        let programs = world.clients().filter_map(|view| {
            let events = self.events_of(view.id);
            let (_, at, event) = events[..events.partition_point(|it| it.1 <= last)].last()?;
            let has_input = !matches!(event, TerminalEvent::Background(_))
                && !self.get(view.id).is_some_and(|it| is_stale(world, it));
            has_input.then_some((*at, Foreground::Cli(view.id)))
        });
        let top = programs.chain(self.top_shell(world, last)).max_by_key(|it| it.0);
        top.map(|(_, program)| program).or_else(|| {
            let (_, terminal) = up_to(&self.interactive, last).last()?;
            Some(if has_exited(terminal.client) {
                Foreground::Shell(Place::Host)
            } else {
                Foreground::NewCli(terminal.node)
            })
        })
    }

    /// The last shell in a running container that was entered and not left, up to the entry `last`.
    fn top_shell(&self, world: &World, last: EntryId) -> Option<(EntryId, Foreground)> {
        let mut exits = 0;
        for &(at, container) in up_to(&self.shells, last).iter().rev() {
            match container {
                None => exits += 1,
                Some(_) if 0 < exits => exits -= 1,
                Some(ix) if is_up(world, ix) => {
                    return Some((at, Foreground::Shell(Place::Container(ix))));
                }
                Some(_) => {}
            }
        }
        None
    }

    /// The entry that opened this client, if it is an interactive `redis-cli`.
    pub(crate) fn opened_at(&self, client: ClientId) -> Option<EntryId> {
        let (_, at, event) = self.events_of(client).first()?;
        matches!(event, TerminalEvent::Opened(it) if it.is_interactive).then_some(*at)
    }

    /// The first client that one of these entries opened or typed to.
    pub(crate) fn client_in(&self, entries: std::ops::RangeInclusive<EntryId>) -> Option<ClientId> {
        let first = self.clients.partition_point(|it| it.0 < *entries.start());
        self.clients.get(first).filter(|it| entries.contains(&it.0)).map(|it| it.1)
    }

    /// The scripts that were started with `&` up to the entry `last`.
    pub(crate) fn background_jobs(&self, last: EntryId) -> impl Iterator<Item = ClientId> {
        up_to(&self.background, last).iter().map(|it| it.1)
    }

    fn events_of(&self, client: ClientId) -> &[(ClientId, EntryId, TerminalEvent)] {
        let rest = &self.events[self.events.partition_point(|it| it.0 < client)..];
        &rest[..rest.partition_point(|it| it.0 == client)]
    }
    fn add(&mut self, at: EntryId, client: ClientId, event: TerminalEvent) {
        self.events.insert(self.events.partition_point(|it| it.0 <= client), (client, at, event));
        self.clients.push((at, client));
    }
    pub(crate) fn open(&mut self, at: EntryId, terminal: Terminal) {
        self.interactive.extend(terminal.is_interactive.then_some((at, terminal)));
        self.add(at, terminal.client, TerminalEvent::Opened(terminal));
    }
    pub(crate) fn open_script(&mut self, at: EntryId, client: ClientId, is_background: bool) {
        // A script reads no Redis commands, so its node is never used.
        let terminal = Terminal {
            client,
            node: ContainerIx(0),
            follows_redirects: false,
            is_interactive: false,
        };
        if is_background {
            self.background.push((at, client));
            self.add(at, client, TerminalEvent::Background(terminal));
        } else {
            self.open(at, terminal);
        }
    }

    pub(crate) fn typed(&mut self, at: EntryId, client: ClientId) {
        self.add(at, client, TerminalEvent::Typed);
    }
    pub(crate) fn enter(&mut self, at: EntryId, ix: ContainerIx) {
        self.shells.push((at, Some(ix)));
    }
    pub(crate) fn leave(&mut self, at: EntryId) {
        self.shells.push((at, None));
    }
    pub(crate) fn forget_from(&mut self, entry: EntryId) {
        self.events.retain(|it| it.1 < entry);
        self.clients.retain(|it| it.0 < entry);
        self.interactive.retain(|it| it.0 < entry);
        self.background.retain(|it| it.0 < entry);
        self.shells.retain(|it| it.0 < entry);
    }
}

/// Whether the terminal's server is back in a network that the old connection does not reach, so a new session is
/// needed.
fn is_stale(world: &World, terminal: &Terminal) -> bool {
    world.has_dead_connection(terminal.client)
        && world.node(terminal.node).is_some()
        && !world.has_lost_network(terminal.node)
}

fn is_up(world: &World, ix: ContainerIx) -> bool {
    use slotlab_engine::sim::ContainerState as S;
    !matches!(world.state(ix), S::Absent | S::Created | S::Starting | S::Exited(_))
}

/// The place and the arguments for starting `redis-cli` for a node: on the host through a published port if there is
/// one, otherwise in the node's container.
pub(crate) fn command(spec: &Spec, node: ContainerIx, follow: bool) -> (Place, Vec<String>) {
    let port = match spec.container(node).map(|it| &it.program) {
        Some(Program::Server(server)) => server.config.port,
        Some(Program::Cli { .. } | Program::Shell(_) | Program::Other { .. }) | None => 6379,
    };
    let (place, port) = match address::published_port(spec, node) {
        Some(port) => (Place::Host, port),
        None => (Place::Container(node), port),
    };
    let mut argv: Vec<String> = Vec::new();
    if follow {
        argv.push("-c".into());
    }
    argv.extend(["-p".into(), port.to_string()]);
    (place, argv)
}

/// Whether the node's redirections use container names, which the host cannot resolve.
pub(crate) fn announces_container_name(spec: &Spec, node: ContainerIx) -> bool {
    let Some(Container { program: Program::Server(server), namespace, .. }) = spec.container(node)
    else {
        return false;
    };
    let name = server.config.endpoint_name();
    name.zip(spec.namespaces.get(usize::from(namespace.0)))
        .is_some_and(|(name, it)| it.names.contains(name))
}

/// Whether these arguments run a command of `--cluster`.
pub(crate) fn is_manager(argv: &[String]) -> bool {
    argv.iter().any(|word| word == "--cluster")
}

/// The prompt that a `redis-cli` with these arguments will show once it is started.
pub(crate) fn initial_prompt(argv: &[String]) -> String {
    let port = argv.last().map(String::as_str).unwrap_or("6379");
    format!("127.0.0.1:{port}> ")
}
