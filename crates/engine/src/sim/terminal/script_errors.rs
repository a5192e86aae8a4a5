//! Records the programs that fail inside typed command lines, because a loop, a pipeline or a later command hides them
//! from the line's exit status.

use crate::sim::World;
use crate::sim::ids::ClientId;
use slotlab_client_tools::cli::OutputPart;
use slotlab_common::primitives::Time;

/// The number of recent errors that are kept.
const MAX_ERRORS: usize = 256;

/// The failure of a program whose status its script does not test.
#[derive(Clone, Debug)]
pub struct ScriptError {
    /// When the program ended.
    pub at: Time,
    /// The client that runs the typed line.
    pub client: ClientId,
    /// The exit status.
    pub status: i32,
    /// The last line or note of standard error, unless the program printed that itself.
    pub message: Option<OutputPart>,
}

/// The latest failures, oldest first.
pub fn script_errors(world: &World) -> &[ScriptError] {
    &world.terminal.errors
}

impl World {
    pub(super) fn record_script_error(
        &mut self,
        client: ClientId,
        status: i32,
        message: Option<OutputPart>,
    ) {
        if self.procedure_of(client).is_some() {
            return;
        }
        let (at, client) = (self.now, self.ancestors(client).last().unwrap_or(client));
        let errors = &mut std::sync::Arc::make_mut(&mut self.terminal).errors;
        if errors.len() == MAX_ERRORS {
            errors.remove(0);
        }
        errors.push(ScriptError { at, client, status, message });
    }
}
