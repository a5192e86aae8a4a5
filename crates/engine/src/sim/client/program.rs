//! Runs simulated client programs: `redis-cli` in all its modes, container shell scripts and workloads.
//!
//! A program makes one request at a time ([`slotlab_client_tools::cli::io`]). The world performs it with simulated connections in
//! virtual time, and resumes the program with the result.

mod operations;
mod shell_script;
mod start;
mod stdin;

use super::{ClientEvent, ClientKind};
use crate::node::commands::NON_LOCAL_KEY;
use crate::node::io::ConnId;
use crate::sim::World;
use crate::sim::entry::{Cause, EntryKind, EntrySource, Log, Trace};
use crate::sim::event_queue::Event;
use crate::sim::ids::{ClientId, EntryId};
use crate::sim::terminal::procedure::{ProcedureEnd, errors};
use crate::sim::workload::Workload;
use bytes::Bytes;
use operations::OpenOperations;
use shell_script::ContainerScript;
use slotlab_client_tools::cli::KnownError;
use slotlab_client_tools::cli::io::{
    CliAnswer, CliStep, LinkId, Output, OutputStream, Request, StepOutcome,
};
use slotlab_client_tools::client::machine::ClientInput;
use slotlab_client_tools::manager::Process;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::primitives::{Millis, Reply, Time};
use slotlab_keyspace::CommandError;
use slotlab_keyspace::commands::sort::denied_in_cluster;
use std::collections::{BTreeMap, VecDeque};

/// How long a read takes after the end of input. A real one returns at once, so a program that keeps reading spins; the
/// delay lets the simulation advance.
const READ_AT_EOF_DELAY: Millis = Millis(1000);

/// One of a program's connections.
#[derive(Clone, Debug)]
struct Link {
    conn: ConnId,
    /// The node that accepted it.
    node: Option<ContainerIx>,
    open: bool,
    replies: VecDeque<Reply>,
}

/// The kind of a program, with its state.
#[derive(Clone, Debug)]
enum ProgramKind {
    RedisCli(Box<Process>),
    Shell(Box<ContainerScript>),
    Workload(Box<Workload>),
}

impl ProgramKind {
    fn start(&mut self, now: Time) -> CliStep {
        match self {
            ProgramKind::RedisCli(process) => process.start(now),
            ProgramKind::Shell(script) => script.start(now),
            ProgramKind::Workload(workload) => workload.start(now),
        }
    }
    fn resume(&mut self, now: Time, answer: CliAnswer) -> CliStep {
        let error = match &answer {
            CliAnswer::Reply(reply) => errors(reply).find_map(known_error),
            _ => None,
        };
        let mut step = match self {
            ProgramKind::RedisCli(process) => process.resume(now, answer),
            ProgramKind::Shell(script) => script.resume(now, answer),
            ProgramKind::Workload(workload) => workload.resume(now, answer),
        };
        Output::mark_first(&mut step.output, error);
        step
    }
    fn take_reports(&mut self) -> Vec<EntryKind> {
        match self {
            ProgramKind::RedisCli(_) | ProgramKind::Shell(_) => Vec::new(),
            ProgramKind::Workload(workload) => {
                workload.take_reports().into_iter().map(EntryKind::Load).collect()
            }
        }
    }
}

/// A running program.
#[derive(Clone, Debug)]
pub(in crate::sim) struct ClientProgram {
    run: ProgramKind,
    operations: OpenOperations,
    /// The request that it is blocked on.
    pub(in crate::sim) pending_request: Option<Request>,
    links: BTreeMap<LinkId, Link>,
    /// Typed or piped input that has not been read yet.
    stdin: VecDeque<u8>,
    stdin_ended: bool,
    /// Whether it has read the end of its input.
    has_read_eof: bool,
    /// Counts requests, so that a wake-up for an earlier one is ignored.
    wake_seq: u32,
    /// The container that exits when this program does.
    pub(in crate::sim) owner: Option<ContainerIx>,
}

/// The parameters for starting a program.
struct Command<'a> {
    run: ProgramKind,
    stdin: Option<&'a str>,
    owner: Option<ContainerIx>,
}

impl World {
    /// Whether a script or `redis-cli --cluster` is running, or a container is about to run one.
    pub(crate) fn is_job_running(&self) -> bool {
        /// A script that sleeps longer than this is only keeping its container alive.
        const MAX_SLEEP: Millis = Millis::from_s(300);
        let is_job = |kind: &ClientKind| match kind {
            ClientKind::Script(job) => job.prompt().is_none(),
            ClientKind::Program(program) => match &program.run {
                ProgramKind::RedisCli(process) => matches!(**process, Process::Manager(_)),
                ProgramKind::Shell(_) => {
                    !matches!(program.pending_request, Some(Request::Sleep(span)) if MAX_SLEEP < span)
                }
                ProgramKind::Workload(_) => false,
            },
            ClientKind::Direct(_) | ClientKind::External(_) | ClientKind::Application(_) => false,
        };
        let is_due = |ix: ContainerIx| {
            let program = &self.spec.containers[usize::from(ix.0)].program;
            matches!(program, Program::Cli { .. } | Program::Shell(_))
                && self.is_up(ix)
                && self.job_of(ix).is_none()
        };
        let waits_for_input = |id| {
            let inner = self.clients.all.get(&self.clients.innermost(id)).map(|it| &it.kind);
            matches!(inner, Some(ClientKind::Program(it))
                if matches!(it.pending_request, Some(Request::ReadLine { .. } | Request::Listen { .. })))
        };
        self.clients.all.iter().any(|(id, client)| is_job(&client.kind) && !waits_for_input(*id))
            || self.container_ixs().any(is_due)
    }

    /// Whether a program waits for input with a connection whose network is gone. What it sends next is never answered.
    pub fn has_dead_connection(&self, id: ClientId) -> bool {
        let Some(ClientKind::Program(program)) =
            self.clients.all.get(&id).map(|client| &client.kind)
        else {
            return false;
        };
        let is_dead = |link: &Link| {
            link.open && self.connections.get(link.conn).is_some_and(|it| self.is_network_down(it))
        };
        matches!(program.pending_request, Some(Request::ReadLine { .. }))
            && program.links.values().any(is_dead)
    }

    fn start_program(
        &mut self,
        at: Place,
        command: Command<'_>,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) -> ClientId {
        let Command { run, stdin, owner } = command;
        let program = ClientProgram {
            run,
            operations: OpenOperations::default(),
            pending_request: None,
            links: BTreeMap::new(),
            stdin: stdin.unwrap_or("").bytes().collect(),
            stdin_ended: stdin.is_some(),
            has_read_eof: false,
            wake_seq: 0,
            owner,
        };
        let client = self.clients.add(at, ClientKind::Program(Box::new(program)));
        let now = self.now;
        if let Some(program) = self.program_mut(client) {
            let step = program.run.start(now);
            self.drive_program(client, step, &mut Trace::of(because.map(Cause::Entry), log));
        }
        client
    }

    fn program_mut(&mut self, client: ClientId) -> Option<&mut ClientProgram> {
        match &mut self.clients.all.get_mut(&client)?.kind {
            ClientKind::Program(program) => Some(program),
            ClientKind::Direct(_)
            | ClientKind::External(_)
            | ClientKind::Script(_)
            | ClientKind::Application(_) => None,
        }
    }

    /// Resumes a program with an answer.
    fn resume_program(&mut self, client: ClientId, answer: CliAnswer, trace: &mut Trace<'_>) {
        self.record_answer(client, &answer);
        let now = self.now;
        let Some(program) = self.program_mut(client) else { return };
        program.pending_request = None;
        program.wake_seq += 1;
        let step = program.run.resume(now, answer);
        self.drive_program(client, step, trace);
    }

    /// Reports a program's output and performs its requests, until one cannot be answered immediately.
    fn drive_program(&mut self, client: ClientId, mut step: CliStep, trace: &mut Trace<'_>) {
        loop {
            for output in step.output {
                self.report_output(client, output, trace);
            }
            let reports = self.program_mut(client).map(|program| program.run.take_reports());
            let reports = reports.unwrap_or_default();
            self.record_step(client, &step.outcome);
            for report in reports {
                self.log_entry(EntrySource::Client(client), report, trace);
            }
            let request = match step.outcome {
                StepOutcome::Exit(code) => return self.on_program_exit(client, code, trace),
                StepOutcome::Request(request) => request,
            };
            let Some(answer) = self.perform_request(client, &request, trace) else {
                return self.wait_for(client, request);
            };
            self.record_answer(client, &answer);
            let now = self.now;
            let Some(program) = self.program_mut(client) else { return };
            program.wake_seq += 1;
            step = program.run.resume(now, answer);
        }
    }

    /// Blocks a program until `request` is answered.
    fn wait_for(&mut self, client: ClientId, request: Request) {
        if matches!(request, Request::ReadLine { .. } | Request::ReadBytes { .. }) {
            self.end_procedure(client, ProcedureEnd::WaitsForInput);
        }
        let Some(program) = self.program_mut(client) else { return };
        program.pending_request = Some(request);
    }

    fn on_program_exit(&mut self, client: ClientId, code: i32, trace: &mut Trace<'_>) {
        let entry = self.report_exit(client, code, trace);
        let owner = self.program_mut(client).and_then(|program| program.owner);
        self.end_client(client, trace.log);
        if let Some(ix) = owner {
            let pid = self.pid(ix);
            self.process_ended(pid, code, entry, trace.log);
        }
    }

    /// Returns the answer to a request if it is immediate. Otherwise starts the work and returns `None`.
    fn perform_request(
        &mut self,
        client: ClientId,
        request: &Request,
        trace: &mut Trace<'_>,
    ) -> Option<CliAnswer> {
        let because = trace.caused_by();
        match request {
            Request::Connect { link, host, port } => {
                self.connect_link(client, *link, host, *port, because, trace.log)
            }
            Request::Call { link, argv } => {
                let link = self.program_mut(client)?.links.get(link);
                let Some(link) = link.filter(|link| link.open) else {
                    return Some(CliAnswer::Closed);
                };
                let conn = link.conn;
                self.transmit_request(conn, argv.clone(), because, trace.log);
                None
            }
            Request::Listen { link } => {
                let link = self.program_mut(client)?.links.get_mut(link);
                let Some(link) = link.filter(|link| link.open) else {
                    return Some(CliAnswer::Closed);
                };
                link.replies.pop_front().map(CliAnswer::Reply)
            }
            Request::Sleep(span) => {
                let at = self.now + *span;
                let wake_seq = self.program_mut(client)?.wake_seq;
                self.event_queue.add(at, Event::WakeProgram { client, wake_seq });
                None
            }
            Request::Resolve { host } => {
                let place = self.clients.all.get(&client)?.place;
                Some(CliAnswer::Resolved(match &self.program_mut(client)?.run {
                    ProgramKind::Shell(shell) if shell.cli().is_none() => {
                        self.resolve_for_shell(place, host)
                    }
                    _ => self.resolve(place, host).map(|ip| ip.to_string()),
                }))
            }
            Request::WriteFile { path, .. } => Some(if folder_exists(path) {
                CliAnswer::Done
            } else {
                CliAnswer::NotWritten("No such file or directory".into())
            }),
            Request::ReadLine { .. } => self.program_mut(client)?.read_line(),
            Request::ReadBytes { max_bytes, .. } => {
                let program = self.program_mut(client)?;
                if program.has_read_eof {
                    let (at, wake_seq) =
                        (self.now + READ_AT_EOF_DELAY, self.program_mut(client)?.wake_seq);
                    self.event_queue.add(at, Event::WakeProgram { client, wake_seq });
                    return None;
                }
                program.read_bytes(*max_bytes)
            }
        }
    }

    fn connect_link(
        &mut self,
        client: ClientId,
        link: LinkId,
        host: &str,
        port: i32,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) -> Option<CliAnswer> {
        let place = self.clients.all.get(&client)?.place;
        if let Some(old) = self.program_mut(client)?.links.remove(&link) {
            self.close(old.conn, because, log);
        }
        self.program_mut(client)?.operations.dialed = (self.now, None);
        if port < 0 {
            return Some(CliAnswer::NotConnected("Servname not supported for ai_socktype".into()));
        }
        // A port number is truncated to 16 bits, as in C.
        let to = match self.resolve_for_client(place, host, port as u16) {
            Ok(to) => to,
            Err(error) => return Some(CliAnswer::NotConnected(error.into())),
        };
        let conn = self.dial_for_client(client, place, to, because, log);
        let new_link = Link { conn, node: None, open: false, replies: VecDeque::new() };
        self.program_mut(client)?.links.insert(link, new_link);
        self.program_mut(client)?.operations.dialed.1 = Some(to);
        None
    }

    pub(in crate::sim) fn handle_program_event(
        &mut self,
        client: ClientId,
        conn: ConnId,
        event: ClientEvent<'_>,
        trace: &mut Trace<'_>,
    ) {
        let node = matches!(event, ClientEvent::Connected).then(|| self.accepting_node(conn));
        let Some(program) = self.program_mut(client) else { return };
        let Some((&id, link)) = program.links.iter_mut().find(|(_, link)| link.conn == conn) else {
            return;
        };
        match event {
            ClientEvent::Connected => (link.open, link.node) = (true, node.flatten()),
            ClientEvent::Failed(_) | ClientEvent::Closed => link.open = false,
            ClientEvent::Reply(ref reply, _) => link.replies.push_back(reply.clone()),
            ClientEvent::Stream => return,
        }
        let answer = match (&program.pending_request, event) {
            (Some(Request::Connect { link, .. }), ClientEvent::Connected) if *link == id => {
                CliAnswer::Connected
            }
            (Some(Request::Connect { link, .. }), ClientEvent::Failed(why)) if *link == id => {
                CliAnswer::NotConnected(why.to_string())
            }
            (Some(Request::Call { link, .. } | Request::Listen { link }), ClientEvent::Closed)
                if *link == id =>
            {
                CliAnswer::Closed
            }
            (
                Some(Request::Call { link, .. } | Request::Listen { link }),
                ClientEvent::Reply(..),
            ) if *link == id => {
                let next = program.links.get_mut(&id).and_then(|link| link.replies.pop_front());
                next.map_or(CliAnswer::Closed, CliAnswer::Reply)
            }
            _ => return,
        };
        self.resume_program(client, answer, trace);
    }

    pub(in crate::sim) fn wake_program(
        &mut self,
        client: ClientId,
        wake_seq: u32,
        log: &mut dyn Log,
    ) {
        self.wake_script(client, wake_seq, log);
        let trace = &mut Trace::of(Some(Cause::Tick), log);
        if self.application_mut(client).is_some() {
            self.step_application(client, ClientInput::Timer(wake_seq), trace);
        } else if self.program_mut(client).is_some_and(|program| program.wake_seq == wake_seq) {
            self.resume_program(client, CliAnswer::Done, trace);
        }
    }

    pub(in crate::sim) fn type_line(
        &mut self,
        client: ClientId,
        line: &str,
        entry: EntryId,
        log: &mut dyn Log,
    ) {
        let Some(program) = self.program_mut(client) else { return };
        program.stdin.extend(line.bytes());
        program.stdin.push_back(b'\n');
        let answer = match program.pending_request {
            Some(Request::ReadLine { .. }) => program.read_line(),
            Some(Request::ReadBytes { max_bytes, .. }) => program.read_bytes(max_bytes),
            _ => None,
        };
        if let Some(answer) = answer {
            self.resume_program(client, answer, &mut Trace::after(entry, log));
        }
    }

    /// Handles Ctrl-C: interrupts a program that listens, and otherwise ends it with exit code 130.
    pub(in crate::sim) fn interrupt(
        &mut self,
        client: ClientId,
        entry: EntryId,
        log: &mut dyn Log,
    ) {
        let trace = &mut Trace::after(entry, log);
        if self.application_mut(client).is_none() {
            let Some(program) = self.program_mut(client) else { return };
            if let Some(Request::Listen { .. }) = program.pending_request {
                return self.resume_program(client, CliAnswer::Interrupted, trace);
            }
        }
        let output = Output::new(OutputStream::Stdout, Bytes::from_static(b"^C\n"));
        self.log_entry(EntrySource::Client(client), EntryKind::Output(output), trace);
        self.on_program_exit(client, 130, trace);
    }
}

/// Redis gives these errors no code of their own, so an error reply is compared with what the command defines.
fn known_error(error: &str) -> Option<KnownError> {
    if error == CommandError::ClusterOff.to_string() {
        Some(KnownError::ClusterDisabled)
    } else if ["BY", "GET"].iter().any(|option| error.starts_with(&denied_in_cluster(option))) {
        Some(KnownError::SortPattern)
    } else {
        error.starts_with(NON_LOCAL_KEY).then_some(KnownError::ScriptKeys)
    }
}

/// Whether a file's directory exists. Written files are not stored, because nothing reads them.
fn folder_exists(path: &str) -> bool {
    let folder = path.rsplit_once('/').map_or(".", |(folder, _)| folder);
    ["", ".", "/data", "/tmp"].contains(&folder)
}
