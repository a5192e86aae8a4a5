//! `--setup`: a shell script that prepares a cluster before it is served or analysed.

use crate::notes::Notes;
use crate::text_file;
use slotlab_client_tools::compose::{Caller, Files, Severity, server_choice};
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Seed, Slot};
use slotlab_engine::sim::{Action, ActionResult, ContainerState, Log, Refusal, World};
use slotlab_what_if::analysis::Script;
use std::path::{Path, PathBuf};

const MAX_FILE_BYTES: u64 = 1 << 20;
const STEP: Millis = Millis(100);
/// How long the cluster may take to settle, before the script and after it.
const SETTLE_TIMEOUT: Millis = Millis::from_s(120);
/// Long enough for a manual failover, and for a replica to acknowledge its first sync.
const GRACE_PERIOD: Millis = Millis(1100);

/// A setup script.
#[derive(Debug)]
pub(crate) struct Setup {
    path: PathBuf,
    script: Script,
    lang: Lang,
    /// Where its warnings go.
    notes: Notes,
}

impl Setup {
    /// Reads the script of a cluster without project files, if there is one. An error is a sentence.
    pub(crate) fn read(path: Option<&Path>, lang: Lang) -> Result<Option<Setup>, String> {
        Setup::read_for_project(path, &mut Files::new(), &Caller::default(), lang)
    }

    /// Reads the script of a project, if there is one. The files that the script generates before it starts the project
    /// are added to `files`.
    pub(crate) fn read_for_project(
        path: Option<&Path>,
        files: &mut Files,
        caller: &Caller,
        lang: Lang,
    ) -> Result<Option<Setup>, String> {
        let Some(path) = path else { return Ok(None) };
        let script = read_script(path, files, caller, lang)?;
        if !files.is_empty() {
            *files = server_choice::for_new_project(script.prepare_files(files), caller);
        }
        Ok(Some(Setup { path: path.into(), script, lang, notes: Notes::Printed }))
    }

    pub(crate) fn with_notes(self, notes: &Notes) -> Setup {
        Setup { notes: notes.clone(), ..self }
    }

    /// Runs it without a log or a recording.
    pub(crate) fn prepare(&self, world: &mut World) -> Result<(), String> {
        self.run(world, &mut (), |world, action, log| world.apply(action, log))
    }

    /// Runs it only to find its errors.
    pub(crate) fn run_without_servers(&self) -> Result<(), String> {
        self.prepare(&mut World::new(&slotlab_engine::script::loopback(0, 0, &[])?, Seed(1)))
    }

    /// Runs it once the cluster has started, and lets the cluster settle. `act` applies an action.
    pub(crate) fn run(
        &self,
        world: &mut World,
        log: &mut dyn Log,
        mut act: impl FnMut(&mut World, &Action, &mut dyn Log) -> Result<ActionResult, Refusal>,
    ) -> Result<(), String> {
        wait_for(world, log, has_started);
        for action in self.script.actions() {
            act(world, &action, log).map_err(|refusal| refusal.to_string())?;
        }
        let result = loop {
            match Script::progress(world).end {
                Some(result) => break result,
                None => world.run_until(world.now() + STEP, log),
            };
        };
        let secrets = self.script.secrets(world.spec());
        let (path, mask) = (self.path.display(), |text: &str| secrets.mask(text));
        for (line, text) in Script::warnings(world) {
            self.notes.add_at(format!("{path}:{line}: warning"), Severity::Warning, mask(&text));
        }
        result.map_err(|error| format!("{path}: {}", mask(&error.message(self.lang))))?;
        world.run_until(world.now() + GRACE_PERIOD, log);
        wait_for(world, log, |world| {
            has_started(world) && (has_no_slots(world) || is_ready(world))
        });
        world.run_until(world.now() + GRACE_PERIOD, log);
        Ok(())
    }
}

/// Reads a script that runs among a project's files. An error is a sentence.
pub(crate) fn read_script(
    path: &Path,
    files: &Files,
    caller: &Caller,
    lang: Lang,
) -> Result<Script, String> {
    let script = text_file::read(path, MAX_FILE_BYTES)
        .and_then(|text| Script::new(&text, files).map_err(|error| error.message(lang)));
    Ok(script.map_err(|reason| format!("{}: {reason}", path.display()))?.with_caller(caller))
}

fn wait_for(world: &mut World, log: &mut dyn Log, condition: fn(&World) -> bool) {
    let deadline = world.now() + World::creation_deadline(world.spec()) + SETTLE_TIMEOUT;
    while !condition(world) && world.now() < deadline {
        world.run_until(world.now() + STEP, log);
    }
}

/// Whether the containers run, and the project has created its cluster if it does so itself.
fn has_started(world: &World) -> bool {
    use ContainerState::{Absent, Created, Loading, Starting};
    let is_starting = |ix: ContainerIx| {
        world.spec().container(ix).is_some_and(|container| !container.starts_stopped)
            && matches!(world.state(ix), Absent | Created | Starting | Loading)
    };
    !world.container_ixs().any(|ix| is_starting(ix) || world.job_of(ix).is_some())
        && (!world.spec().is_fresh() || has_no_slots(world) || is_ready(world))
}

fn has_no_slots(world: &World) -> bool {
    world.availability().owners().is_empty()
}

fn is_ready(world: &World) -> bool {
    world.availability().served() == u32::from(Slot::COUNT) && world.is_settled()
}
