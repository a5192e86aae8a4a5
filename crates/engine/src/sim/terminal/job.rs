//! Runs a shell command line as a client of the world, suspending it whenever it waits for time, a program, Docker or
//! input.

use super::child::Child;
use super::docker::task::DockerTask;
use super::files::DataFile;
use super::procedure::ProcedureEnd;
use super::{Outcome, Spawn};
use crate::sim::client::ClientKind;
use crate::sim::entry::{Cause, EntryKind, EntrySource, Log, Trace};
use crate::sim::event_queue::Event;
use crate::sim::ids::{ClientId, EntryId};
use crate::sim::{AwaitedInput, World};
use slotlab_client_tools::cli::{KnownError, Note, Output, OutputPart, OutputStream};
use slotlab_client_tools::shell::TerminalLine;
use slotlab_client_tools::shell::{
    Pause, ScriptRun, ShellSession, Syscall, SyscallResult, program,
};
use slotlab_common::model::action::{Place, ScriptMode};
use slotlab_common::model::start::StartCommand;
use slotlab_common::primitives::{Millis, Time};

/// The minimum duration of a program, so that a loop cannot stall virtual time.
const MIN_RUN_TIME: Millis = Millis(1);
/// The process startup time added to each program of a procedure, so that a loop that polls without `sleep` makes
/// progress.
const PROCESS_TIME: Millis = Millis(5);
/// How often a script checks whether a Docker command has finished.
const POLL_INTERVAL: Millis = Millis(10);

/// A running command line.
#[derive(Clone, Debug)]
pub(in crate::sim) struct ScriptJob {
    pub(super) run: ScriptRun,
    /// The shell session before the line's changes.
    pub(super) before: ShellSession,
    /// The servers' files that the line can see and delete.
    pub(super) data_files: Vec<DataFile>,
    pub(super) tty: bool,
    /// Whether the user typed it, so that its variables and directory persist.
    pub(super) is_typed: bool,
    pub(super) began: Time,
    waiting: Waiting,
    /// The error in the result of its last program, which marks the output that it prints next.
    error: Option<KnownError>,
    /// Counts wake-ups, so that one for an earlier wait is ignored.
    wake_seq: u32,
}

#[derive(Clone, Debug)]
enum Waiting {
    /// A timer. The script continues with this result when it fires.
    Timer(SyscallResult),
    Child(Child),
    Task(Box<DockerTask>),
    /// A line of input, at this prompt.
    Line(String),
    Nothing,
}

impl ScriptJob {
    /// The time at which an enclosing `timeout` command expires.
    fn deadline(&self) -> Option<Time> {
        Some(Time(self.began.0.saturating_add(self.run.observation().deadline_us?)))
    }

    /// What the script itself waits for on a terminal.
    pub(in crate::sim) fn awaited_input(&self) -> Option<AwaitedInput> {
        self.prompt().map(|_| match self.run.call().reads {
            TerminalLine::Answer => AwaitedInput::Answer,
            TerminalLine::Command => AwaitedInput::ShellCommand,
            TerminalLine::Continuation => AwaitedInput::Command,
        })
    }

    /// The prompt, if the script itself is waiting for a line of input.
    pub(in crate::sim) fn prompt(&self) -> Option<&str> {
        match &self.waiting {
            Waiting::Line(prompt) => Some(prompt),
            Waiting::Timer(_) | Waiting::Child(_) | Waiting::Task(_) | Waiting::Nothing => None,
        }
    }
}

impl World {
    /// Whether a client is a line of the terminal's shell that still runs.
    pub fn is_script(&self, client: ClientId) -> bool {
        self.clients.all.get(&client).is_some_and(|it| matches!(it.kind, ClientKind::Script(_)))
    }

    pub(super) fn job(&self, client: ClientId) -> Option<&ScriptJob> {
        match &self.clients.all.get(&client)?.kind {
            ClientKind::Script(job) => Some(job),
            ClientKind::Direct(_)
            | ClientKind::Program(_)
            | ClientKind::External(_)
            | ClientKind::Application(_) => None,
        }
    }

    pub(super) fn job_mut(&mut self, client: ClientId) -> Option<&mut ScriptJob> {
        match &mut self.clients.all.get_mut(&client)?.kind {
            ClientKind::Script(job) => Some(job),
            ClientKind::Direct(_)
            | ClientKind::Program(_)
            | ClientKind::External(_)
            | ClientKind::Application(_) => None,
        }
    }

    pub(in crate::sim) fn copy_files(
        &mut self,
        files: &[(String, Option<String>)],
        is_mounted: bool,
    ) {
        self.terminal_mut().is_mounted |= is_mounted;
        let files: Vec<_> = files.iter().map(|(path, text)| (&**path, text.as_deref())).collect();
        self.copy_to_host(&files);
    }

    /// Starts a command line in the terminal's shell.
    pub(in crate::sim) fn start_script(
        &mut self,
        at: Place,
        line: &str,
        mode: ScriptMode,
        entry: EntryId,
        log: &mut dyn Log,
    ) -> Option<ClientId> {
        let spawn = Spawn {
            at,
            argv: vec!["eval".to_owned(), line.replace("\r\n", "\n")],
            input: None,
            tty: mode == ScriptMode::Terminal,
            variables: Default::default(),
            folder: None,
            ends_container: None,
        };
        let procedure = (mode == ScriptMode::Procedure).then_some(line);
        if procedure.is_some() {
            self.begin_procedure();
        }
        let client = self.add_script(&spawn, procedure.is_none());
        self.terminal_mut().latest_procedure = procedure.map(|_| client);
        if let Some(text) = procedure {
            self.job_mut(client)?.run.set_procedure(text);
        }
        self.advance(client, None, &mut Trace::after(entry, log));
        Some(client)
    }

    fn add_script(&mut self, spawn: &Spawn, is_typed: bool) -> ClientId {
        let (mut session, start) = self.open_session(spawn.at);
        let data_files = self.show_data_files(spawn.at, &mut session);
        spawn.variables.iter().for_each(|(name, value)| session.export(name, value));
        if let Some(folder) = &spawn.folder {
            session.set_folder(folder);
        }
        if let Some(code) = self.last_exit_code.take().filter(|_| is_typed) {
            session.set_status(code);
        }
        let start = StartCommand { argv: spawn.argv.clone(), ..start };
        let run = ScriptRun::in_session(&session, start, spawn.input.as_deref());
        let job = ScriptJob {
            run,
            before: session,
            data_files,
            tty: spawn.tty,
            is_typed,
            waiting: Waiting::Nothing,
            error: None,
            began: self.now,
            wake_seq: 0,
        };
        self.clients.add(spawn.at, ClientKind::Script(Box::new(job)))
    }

    /// Runs a script until it waits or ends.
    pub(super) fn advance(
        &mut self,
        client: ClientId,
        mut answer: Option<SyscallResult>,
        trace: &mut Trace<'_>,
    ) {
        let now = self.now;
        self.observe_result(client, answer.as_ref());
        while !self.stop_ended_procedure(client, trace)
            && let Some(job) = self.job_mut(client)
        {
            job.waiting = Waiting::Nothing;
            if let Some(answer) = answer.take() {
                job.run.side_effects().elapsed_us = now.micros_since(job.began);
                job.run.answer(answer);
            }
            let pause = job.run.resume();
            let mut printed = job.run.take_printed();
            Output::mark_first(&mut printed, job.error.take());
            for output in printed {
                self.report_output(client, output, trace);
            }
            self.observe_script(client);
            self.apply_data_file_changes(client, trace);
            if self.stop_ended_procedure(client, trace) {
                return;
            }
            answer = match pause {
                Pause::Syscall(call) => self.system_call(client, call, trace),
                Pause::Ended(code) => return self.exit_script(client, code, trace),
                Pause::LimitExceeded => {
                    self.end_procedure(client, ProcedureEnd::LimitExceeded);
                    return self.exit_script(client, 1, trace);
                }
            };
            if answer.is_none() {
                return self.schedule_timeout(client);
            }
            self.observe_result(client, answer.as_ref());
        }
    }

    /// Exits a script if its procedure has ended. Returns whether it did.
    fn stop_ended_procedure(&mut self, client: ClientId, trace: &mut Trace<'_>) -> bool {
        let Some(end) = self.procedure_of(client).and_then(|it| it.end(self.now)) else {
            return false;
        };
        if let ProcedureEnd::NotSimulated(kind) = end
            && !self.clients.parents.contains_key(&client)
        {
            self.show_note(client, Note::not_simulated(kind), trace);
        }
        self.exit_script(client, 1, trace);
        true
    }

    /// Wakes a script at the limit of `timeout`, unless it has a timer already.
    fn schedule_timeout(&mut self, client: ClientId) {
        if let Some(job) = self.job_mut(client)
            && let Some(at) = job.deadline()
            && !matches!(job.waiting, Waiting::Timer(_) | Waiting::Task(_))
        {
            job.wake_seq += 1;
            let wake_seq = job.wake_seq;
            self.event_queue.add(at.max(self.now), Event::WakeProgram { client, wake_seq });
        }
    }

    /// Performs a script's system call. Returns the result if it is immediate, otherwise suspends the script.
    fn system_call(
        &mut self,
        client: ClientId,
        call: Syscall,
        trace: &mut Trace<'_>,
    ) -> Option<SyscallResult> {
        let place = self.clients.all.get(&client)?.place;
        if !matches!(call, Syscall::Now | Syscall::Resolve(_))
            && let Some(procedure) = self.running_procedure(client)
        {
            procedure.begin_call();
        }
        let probe = match call {
            Syscall::Now => return Some(SyscallResult::Time(self.now)),
            Syscall::Resolve(name) => {
                return Some(SyscallResult::Resolved(self.resolve_for_shell(place, &name)));
            }
            Syscall::Sleep(span) => {
                self.wait(
                    client,
                    Waiting::Timer(SyscallResult::Done(true)),
                    span.max(MIN_RUN_TIME),
                );
                return None;
            }
            Syscall::Unknown(name) => {
                let outcome = self.run_program(client, place, &name, trace.log)?;
                return self.take_outcome(client, outcome, trace);
            }
            // An interactive shell leaves `redis-cli` and servers to `Syscall::Unknown`.
            Syscall::BlockForever | Syscall::Cli { .. } | Syscall::Serve { .. } => return None,
            Syscall::Ping(host) => ["ping", "-c", "1", &host].map(str::to_owned),
            Syscall::ProbePort { host, port } => {
                ["nc", "-z", &host, &port.to_string()].map(str::to_owned)
            }
        };
        if self.await_child(client, Child { is_probe: true, ..Child::default() }) {
            self.start_probe(place, probe.into(), trace.log);
        }
        None
    }

    /// Returns a program's result if the script can continue at once. Otherwise suspends the script.
    fn take_outcome(
        &mut self,
        client: ClientId,
        outcome: Outcome,
        trace: &mut Trace<'_>,
    ) -> Option<SyscallResult> {
        match outcome {
            Outcome::Ended(result) if self.procedure_of(client).is_some() => {
                self.wait(client, Waiting::Timer(result), PROCESS_TIME)
            }
            Outcome::Ended(result) => return Some(result),
            Outcome::Reported(result, error) => {
                self.job_mut(client)?.error = Some(error);
                return self.take_outcome(client, Outcome::Ended(result), trace);
            }
            Outcome::Prompt(prompt) => {
                self.end_procedure(client, ProcedureEnd::WaitsForInput);
                self.job_mut(client)?.waiting = Waiting::Line(prompt);
            }
            Outcome::Task(task) => self.wait(client, Waiting::Task(Box::new(task)), POLL_INTERVAL),
            Outcome::Spawn(spawn) => {
                // Docker reads all of its input, whether or not the program in the container does.
                let consumes_input = spawn.at != self.clients.all.get(&client)?.place
                    && spawn.input.as_ref().is_some_and(|it| !it.is_empty());
                self.job_mut(client)?.run.side_effects().consumed_input = consumes_input;
                let shown = self.job_mut(client)?.run.call().to_terminal;
                let ends_container = spawn.ends_container.map(|removes| (spawn.at, removes));
                if let Some((Place::Container(ix), _)) = ends_container {
                    self.terminal_mut().one_offs.insert(ix);
                }
                if !self.await_child(client, Child { shown, ends_container, ..Child::default() }) {
                    return None;
                }
                if program(&spawn.argv[0]) == "redis-cli" {
                    self.record_cli_call(client, &spawn);
                    self.start_cli(&spawn, trace.caused_by(), trace.log);
                } else {
                    let child = self.add_script(&spawn, false);
                    self.advance(child, None, trace);
                }
            }
        }
        None
    }

    /// Suspends a script until the next client to be created, which becomes its child, exits.
    fn await_child(&mut self, client: ClientId, child: Child) -> bool {
        let since = self.now;
        let Some(job) = self.job_mut(client) else { return false };
        job.waiting = Waiting::Child(Child { since, ..child });
        self.clients.parents.insert(ClientId(self.clients.next_id()), client);
        true
    }

    fn wait(&mut self, client: ClientId, waiting: Waiting, span: Millis) {
        let now = self.now;
        let Some(job) = self.job_mut(client) else { return };
        let at = job.deadline().map_or(now + span, |at| at.clamp(now, now + span));
        (job.waiting, job.wake_seq) = (waiting, job.wake_seq + 1);
        let wake_seq = job.wake_seq;
        self.event_queue.add(at, Event::WakeProgram { client, wake_seq });
    }

    pub(in crate::sim) fn wake_script(
        &mut self,
        client: ClientId,
        wake_seq: u32,
        log: &mut dyn Log,
    ) {
        let now = self.now;
        let Some(job) = self.job_mut(client).filter(|job| job.wake_seq == wake_seq) else { return };
        if job.deadline().is_some_and(|at| at <= now) {
            if matches!(job.waiting, Waiting::Child(_)) {
                return self.end_script(client, log);
            }
            job.waiting = Waiting::Timer(SyscallResult::Done(false));
        }
        let trace = &mut Trace::of(Some(Cause::Tick), log);
        let answer = match std::mem::replace(&mut job.waiting, Waiting::Nothing) {
            Waiting::Timer(answer) => {
                job.run.extend_budget();
                Some(answer)
            }
            Waiting::Task(task) => {
                let outcome = self.poll_task(*task, trace.log);
                if matches!(outcome, Outcome::Ended(_) | Outcome::Reported(..)) {
                    self.refresh_data_files(client);
                }
                self.take_outcome(client, outcome, trace)
            }
            Waiting::Child(_) | Waiting::Line(_) | Waiting::Nothing => None,
        };
        if answer.is_some() {
            self.advance(client, answer, trace);
        }
    }

    pub(super) fn show_note(&mut self, client: ClientId, note: Note, trace: &mut Trace<'_>) {
        let output = Output::from_parts(OutputStream::Stderr, &[OutputPart::Note(note)]);
        self.report_output(client, output, trace);
    }

    /// Sends a program's output to the log, or to the script that started it.
    pub(in crate::sim) fn report_output(
        &mut self,
        client: ClientId,
        output: Output,
        trace: &mut Trace<'_>,
    ) {
        self.observe_output(client, &output);
        let Some(&parent) = self.clients.parents.get(&client) else {
            self.log_entry(EntrySource::Client(client), EntryKind::Output(output), trace);
            return;
        };
        let Some(ScriptJob { waiting: Waiting::Child(child), error, .. }) = self.job_mut(parent)
        else {
            return;
        };
        let stream = usize::from(output.stream == OutputStream::Stderr);
        if child.shown[stream] {
            self.report_output(parent, output, trace);
        } else {
            // A pipe passes standard output on, whereas captured errors are usually discarded.
            *error = error.or(output.error.filter(|_| output.stream == OutputStream::Stdout));
            child.capture(output);
        }
    }

    /// Sends a program's exit code to the log, or to the script that started it.
    pub(in crate::sim) fn report_exit(
        &mut self,
        client: ClientId,
        code: i32,
        trace: &mut Trace<'_>,
    ) -> Option<EntryId> {
        let Some(parent) = self.clients.parents.remove(&client) else {
            if !self.is_script(client) && self.clients.owner(client).is_none() {
                self.last_exit_code = Some(code);
            }
            return Some(self.log_entry(
                EntrySource::Client(client),
                EntryKind::Ended(code),
                trace,
            ));
        };
        let job = self.job_mut(parent)?;
        let Waiting::Child(child) = std::mem::replace(&mut job.waiting, Waiting::Nothing) else {
            return None;
        };
        let span = match self.procedure_of(parent) {
            Some(_) => PROCESS_TIME,
            None if child.since == self.now => MIN_RUN_TIME,
            None => Millis(0),
        };
        let ends_container = child.ends_container;
        self.wait(parent, Waiting::Timer(child.into_result(code)), span);
        if let Some((Place::Container(ix), removes)) = ends_container {
            self.end_client(client, trace.log);
            self.end_one_off(ix, code, removes, trace.log);
        }
        None
    }

    pub(super) fn exit_script(&mut self, client: ClientId, code: i32, trace: &mut Trace<'_>) {
        self.observe_exit(client, code);
        self.save_session(client, code);
        self.report_exit(client, code, trace);
        self.end_client(client, trace.log);
    }

    /// Ends the program that a script is waiting for, because the script is ending.
    pub(in crate::sim) fn end_script(&mut self, client: ClientId, log: &mut dyn Log) {
        let child = self.clients.parents.iter().find(|(_, parent)| **parent == client);
        if let Some((&child, _)) = child {
            self.report_exit(child, 130, &mut Trace::of(None, log));
            self.end_client(child, log);
        }
    }
}
