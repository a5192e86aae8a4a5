//! Records each `redis-cli` that a shell line starts, so that an export can repeat these calls without running the line.

use super::Spawn;
use crate::sim::{ClientId, EntryId, World};
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;

/// The oldest calls are dropped above this size.
const MAX_BYTES: usize = 16 << 20;

/// A `redis-cli` that a shell line has started.
#[derive(Clone, Debug)]
pub(crate) struct CliCall {
    /// The last log entry before it.
    pub(crate) after: EntryId,
    pub(crate) time: Time,
    /// The line, which also receives what the user types to this program.
    pub(crate) script: ClientId,
    pub(crate) at: Place,
    /// Its arguments, with the options that its variables stand for.
    pub(crate) argv: Vec<String>,
    /// Its piped input. `None` if it reads from the terminal.
    pub(crate) input: Option<String>,
}

impl World {
    pub(super) fn record_cli_call(&mut self, mut script: ClientId, spawn: &Spawn) {
        while let Some(&parent) = self.clients.parents.get(&script) {
            script = parent;
        }
        let password = spawn.variables.get("REDISCLI_AUTH");
        let login = password.into_iter().flat_map(|it| ["--no-auth-warning", "-a", it.as_str()]);
        let confirms = spawn.variables.get("REDISCLI_CLUSTER_YES").is_some_and(|it| it == "1");
        let options = login.chain(confirms.then_some("--cluster-yes")).map(str::to_owned);
        let argv: Vec<String> = options.chain(spawn.argv[1..].iter().cloned()).collect();
        let bytes = argv.iter().chain(&spawn.input).map(|it| size_of::<String>() + it.len()).sum();
        let (after, time, input) = (EntryId(self.entry_count), self.now, spawn.input.clone());
        let call = CliCall { after, time, script, at: spawn.at, argv, input };
        self.terminal_mut().cli_calls.push(call, bytes, MAX_BYTES);
    }

    /// The recorded calls, and the number of earlier ones that were dropped.
    pub(crate) fn cli_calls(&self) -> (impl Iterator<Item = &CliCall>, u64) {
        (self.terminal.cli_calls.iter(), self.terminal.cli_calls.start())
    }

    /// Whether a shell line has made this container beside the project's own, as `docker run` does.
    pub(crate) fn is_outside_project(&self, ix: ContainerIx) -> bool {
        let origin = self.terminal.origins.get(&ix);
        self.terminal.one_offs.contains(&ix)
            || origin.is_some_and(|it| it.project.as_ref() != Some(&self.spec.project))
    }
}
