//! Tracks the progress and errors of a procedure: a whole shell script that runs on the host without input.
//!
//! Invariant: a procedure ends at the first thing that is not simulated, even if the script handles the error.

use super::baseline::{Baseline, ProjectSource};
use super::unmodelled::Unmodelled;
use crate::sim::World;
use crate::sim::ids::ClientId;
use slotlab_client_tools::cli::io::{CliAnswer, Output, OutputPart, OutputStream};
use slotlab_client_tools::compose::{Caller, Files, LoadedProject};
use slotlab_client_tools::shell::data_files::data_pattern;
use slotlab_client_tools::shell::{Observation, Position, SyscallResult};
use slotlab_common::model::action::{Action, Place, ScriptMode};
use slotlab_common::primitives::{Millis, Reply, Time};
use std::collections::BTreeMap;
use std::slice;
use std::sync::Arc;

/// The longest simulated time that a procedure may take.
pub const MAX_DURATION: Millis = Millis::from_s(30 * 60);
/// The most programs and sleeps that it may start.
pub const MAX_CALLS: u64 = 50_000;
/// The most characters of a message that are kept.
const MAX_MESSAGE: usize = 300;
/// The text in every error with which a server or `redis-cli` rejects an unsimulated feature. A RESP error has no other
/// field to mark that.
const NOT_SIMULATED: &str = " not simulated";

/// Why a procedure ended.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum ProcedureEnd {
    /// It exited with this code and this last message.
    Exited(i32, Option<OutputPart>),
    /// It reached this command or construct, which is not simulated.
    NotSimulated(String),
    /// It asked for input.
    WaitsForInput,
    /// It exceeded a limit on time, calls or steps.
    LimitExceeded,
}

/// The state of the procedure that was started last.
#[derive(Clone, Debug)]
pub struct Procedure {
    /// How many programs and sleeps it has started.
    pub calls: u64,
    /// Its current position in the script, or where it ended.
    pub position: Position,
    /// By line number, the first error whose exit status the script does not test.
    pub warnings: BTreeMap<u32, OutputPart>,
    /// Whether it has tried to reach a server.
    pub has_connected: bool,
    /// The number of server responses that its programs have received.
    pub(super) response_count: u64,
    pub(super) last_write: Position,
    /// The arguments of the program call that is not simulated.
    pub(super) unsupported_args: Vec<String>,
    /// The first step whose real effect may differ from the simulated one, with its line number.
    pub(super) unmodelled: Option<(u32, Unmodelled)>,
    pub(super) baseline: Option<Arc<Baseline>>,
    /// The source files of each container that it has created, by container name.
    pub(super) sources: BTreeMap<String, Arc<ProjectSource>>,
    pub(super) client: ClientId,
    deadline: Time,
    end: Option<ProcedureEnd>,
    /// The last lines of standard output and standard error since the last call began.
    output: [Option<OutputPart>; 2],
    /// The first error that the running redis-cli got.
    error: Option<String>,
    /// A redirection that it has not followed.
    redirection: Option<String>,
}

/// The last line of a text that is not blank.
fn last_line(text: &str) -> Option<String> {
    let line = text.lines().map(str::trim).rfind(|line| !line.is_empty())?;
    Some(line.chars().take(MAX_MESSAGE).collect())
}

/// The last note, or line that is not blank.
fn last_part(parts: &[OutputPart]) -> Option<OutputPart> {
    parts.iter().rev().find_map(|part| match part {
        OutputPart::Text(text) => last_line(text).map(OutputPart::Text),
        OutputPart::Note(_) => Some(part.clone()),
    })
}

/// The errors in a reply, also among the results of a transaction.
pub(in crate::sim) fn errors(reply: &Reply) -> impl Iterator<Item = &str> {
    let all = match reply {
        Reply::Array(items) => &items[..],
        _ => slice::from_ref(reply),
    };
    all.iter().filter_map(Reply::as_error)
}

impl Procedure {
    /// The action that starts one: a script job whose input is closed.
    pub fn action(text: &str) -> Action {
        let (line, mode) = (text.to_owned(), ScriptMode::Procedure);
        Action::Script { at: Place::Host, line, mode }
    }

    /// Why it has ended by `now`, if it has.
    pub fn end(&self, now: Time) -> Option<&ProcedureEnd> {
        let is_over = self.deadline <= now || MAX_CALLS < self.calls;
        self.end.as_ref().or(is_over.then_some(&ProcedureEnd::LimitExceeded))
    }

    /// The project files that a container was created from.
    pub(super) fn source(&self, name: &str) -> Option<&Arc<ProjectSource>> {
        self.sources
            .get(name)
            .or_else(|| Some(&self.baseline.as_ref().filter(|it| it.defines(name))?.source))
    }

    fn last_message(&self) -> Option<OutputPart> {
        let error = self.error.clone().map(OutputPart::Text);
        [&self.output[1], &error, &self.output[0]].into_iter().find_map(Option::clone)
    }

    pub(super) fn begin_call(&mut self) {
        self.calls += 1;
        (self.output, self.error, self.redirection) = Default::default();
    }
}

impl World {
    /// The procedure that was started last.
    pub fn procedure(&self) -> Option<&Procedure> {
        self.terminal.procedure.as_ref()
    }

    /// Starts tracking a procedure, which will be the next client to be created.
    #[inline(never)]
    pub(super) fn begin_procedure(&mut self) {
        let session = self.host_session();
        let files = self.project_files(&session, &[], "");
        let baseline =
            Baseline::read(self.caller(session.environment()), files, &self.spec).map(Arc::new);
        if let Some(baseline) = baseline.as_ref().filter(|it| it.running != *self.spec) {
            self.replace_spec(baseline.running.clone());
        }
        Arc::make_mut(&mut self.terminal).procedure = Some(Procedure {
            calls: 0,
            response_count: 0,
            last_write: Position::default(),
            unsupported_args: Vec::new(),
            unmodelled: None,
            baseline,
            sources: BTreeMap::new(),
            position: Position::default(),
            warnings: BTreeMap::new(),
            has_connected: false,
            client: ClientId(self.clients.next_id()),
            deadline: self.now + MAX_DURATION,
            end: None,
            output: Default::default(),
            error: None,
            redirection: None,
        });
    }

    /// Reads the project for a client's Docker command.
    pub(super) fn read_for_client(
        &self,
        client: ClientId,
        caller: &Caller,
        files: &Files,
    ) -> LoadedProject {
        let mut project = self.read_added_project(caller, files);
        let baseline = self.procedure_of(client).and_then(|it| it.baseline.as_ref());
        if let Some((baseline, spec)) = baseline.zip(project.spec.as_mut()) {
            baseline.merge_into(spec);
        }
        project
    }

    /// A client and the scripts that started it.
    pub(super) fn ancestors(&self, client: ClientId) -> impl Iterator<Item = ClientId> {
        std::iter::successors(Some(client), |it| self.clients.parents.get(it).copied())
    }

    /// The procedure that a client is, or was started by.
    pub(super) fn procedure_of(&self, client: ClientId) -> Option<&Procedure> {
        self.procedure().filter(|it| self.ancestors(client).last() == Some(it.client))
    }

    /// The procedure that a client belongs to, mutably, unless it has ended.
    pub(super) fn running_procedure(&mut self, client: ClientId) -> Option<&mut Procedure> {
        self.procedure_of(client).filter(|it| it.end(self.now).is_none())?;
        Arc::make_mut(&mut self.terminal).procedure.as_mut()
    }

    /// Ends the procedure of a client, if it has one.
    pub(in crate::sim) fn end_procedure(&mut self, client: ClientId, end: ProcedureEnd) {
        if let Some(procedure) = self.running_procedure(client) {
            procedure.end = Some(end);
        }
    }

    /// Ends a client's procedure because it reached something that is refused, skipped or only approximated.
    pub(super) fn note_unsupported(&mut self, client: ClientId, what: &str) {
        let what = what.replace('\n', " ");
        self.end_procedure(
            client,
            ProcedureEnd::NotSimulated(last_line(&what).unwrap_or_default()),
        );
    }

    /// Records a step whose real effect may differ from the simulated one. The procedure continues.
    pub(super) fn note_unmodelled(&mut self, what: Unmodelled) {
        let Some(client) = self.procedure().map(|it| it.client) else { return };
        let Some(procedure) = self.running_procedure(client) else { return };
        procedure.unmodelled.get_or_insert((procedure.position.line, what));
    }

    /// Ends a client's procedure because it changed a file in a way that no simulated server sees.
    pub(super) fn note_unsupported_write(&mut self, client: ClientId, path: &str) {
        let Some(job) = self.job(client) else { return };
        let position = job.run.observation().last_write;
        let Some(procedure) = self.running_procedure(client) else { return };
        if procedure.client == client {
            procedure.position = position;
        }
        self.note_unsupported(client, &format!("> {path}"));
    }

    /// Whether one of these scripts tests the status of the program that it waits for.
    fn is_tested(&self, mut scripts: impl Iterator<Item = ClientId>) -> bool {
        scripts.any(|client| self.job(client).is_some_and(|job| job.run.observation().is_tested))
    }

    /// Records a script's position and errors each time it pauses for a call or exits.
    #[inline(never)]
    pub(super) fn observe_script(&mut self, client: ClientId) {
        let Some(job) = self.job(client) else { return };
        let Observation { position, last_write, unsupported, errors, .. } =
            job.run.observation().clone();
        let is_tested = self.is_tested(self.ancestors(client).skip(1));
        for (_, error) in errors.iter().filter(|_| !is_tested) {
            self.record_script_error(client, 1, last_part(slice::from_ref(error)));
        }
        let Some(is_top) = self.procedure_of(client).map(|it| it.client == client) else { return };
        let Some(pattern) = self.job(client).map(|it| data_pattern(&it.run)) else { return };
        let Some(procedure) = self.running_procedure(client) else { return };
        if let Some((line, path)) = pattern {
            let line = if is_top { line } else { procedure.position.line };
            procedure.unmodelled.get_or_insert((line, Unmodelled::File(path)));
        }
        if is_top {
            procedure.last_write = last_write;
            procedure.position = unsupported.as_ref().map_or(position, |it| it.0);
        }
        for (line, error) in errors.iter().filter(|_| !is_tested) {
            let line = if is_top { *line } else { procedure.position.line };
            let text =
                || last_part(slice::from_ref(error)).unwrap_or(OutputPart::Text(String::new()));
            procedure.warnings.entry(line).or_insert_with(text);
        }
        if let Some((_, what)) = unsupported {
            self.note_unsupported(client, &what);
        }
    }

    /// Records the failure, if any, of the program that a script waited for.
    #[inline(never)]
    pub(super) fn observe_result(&mut self, client: ClientId, result: Option<&SyscallResult>) {
        let Some(SyscallResult::Ended { code, stderr, .. }) = result else { return };
        let (code, is_tested) = (*code, self.is_tested(self.ancestors(client)));
        if code != 0 && !is_tested {
            self.record_script_error(client, code, last_part(stderr));
        }
        let Some(procedure) = self.running_procedure(client) else { return };
        let refusal = procedure.error.take().or(procedure.redirection.take()).map(OutputPart::Text);
        let failure = || last_part(stderr).or_else(|| procedure.last_message());
        let Some(text) = (code != 0).then(failure).flatten().or(refusal).filter(|_| !is_tested)
        else {
            return;
        };
        procedure.warnings.entry(procedure.position.line).or_insert(text);
    }

    #[inline(never)]
    pub(super) fn observe_output(&mut self, client: ClientId, output: &Output) {
        let (is_error, is_cli) = (output.stream == OutputStream::Stderr, !self.is_script(client));
        let Some(procedure) = self.running_procedure(client) else { return };
        let Some(last) = last_part(&output.parts()) else { return };
        if is_error
            && is_cli
            && let OutputPart::Text(line) = &last
            && line.contains(NOT_SIMULATED)
        {
            procedure.end = Some(ProcedureEnd::NotSimulated(subject(line)));
        }
        procedure.output[usize::from(is_error)] = Some(last);
    }

    /// Records a server's response to a program. `is_command` is true if it answers one of the script's own commands.
    #[inline(never)]
    pub(in crate::sim) fn observe_response(
        &mut self,
        client: ClientId,
        answer: &CliAnswer,
        is_command: bool,
    ) {
        let Some(procedure) = self.running_procedure(client) else { return };
        procedure.has_connected = true;
        procedure.response_count += 1;
        match answer {
            CliAnswer::Reply(reply) => {
                procedure.redirection = None;
                for error in errors(reply) {
                    if error.contains(NOT_SIMULATED) {
                        procedure.end = Some(ProcedureEnd::NotSimulated(subject(error)));
                    } else if is_command && matches!(error.split(' ').next(), Some("MOVED" | "ASK"))
                    {
                        procedure.redirection = last_line(error);
                    } else if is_command && procedure.error.is_none() {
                        procedure.error = last_line(error);
                    }
                }
            }
            CliAnswer::NotConnected(why) if is_command => procedure.error = last_line(why),
            _ => {}
        }
    }

    #[inline(never)]
    pub(super) fn observe_exit(&mut self, client: ClientId, code: i32) {
        let Some(procedure) = self.procedure_of(client) else { return };
        if procedure.client != client {
            // A server does not read what a shell writes into its container.
            let Some(job) = self.job(client) else { return };
            let (before, after) = (job.before.files(), job.run.session().files());
            let mut paths =
                before.keys().chain(after.keys()).filter(|path| !path.starts_with("/tmp/"));
            let Some(path) = paths.find(|path| before.get(*path) != after.get(*path)).cloned()
            else {
                return;
            };
            return self.note_unsupported_write(client, &path);
        }
        let Some(procedure) = self.running_procedure(client) else { return };
        // The error that ended the script is its exit message, not a warning.
        let error =
            (code != 0).then(|| procedure.warnings.remove(&procedure.position.line)).flatten();
        let message = procedure.output[1].clone().or(error).or_else(|| procedure.last_message());
        procedure.end = Some(ProcedureEnd::Exited(code, message));
    }
}

/// Extracts from an error message the name of what is not simulated.
fn subject(error: &str) -> String {
    let subject = error.split(NOT_SIMULATED).next().unwrap_or(error).trim_start_matches("ERR ");
    last_line(subject.trim_end_matches(" is").trim_end_matches(" are")).unwrap_or_default()
}
