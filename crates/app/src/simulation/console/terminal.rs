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
use std::collections::BTreeMap;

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

/// An event that changes the stack of console programs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum TerminalEvent {
    Opened(Terminal),
    /// A script that ends with `&`: it prints output, but does not receive input.
    Background(Terminal),
    Typed(ClientId),
    /// `docker exec -it NODE sh`
    Entered(ContainerIx),
    /// `exit` in that shell.
    Left,
}

/// The terminal events of one branch of a run, keyed by their log entry.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Terminals(BTreeMap<EntryId, TerminalEvent>);

impl Terminals {
    /// The latest interactive terminal for `node` that exists at the cursor. One whose connection was lost is skipped,
    /// because it would answer the next line with a connection error.
    pub(crate) fn find(&self, world: &World, node: ContainerIx, follow: bool) -> Option<&Terminal> {
        let is_connected =
            |client| world.clients().any(|view| view.id == client && !view.is_disconnected);
        self.opened().rev().find(|terminal| {
            terminal.node == node
                && terminal.follows_redirects == follow
                && terminal.is_interactive
                && is_connected(terminal.client)
                && !is_stale(world, terminal)
        })
    }
    /// The terminal with this client.
    pub(crate) fn get(&self, client: ClientId) -> Option<&Terminal> {
        self.opened().rev().find(|terminal| terminal.client == client)
    }
    /// The foreground program after the entry `last`; `None` if none has been started yet. `has_exited` tells if the
    /// user exited a program deliberately.
    pub(crate) fn foreground(
        &self,
        world: &World,
        last: EntryId,
        has_exited: impl Fn(ClientId) -> bool,
    ) -> Option<Foreground> {
        let mut stack: Vec<Foreground> = Vec::new();
        let mut last_interactive = None;
        for event in self.0.range(..=last).map(|(_, event)| event) {
            match *event {
                TerminalEvent::Opened(terminal) => {
                    last_interactive =
                        Some(terminal).filter(|it| it.is_interactive).or(last_interactive);
                    stack.push(Foreground::Cli(terminal.client));
                }
                TerminalEvent::Typed(client) => {
                    stack.retain(|program| *program != Foreground::Cli(client));
                    stack.push(Foreground::Cli(client));
                }
                TerminalEvent::Background(_) => {}
                TerminalEvent::Entered(ix) => stack.push(Foreground::Shell(Place::Container(ix))),
                TerminalEvent::Left => {
                    let is_shell = |program: &Foreground| matches!(program, Foreground::Shell(_));
                    if let Some(at) = stack.iter().rposition(is_shell) {
                        stack.remove(at);
                    }
                }
            }
        }
        stack.retain(|program| match program {
            Foreground::Cli(client) => {
                is_open(world, *client) && !self.get(*client).is_some_and(|it| is_stale(world, it))
            }
            Foreground::Shell(Place::Container(ix)) => is_up(world, *ix),
            Foreground::Shell(Place::Host) | Foreground::NewCli(_) => true,
        });
        let below = last_interactive.map(|it| {
            if has_exited(it.client) {
                Foreground::Shell(Place::Host)
            } else {
                Foreground::NewCli(it.node)
            }
        });
        stack.pop().or(below)
    }

    /// The entry that opened this client, if it is an interactive `redis-cli`.
    pub(crate) fn opened_at(&self, client: ClientId) -> Option<EntryId> {
        let is_own = |it: &TerminalEvent| matches!(it, TerminalEvent::Opened(it) if it.client == client && it.is_interactive);
        self.0.iter().rev().find(|(_, event)| is_own(event)).map(|(at, _)| *at)
    }

    /// The first client that one of these entries opened or typed to.
    pub(crate) fn client_in(&self, entries: std::ops::RangeInclusive<EntryId>) -> Option<ClientId> {
        self.0.range(entries).find_map(|(_, event)| match *event {
            TerminalEvent::Opened(terminal) | TerminalEvent::Background(terminal) => {
                Some(terminal.client)
            }
            TerminalEvent::Typed(client) => Some(client),
            TerminalEvent::Entered(_) | TerminalEvent::Left => None,
        })
    }

    /// The scripts that were started with `&` up to the entry `last`.
    pub(crate) fn background_jobs(&self, last: EntryId) -> impl Iterator<Item = ClientId> {
        self.0.range(..=last).filter_map(|(_, event)| match event {
            TerminalEvent::Background(terminal) => Some(terminal.client),
            _ => None,
        })
    }

    fn opened(&self) -> impl DoubleEndedIterator<Item = &Terminal> {
        self.0.values().filter_map(|event| match event {
            TerminalEvent::Opened(terminal) | TerminalEvent::Background(terminal) => Some(terminal),
            TerminalEvent::Typed(_) | TerminalEvent::Entered(_) | TerminalEvent::Left => None,
        })
    }
    pub(crate) fn open(&mut self, at: EntryId, terminal: Terminal) {
        self.0.insert(at, TerminalEvent::Opened(terminal));
    }
    pub(crate) fn open_script(&mut self, at: EntryId, client: ClientId, is_background: bool) {
        // A script reads no Redis commands, so its node is never used.
        let terminal = Terminal {
            client,
            node: ContainerIx(0),
            follows_redirects: false,
            is_interactive: false,
        };
        self.0.insert(
            at,
            if is_background {
                TerminalEvent::Background(terminal)
            } else {
                TerminalEvent::Opened(terminal)
            },
        );
    }

    pub(crate) fn typed(&mut self, at: EntryId, client: ClientId) {
        self.0.insert(at, TerminalEvent::Typed(client));
    }
    pub(crate) fn enter(&mut self, at: EntryId, ix: ContainerIx) {
        self.0.insert(at, TerminalEvent::Entered(ix));
    }
    pub(crate) fn leave(&mut self, at: EntryId) {
        self.0.insert(at, TerminalEvent::Left);
    }
    pub(crate) fn forget_from(&mut self, entry: EntryId) {
        self.0.split_off(&entry);
    }
}

/// Whether the terminal's server is back in a network that the old connection does not reach, so a new session is
/// needed.
fn is_stale(world: &World, terminal: &Terminal) -> bool {
    world.has_dead_connection(terminal.client)
        && world.node(terminal.node).is_some()
        && !world.has_lost_network(terminal.node)
}

fn is_open(world: &World, client: ClientId) -> bool {
    world.clients().any(|view| view.id == client)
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
