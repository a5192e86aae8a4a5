//! Interprets directives for a world whose time the caller advances, for example in real time.
//!
//! The directives and their syntax are those of transcripts. Directives that advance time or move through the timeline
//! return an error.

use crate::script::directives::DirectiveHandler;
use crate::script::packet_wait::PacketWait;
use crate::script::{Directive, ScriptError, named};
use crate::sim::{Action, World};

/// What the caller of [`live()`] must do to carry out a directive.
#[derive(Clone, PartialEq, Debug)]
pub enum ScriptRequest {
    /// Apply these actions in order.
    Apply(Vec<Action>),
    /// Advance time until [`PacketWait::action_if_in_flight`] returns an action, then apply it.
    WaitForPacket(PacketWait),
    /// Show this output. The directive only inspects the world.
    Output(String),
}

impl Directive {
    /// The directive that `input` names, whether or not its arguments suit a world.
    pub fn of(input: &str) -> Option<&'static Directive> {
        named(input).ok().map(|(directive, _)| directive)
    }

    /// Whether [`live()`] accepts this directive. The others need a [`Runner`](super::Runner), for
    /// example because they start a simulation or move through time.
    pub fn is_live(&self) -> bool {
        match self.handler {
            DirectiveHandler::Actions(_)
            | DirectiveHandler::PacketWait(_)
            | DirectiveHandler::Query(_) => true,
            DirectiveHandler::WithRunner(_) => false,
        }
    }
}

/// Interprets a directive for a world that the caller runs, without changing the world.
///
/// # Errors
/// If the directive is unknown, has invalid arguments, or is not [live](Directive::is_live).
pub fn live(world: &World, input: &str) -> Result<ScriptRequest, ScriptError> {
    let (directive, mut words) = named(input)?;
    let request = match directive.handler {
        DirectiveHandler::Actions(handler) => handler(world, &mut words).map(ScriptRequest::Apply),
        DirectiveHandler::PacketWait(parse_wait) => {
            parse_wait(&mut words).map(ScriptRequest::WaitForPacket)
        }
        DirectiveHandler::Query(query) => query(world, &mut words).map(ScriptRequest::Output),
        DirectiveHandler::WithRunner(_) => {
            return Err(format!("time follows the clock here: no {}", directive.name));
        }
    };
    request.map_err(|error| directive.or_usage(error))
}
