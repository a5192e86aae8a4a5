//! Text formatting for log entries, and a small language for scripting a simulation.
//!
//! [`line()`] formats a log entry with its time, and [`sentence`] without it.
//!
//! # Directives
//!
//! A *directive* is a text command for the simulator, not for a server. [`Runner::run`] executes
//! one and returns its output. These four create a cluster of three masters and three replicas,
//! kill a master, advance time, and show which slots are served:
//!
//! ```text
//! cluster 3+3
//! kill 7001
//! run 30s
//! service
//! ```
//!
//! [`DIRECTIVES`] and the directive `help` list them all. Invalid input gives an error message, not
//! a panic. To use a directive on a [`World`] of your own, call [`live()`].
//!
//! # Transcripts
//!
//! A *transcript* is a text of directives and their expected output. [`blocks()`] parses one, and
//! [`rewritten`] regenerates its output.
//!
//! ```text
//! # An optional comment.
//! ready 3+3
//! ----
//! ok
//! ```
//!
//! The output ends at a blank line. Output that contains blank lines has two `----` lines before it
//! and two after it.

mod application;
mod blocks;
mod boot;
mod directive_args;
mod directives;
mod faults;
mod fingerprint;
mod live;
mod load;
mod log_lines;
mod navigation;
mod packet_wait;
mod recording_error;
mod show;
mod story;
mod terminal;

pub use application::parse_application;
pub use blocks::{Block, blocks, rewritten};
pub use boot::{loopback, loopback_of};
pub use directives::{DIRECTIVES, Directive};
pub use fingerprint::fingerprint;
pub use live::{ScriptRequest, live};
pub use log_lines::{describe_write, keys_added, line, load_report, sentence, source_name};
pub use packet_wait::{PacketWait, WAIT_TIMEOUT};
pub use recording_error::{recording_error, refusal};
pub use story::summaries;

use crate::sim::{Action, ClientId, EntryId, Refusal, World};
use crate::timeline::Timeline;
use directive_args::DirectiveArgs;
use directives::DirectiveHandler;
use slotlab_client_tools::client::snippet::notes::directive_notes;
use slotlab_client_tools::compose::Files;
use std::collections::BTreeMap;

/// An error message in English, such as why a directive failed.
pub type ScriptError = String;

/// Executes directives on a simulation that it owns.
///
/// Create one with `Runner::default()`. It has no simulation until a directive such as
/// `cluster 3+3` starts one.
#[derive(Default)]
pub struct Runner {
    timeline: Option<Timeline>,
    files: Files,
    /// The terminal that `type` types into.
    terminal: Option<ClientId>,
    /// The named terminals, each with the log length at which its output was last shown.
    terminals: BTreeMap<String, (ClientId, usize)>,
    /// The workload client that the `check` directive verifies.
    load: Option<ClientId>,
    /// The last entry that was shown.
    last_shown: Option<EntryId>,
}

impl Runner {
    /// The simulation and its past, or `None` if no directive has started one.
    ///
    /// On the result, `world()` returns the current [`World`] and `log()` the entries so far.
    pub fn timeline(&self) -> Option<&Timeline> {
        self.timeline.as_ref()
    }

    /// Executes the directive on the first line of `input` and returns its output.
    ///
    /// Any further lines are its body, such as the contents for `file`. If the directive fails, the
    /// output starts with `error: `. Empty output is returned as the line `(nothing)`.
    pub fn run(&mut self, input: &str) -> String {
        match self.try_run(input) {
            Ok(output) if output.trim().is_empty() => "(nothing)\n".into(),
            Ok(output) => output,
            Err(error) => format!("error: {error}\n"),
        }
    }

    fn try_run(&mut self, input: &str) -> Result<String, ScriptError> {
        if input.trim().is_empty() {
            return Ok(String::new());
        }
        let (directive, mut words) = named(input)?;
        let words = &mut words;
        let output = match directive.handler {
            DirectiveHandler::WithRunner(run) => run(self, words),
            DirectiveHandler::Actions(to_actions) => {
                let actions = to_actions(self.timeline_mut()?.world(), words);
                actions.and_then(|actions| self.act_each(actions))
            }
            DirectiveHandler::PacketWait(parse_wait) => {
                parse_wait(words).and_then(|wait| self.wait_for_packet(&wait))
            }
            DirectiveHandler::Query(query) => query(self.timeline_mut()?.world(), words),
        };
        output.map_err(|error| directive.or_usage(error))
    }

    /// Applies the actions in order, and returns the log lines that they produce immediately.
    fn act_each(&mut self, actions: Vec<Action>) -> Result<String, ScriptError> {
        let mut output = directive_notes(&actions);
        for action in actions {
            output += &self.act(action)?;
        }
        Ok(if output.is_empty() { "ok\n".into() } else { output })
    }

    /// Applies an action, and returns the log lines that it produces immediately.
    fn act(&mut self, action: Action) -> Result<String, ScriptError> {
        let timeline = self.timeline_mut()?;
        let before = timeline.log().last().map(|entry| entry.id);
        timeline.act(action).map_err(|refusal| refusal_message(timeline.world(), &refusal))?;
        self.last_shown = before;
        self.show_new(&[])
    }

    fn timeline_mut(&mut self) -> Result<&mut Timeline, ScriptError> {
        self.timeline.as_mut().ok_or_else(|| "nothing was booted; try `cluster 3+3`".into())
    }
}

impl Directive {
    /// Returns the error message, or the directive's usage if the message is empty.
    fn or_usage(&self, error: ScriptError) -> ScriptError {
        if error.is_empty() { format!("usage: {} {}", self.name, self.args) } else { error }
    }
}

/// Finds the directive that `input` names, and returns it with its arguments.
fn named(input: &str) -> Result<(&'static Directive, DirectiveArgs), ScriptError> {
    let (first, body) = input.split_once('\n').unwrap_or((input, ""));
    let mut words = DirectiveArgs::of(first, body)?;
    let name = words.next().unwrap_or_default();
    let directive = DIRECTIVES.iter().find(|directive| directive.name == name);
    let directive = directive.ok_or_else(|| format!("there is no directive {name:?}; try help"))?;
    Ok((directive, words))
}

/// Formats a [`Refusal`] in English, prefixed with the name of the container that it concerns, if
/// any. [`refusal`] gives a localized sentence instead.
pub fn refusal_message(world: &World, refusal: &Refusal) -> ScriptError {
    use Refusal as R;
    match refusal {
        R::AlreadyRunning(ix)
        | R::NotRunning(ix)
        | R::AlreadyPaused(ix)
        | R::NotPaused(ix)
        | R::DiskInUse(ix)
        | R::AddressUnavailable(ix)
        | R::AddressShared(ix)
        | R::NotAServer(ix) => format!("{}: {refusal}", world.name(*ix)),
        R::NoSuchContainer(_)
        | R::NoSuchPacket(_)
        | R::NoSuchClient(_)
        | R::EmptyCommand
        | R::NoKeys
        | R::NoSuchRule
        | R::NoFreeAddress => refusal.to_string(),
    }
}
