//! Types the command of an article's code block where its prompt says.

use crate::app::Session;
use crate::app::console::pasted_lines::{Command, Reader};
use crate::app::console::shell::{address, availability};
use crate::app::console::terminal::Foreground;
use crate::app::run::Run;
use crate::node::commands;
use crate::protocol::msg::Msg;
use crate::shapes::spec::ContainerIx;
use crate::sim::Place;

pub(crate) fn is_redis(name: &str) -> bool {
    commands::find(name.as_bytes()).is_some()
}

/// Types a command where its prompt says. A node that answers gets it instead if the prompt names none, or names a
/// stopped one without `is_strict`.
pub(crate) fn type_command(session: &mut Session, text: String, target: &str, is_strict: bool) {
    let name = text.split_whitespace().next().unwrap_or_default();
    // Some articles put `$` before Redis commands too.
    if target == "shell" && (name == "echo" || !is_redis(name)) {
        return enter(session, Command { text, reader: Reader::Shell });
    }
    let Some(run) = &session.run else { return };
    let Some(node) = node_at(run, target).filter(|it| is_strict || run.world().node(*it).is_some())
    else {
        return session.update(Msg::Say(text));
    };
    // A redis-cli that the article has started keeps its options, such as a password or the lack of -c.
    let is_connected = matches!(session.foreground(), Some(Foreground::Cli(client))
        if run.is_at_command(client) && availability::asks(run, client) == Some(node));
    let is_stopped = run.world().node(node).is_none();
    if !is_connected {
        session.asked = Some(node);
    }
    if !is_connected && is_stopped {
        // The error of starting redis-cli is not this command's output. A paused console waits for it.
        let was_playing = session.playback.playing;
        session.playback.pause();
        session.console().open(node);
        session.playback.play_if(was_playing);
    }
    enter(session, Command { text, reader: Reader::Any });
}

/// Whether a prompt has an address at which the cluster has no node.
pub(crate) fn is_unknown_node(run: &Run, target: &str) -> bool {
    !matches!(target, "" | "shell") && node_at(run, target).is_none()
}

/// The node of a redis-cli prompt, as seen from where the console is, or else from the host.
fn node_at(run: &Run, target: &str) -> Option<ContainerIx> {
    let (host, port) = target.rsplit_once(':').unwrap_or(("127.0.0.1", target));
    let port = port.parse().ok()?;
    let here = run.foreground().and_then(|front| match front {
        Foreground::Cli(client) => {
            run.world().clients().find(|view| view.id == client).map(|view| view.place)
        }
        Foreground::Shell(place) => Some(place),
        Foreground::Fresh(_) => None,
    });
    let mut places = here.into_iter().chain([Place::Host]);
    places.find_map(|place| address::server_at(run.world().spec(), place, host, port))
}

/// Runs a command as a step that the reader can undo. Unlike a pasted one, it opens no panel.
pub(crate) fn enter(session: &mut Session, command: Command) {
    let (mark, unfold) = (session.run.as_ref().map(Run::mark), session.unfold);
    session.leave_builder();
    session.typing.remember(&command.text);
    session.console().run_command(command);
    session.unfold = unfold;
    session.note(mark);
}

/// Interrupts programs whose output would fill the log.
pub(crate) fn enforce_log_limit(session: &mut Session) {
    session.console().curb(true);
}

/// Brings the narration to the moment at which a long command has ended.
pub(crate) fn skip_narration(session: &mut Session) {
    session.transport().follow_cursor();
    session.transport().recall();
}
