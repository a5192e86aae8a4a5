//! Runs the commands of an embedding article's code blocks in the shell or redis-cli that their prompt names, and
//! writes the article's files.

use crate::Session;
use crate::simulation::console::pasted_lines::{Command, Recipient};
use crate::simulation::console::shell::command::{is_docker, is_shell_command};
use crate::simulation::console::shell::{address, availability, suggest};
use crate::simulation::console::terminal::Foreground;
use crate::simulation::run::{Run, host_access};
use slotlab_client_tools::compose::{HOME, stored_path};
use slotlab_common::model::files::normalize_path;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::node::commands;
use slotlab_engine::sim::{Action, EntryKind, EntrySource, Place};
use slotlab_ui_protocol::messages::ConsoleMessage;

/// The prompt of a redis-cli that has lost its server.
pub(crate) const NOT_CONNECTED: &str = "not connected>";

pub(crate) fn is_redis(name: &str) -> bool {
    commands::find(name.as_bytes()).is_some()
}

/// Whether the text is a Redis command rather than a shell command.
fn is_request(text: &str) -> bool {
    let name = text.split_whitespace().next().unwrap_or_default();
    name != "echo" && is_redis(name) && !is_shell_command(text)
}

/// If `text` is a Redis command and the redis-cli that would receive it points to a server that is not running, returns
/// that server's address.
pub(crate) fn lost_server(run: &Run, text: &str) -> Option<String> {
    let (world, foreground) = (run.world(), run.foreground().filter(|_| is_request(text))?);
    let is_stopped = |node: &ContainerIx| world.node(*node).is_none();
    match (ended_terminal(run).filter(is_stopped), foreground) {
        (Some(node), _) | (None, Foreground::NewCli(node)) => {
            let (host, port) = address::internal_address(world.spec(), node)?;
            is_stopped(&node).then(|| format!("{host}:{port}"))
        }
        (None, Foreground::Cli(client)) => {
            let (host, port) = world.clients().find(|it| it.id == client)?.address?;
            let server = availability::connected_server(run, client);
            server.as_ref().is_none_or(is_stopped).then(|| format!("{host}:{port}"))
        }
        (None, Foreground::Shell(_)) => None,
    }
}

/// The address that a `not connected>` prompt stands for: that of the console's redis-cli if it has lost its server, or
/// else that of the server that has exited last. That server may be running again.
pub(crate) fn unconnected_server(run: &Run, text: &str) -> Option<String> {
    let (world, foreground) = (run.world(), run.foreground());
    let of_console_cli = || {
        let client = world.clients().find(|it| foreground == Some(Foreground::Cli(it.id)))?;
        let (host, port) = client.address?;
        (client.prompt?.trim() == NOT_CONNECTED).then(|| format!("{host}:{port}"))
    };
    let last_exited = || {
        let mut exits = run.log().iter().rev().filter(|it| it.exit_code().is_some());
        exits.find_map(|entry| match entry.source {
            EntrySource::Container(ix) if run.shown_servers().contains(&ix) => {
                Some(host_access::address(world, ix))
            }
            _ => None,
        })
    };
    lost_server(run, text).or_else(of_console_cli).or_else(last_exited).filter(|_| is_request(text))
}

/// The node of the redis-cli that received the last line, if that redis-cli has ended without `exit` or `quit`. A
/// redis-cli inside a server's container ends with the container.
fn ended_terminal(run: &Run) -> Option<ContainerIx> {
    let client = run.log().iter().rev().find_map(|entry| match &entry.kind {
        EntryKind::Action(Action::Type { client, line }) => {
            Some((!matches!(line.trim(), "exit" | "quit")).then_some(*client))
        }
        EntryKind::Action(Action::Shell { .. }) => Some(None),
        _ => None,
    })??;
    let node = run.branch_data().terminals.get(client)?.node;
    run.world().clients().all(|it| it.id != client).then_some(node)
}

/// Types a command at the prompt `target`. If `target` names no node, a running node gets the command.
/// With `ignores_redirects`, a new redis-cli starts without `-c`.
pub(crate) fn type_command(
    session: &mut Session,
    text: String,
    target: &str,
    ignores_redirects: bool,
) {
    let is_command = is_request(&text);
    let in_shell = matches!(session.foreground(), Some(Foreground::Shell(_)));
    // Some articles put `$` before Redis commands too.
    if target == "shell" && !is_command || target.is_empty() && in_shell && is_docker(&text) {
        // The console starts a redis-cli next to the server that it used last. Without Docker networks all servers
        // share one machine, so any running server can replace a stopped one.
        if let (Some(Foreground::NewCli(node)), Some(run)) = (session.foreground(), &session.run)
            && run.world().node(node).is_none()
            && run.world().spec().networks.is_empty()
            && text.contains("-cli")
        {
            session.console.node = suggest::default_server(run);
        }
        return enter(session, Command { text, recipient: Recipient::Shell });
    }
    let Some(run) = &session.run else { return };
    let Some(node) = node_at(run, target) else {
        // The article started redis-cli in its text, not in a code block.
        if in_shell && is_command {
            session.console.node = suggest::default_server(run);
        }
        return session.update(ConsoleMessage::RunLine(text));
    };
    // A redis-cli that the article has started keeps its options, such as a password or the lack of -c.
    let is_connected = is_at_prompt_of(run, session.foreground(), node);
    let is_stopped = run.world().node(node).is_none();
    let followed_redirects = session.console.follows_redirects;
    session.console.follows_redirects &= !ignores_redirects;
    if !is_connected {
        session.console.node = Some(node);
    }
    if !is_connected && is_stopped {
        // Start redis-cli first, so that its connection error is not taken for this command's output. The console waits
        // for that error only while playback is paused.
        let was_playing = session.playback.playing;
        session.playback.pause();
        session.console_handler().open(node);
        session.playback.play_if(was_playing);
    }
    enter(session, Command { text, recipient: Recipient::Any });
    session.console.follows_redirects = followed_redirects;
}

/// Whether a prompt has an address at which the cluster has no node.
pub(crate) fn is_unknown_node(run: &Run, target: &str) -> bool {
    !matches!(target, "" | "shell") && node_at(run, target).is_none()
}

/// The error that redis-cli prints if no server has the prompt's address. With `includes_stopped`, a stopped server
/// counts as missing, unless a redis-cli is already at its prompt and will print its own error.
pub(crate) fn connection_error(
    run: &Run,
    target: &str,
    text: &str,
    includes_stopped: bool,
    is_other_host: bool,
) -> Option<String> {
    let (host, port) = host_and_port(target)?;
    let is_local = ["exit", "quit", "clear"].iter().any(|it| text.eq_ignore_ascii_case(it));
    let is_reached = |node: &ContainerIx| {
        !includes_stopped
            || run.world().node(*node).is_some()
            || is_at_prompt_of(run, run.foreground(), *node)
    };
    let exists = node_at(run, target)
        .filter(is_reached)
        .is_some_and(|it| address::may_name(run.world().spec(), it, host, port, is_other_host));
    (!exists && !is_local)
        .then(|| format!("Could not connect to Redis at {host}:{port}: Connection refused"))
}

/// Whether the prompt's server has stopped and is reached only from its own container, where no redis-cli can start now.
pub(crate) fn is_stopped_with_its_client(run: &Run, target: &str) -> bool {
    node_at(run, target).is_some_and(|node| {
        run.world().node(node).is_none() && run.cli_invocation(node, false).0 != Place::Host
    })
}

fn is_at_prompt_of(run: &Run, foreground: Option<Foreground>, node: ContainerIx) -> bool {
    matches!(foreground, Some(Foreground::Cli(client))
        if run.is_at_command(client) && availability::connected_server(run, client) == Some(node))
}

fn host_and_port(target: &str) -> Option<(&str, u16)> {
    let (host, port) = target.rsplit_once(':').unwrap_or(("127.0.0.1", target));
    Some((host, port.parse().ok()?))
}

/// Resolves the address in a redis-cli prompt to a node, from the console's current location or else from the host.
fn node_at(run: &Run, target: &str) -> Option<ContainerIx> {
    let (host, port) = host_and_port(target)?;
    let here = run.foreground().and_then(|foreground| match foreground {
        Foreground::Cli(client) => {
            run.world().clients().find(|view| view.id == client).map(|view| view.place)
        }
        Foreground::Shell(place) => Some(place),
        Foreground::NewCli(_) => None,
    });
    let mut places = here.into_iter().chain([Place::Host]);
    places.find_map(|place| address::server_at(run.world().spec(), place, host, port))
}

/// Runs a command as a step that the reader can undo. Unlike a pasted one, it opens no panel.
pub(crate) fn enter(session: &mut Session, command: Command) {
    let (mark, auto_open) = (session.run.as_ref().map(Run::mark), session.console.panel_auto_open);
    session.leave_builder();
    session.console.line_editor.remember(&command.text);
    session.console_handler().run_command(command);
    session.console.panel_auto_open = auto_open;
    session.record_run_change(mark);
}

/// The absolute form of a path that starts at `folder`.
fn absolute_path(folder: &str, path: &str) -> String {
    let whole = match path.strip_prefix("~/") {
        Some(rest) => format!("{HOME}/{rest}"),
        None if path.starts_with('/') => path.to_owned(),
        None => format!("{folder}/{path}"),
    };
    normalize_path(whole.trim_start_matches('/')).map_or(whole, |it| format!("/{it}"))
}

/// The absolute path that a name has in the host's shell.
pub(crate) fn shell_path(session: &Session, name: &str) -> String {
    let Some(world) = session.run.as_ref().map(Run::world) else { return name.to_owned() };
    let root = world.project_folder();
    absolute_path(world.shell_session(Place::Host).map_or(root.as_str(), |it| it.folder()), name)
}

/// Whether the host's shell has a file of this name.
pub(crate) fn has_file(session: &Session, name: &str) -> bool {
    let shell = session.run.as_ref().and_then(|run| run.world().shell_session(Place::Host));
    shell.is_some_and(|it| it.files().contains_key(&shell_path(session, name)))
}

/// Writes a file in the editor and on the host. A relative path starts at the lab's folder.
pub(crate) fn write_file(session: &mut Session, path: &str, text: &str) {
    let Some(root) = session.run.as_ref().map(|run| run.world().project_folder()) else { return };
    let path = absolute_path(&root, path);
    let stored = stored_path(path.strip_prefix(&format!("{root}/")).unwrap_or(&path));
    session.editor.edit(&stored, text.to_owned());
    for action in Action::mount_files(vec![(path, Some(text.to_owned()))]) {
        session.context().act(action);
    }
}

/// Interrupts programs whose output would fill the log.
pub(crate) fn enforce_log_limit(session: &mut Session) {
    session.console_handler().enforce_limits(true);
}

/// Skips the narration ahead to the moment at which a long command ended.
pub(crate) fn skip_narration(session: &mut Session) {
    session.playback_handler().follow_cursor();
    session.playback_handler().restore_narration();
}
