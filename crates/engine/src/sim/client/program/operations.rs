//! Records a client program's requests as operations in the history.
//!
//! The program reports which command it is executing. Each send of that command is an attempt of one operation, and so
//! is each failure to connect meanwhile. Any other request is a separate auxiliary operation.

use super::{ClientProgram, ProgramKind};
use crate::sim::history::{AttemptId, ClientKind, OperationId, Response, is_data_command};
use crate::sim::ids::ClientId;
use crate::sim::{AwaitedInput, World};
use slotlab_client_tools::cli::io::{CliAnswer, Request, StepOutcome};
use slotlab_client_tools::manager::Process;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Argv, Time};
use std::net::SocketAddrV4;

/// The operations of a program that have not ended.
#[derive(Clone, Debug, Default)]
pub(super) struct OpenOperations {
    /// The operation of the program's current command, with that command.
    current: Option<(OperationId, Argv)>,
    /// Whether the current command was sent at least once.
    was_sent: bool,
    /// The request that waits for its reply.
    call: Option<AttemptId>,
    /// When it began to open its last connection, and to which address.
    pub(super) dialed: (Time, Option<SocketAddrV4>),
}

impl ProgramKind {
    fn cli(&self) -> Option<&Process> {
        match self {
            ProgramKind::RedisCli(process) => Some(process),
            ProgramKind::Shell(script) => script.cli(),
            ProgramKind::Workload(_) => None,
        }
    }

    /// The command of `--cluster call`.
    fn call_command(&self) -> Option<&[String]> {
        if let Process::Manager(manager) = self.cli()? { manager.call_command() } else { None }
    }

    /// Whether an answer belongs to the user's own command. `--cluster call` sends it to every node, so `MOVED` and
    /// `READONLY` errors do not count.
    fn is_own_answer(&self, answer: &CliAnswer) -> bool {
        let is_failure = |it: &str| !it.starts_with("MOVED") && !it.starts_with("READONLY");
        matches!(self.cli(), Some(Process::Session(_)))
            || self.call_command().is_some()
                && matches!(answer, CliAnswer::Reply(it) if it.as_error().is_some_and(is_failure))
    }

    fn client_kind(&self) -> ClientKind {
        match (self, self.cli()) {
            (_, Some(Process::Manager(_))) => ClientKind::ClusterManager,
            (ProgramKind::RedisCli(_) | ProgramKind::Shell(_), _) => ClientKind::RedisCli,
            (ProgramKind::Workload(_), _) => ClientKind::Load,
        }
    }

    /// The command that it is carrying out, and whether sending it again would continue the same operation.
    fn command(&self) -> Option<(Argv, bool)> {
        let command = match (self, self.cli()) {
            (_, Some(Process::Session(session))) => return session.command(),
            (ProgramKind::RedisCli(_) | ProgramKind::Shell(_), _) => None,
            (ProgramKind::Workload(workload), _) => workload.command(),
        };
        Some((command?.clone(), true))
    }
}

impl ClientProgram {
    /// What it waits for on a terminal. The only line that `--cluster` reads is a password.
    pub(in crate::sim) fn awaited_input(&self) -> Option<AwaitedInput> {
        let is_manager = self.run.client_kind() == ClientKind::ClusterManager;
        match self.pending_request.as_ref()? {
            Request::ReadLine { prompt } if !prompt.is_empty() && !is_manager => {
                Some(AwaitedInput::Command)
            }
            Request::ReadBytes { is_confirmation: true, .. } => Some(AwaitedInput::Confirmation),
            Request::ReadLine { .. } | Request::ReadBytes { .. } => Some(AwaitedInput::Answer),
            _ => None,
        }
    }
}

impl World {
    /// Updates the history after a program has run until its next request or its exit.
    pub(super) fn record_step(&mut self, client: ClientId, outcome: &StepOutcome) {
        let Some(ClientProgram { run, operations, links, .. }) = self.program_mut(client) else {
            return;
        };
        let request =
            if let StepOutcome::Request(request) = outcome { Some(request) } else { None };
        let (sender, command) = ((client, run.client_kind()), request.and_then(|_| run.command()));
        let ended = operations.current.take_if(|(_, current)| {
            let continues = |(argv, is_retry): &(Argv, bool)| {
                argv == current && (*is_retry || !operations.was_sent)
            };
            !command.as_ref().is_some_and(continues)
        });
        let mut current = operations.current.as_ref().map(|(id, _)| *id);
        let call = match request {
            Some(Request::Call { link, argv }) => {
                Some((links.get(link).map(|link| (link.conn, link.node)), argv))
            }
            _ => None,
        };
        if let Some((id, _)) = ended {
            self.end_operation(id, None);
        }
        if current.is_none()
            && let Some((argv, _)) = &command
            && let Some(Request::Call { .. } | Request::Connect { .. }) = request
        {
            current = self.begin_operation(sender, argv.clone(), false);
            let Some(program) = self.program_mut(client) else { return };
            let operations = &mut program.operations;
            (operations.current, operations.was_sent) = (current.zip(Some(argv.clone())), false);
        }
        let Some((link, argv)) = call else { return };
        let current = current.filter(|_| command.is_some_and(|(command, _)| command == *argv));
        let Some(program) = self.program_mut(client) else { return };
        let is_call_command = program.run.call_command().is_some_and(|words| {
            words.iter().map(String::as_bytes).eq(argv.iter().map(|it| &it[..]))
        });
        // Most `--cluster` commands are skipped, because one reshard would push everything else out of the history.
        let is_recorded =
            sender.1 != ClientKind::ClusterManager || is_call_command || is_data_command(argv);
        let is_auxiliary = !is_call_command || self.procedure().is_none();
        let operation = match current {
            None if is_recorded => self.begin_operation(sender, argv.clone(), is_auxiliary),
            _ => current,
        };
        let node = link.and_then(|(_, node)| node);
        let attempt = operation.and_then(|id| self.begin_attempt(id, node, self.now));
        let Some(program) = self.program_mut(client) else { return };
        let operations = &mut program.operations;
        operations.call = attempt;
        operations.was_sent |= current.is_some();
        if let Some((conn, _)) = link {
            self.client_connections.set_executing(conn, attempt);
        }
    }

    /// Records the answer to a program's request.
    pub(super) fn record_answer(&mut self, client: ClientId, answer: &CliAnswer) {
        if !matches!(answer, CliAnswer::Reply(_) | CliAnswer::Closed | CliAnswer::NotConnected(_)) {
            return;
        }
        if self.clients.parents.contains_key(&client) {
            let Some(program) = self.program_mut(client) else { return };
            let is_command = program.run.is_own_answer(answer);
            self.observe_response(client, answer, is_command);
        }
        let Some(program) = self.program_mut(client) else { return };
        let operations = &mut program.operations;
        let (call, (dialed_at, address)) = (operations.call.take(), operations.dialed);
        let current = operations.current.as_ref().map(|(id, _)| *id);
        let (attempt, response) = match answer {
            CliAnswer::NotConnected(error) => {
                let Some(place) = self.clients.all.get(&client).map(|it| it.place) else { return };
                let node = address.and_then(|address| self.server_at(place, address));
                let attempt = current.and_then(|id| self.begin_attempt(id, node, dialed_at));
                (attempt, Response::ConnectionFailed(error.clone()))
            }
            CliAnswer::Reply(reply) => (call, Response::of(reply)),
            _ => (call, Response::NoReply),
        };
        let Some(attempt) = attempt else { return };
        if Some(attempt.operation) == current {
            self.end_attempt(attempt, response);
        } else {
            self.end_only_attempt(attempt, response);
        }
    }

    /// Records the end of a program that is killed or interrupted, possibly in the middle of an operation.
    pub(in crate::sim) fn record_program_end(&mut self, client: ClientId) {
        self.record_answer(client, &CliAnswer::Closed);
        let Some((id, _)) = self.program_mut(client).and_then(|it| it.operations.current.take())
        else {
            return;
        };
        self.end_interrupted(id);
    }

    /// The server that an address refers to for a client at `place`, even if it is not running.
    pub(in crate::sim) fn server_at(
        &self,
        place: Place,
        address: SocketAddrV4,
    ) -> Option<ContainerIx> {
        let has_ip = |ix: ContainerIx| {
            let namespace = self.spec.containers[usize::from(ix.0)].namespace;
            let namespace = self.spec.namespaces.get(usize::from(namespace.0));
            namespace.is_some_and(|it| it.addresses.iter().any(|(_, ip)| ip == address.ip()))
        };
        let mut servers = self.spec.servers();
        let found = servers.find(|(ix, server)| {
            server.config.port == address.port() && has_ip(*ix)
                || self.entry_address(place, *ix) == address
        });
        found.map(|(ix, _)| ix)
    }
}
