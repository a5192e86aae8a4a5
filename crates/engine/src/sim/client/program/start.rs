//! Starts each kind of client program: interactive terminals, jobs, workloads, and the `redis-cli` calls and probes of
//! scripts.

use super::shell_script::{ContainerScript, with_password};
use super::{Command, ProgramKind};
use crate::sim::World;
use crate::sim::entry::Log;
use crate::sim::ids::{ClientId, EntryId};
use crate::sim::terminal::Spawn;
use crate::sim::workload::{Load, Workload};
use slotlab_client_tools::cli::io::CliEnv;
use slotlab_client_tools::manager::Process;
use slotlab_client_tools::pins;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::start::StartCommand;

impl World {
    fn redis_cli(&self, at: Place, argv: &[String], env: CliEnv) -> ProgramKind {
        let process = Process::of_version(self.spec.tool_profile(at), argv, env);
        ProgramKind::RedisCli(Box::new(
            process.with_pins(|| pins::for_cli(&self.spec, self.pins.as_ref(), argv)),
        ))
    }

    /// Starts an interactive `redis-cli`. Its `TERM` begins with `xterm`, as on a desktop or under `docker exec -t`.
    pub(in crate::sim) fn open_terminal(
        &mut self,
        at: Place,
        argv: &[String],
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) -> ClientId {
        let env =
            CliEnv { term_xterm: true, stdin_tty: true, stdout_tty: true, ..CliEnv::default() };
        let run = self.redis_cli(at, &self.cli_args_at(at, argv), env);
        let command = Command { run, stdin: None, owner: None };
        self.start_program(at, command, because, log)
    }

    /// Starts a program that has no terminal.
    pub(in crate::sim) fn start_job(
        &mut self,
        at: Place,
        argv: &[String],
        stdin: Option<&str>,
        owner: Option<ContainerIx>,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) -> ClientId {
        let stdin = Some(stdin.unwrap_or(""));
        let run = match (argv, at) {
            // Redis has no `sh` command, so this must be a shell script.
            ([shell, flag, _, ..], Place::Container(ix)) if shell == "sh" && flag == "-c" => {
                ProgramKind::Shell(Box::new(ContainerScript::new(
                    self.shell_start_in(ix, argv, stdin),
                    self,
                    at,
                )))
            }
            _ => self.redis_cli(at, &self.cli_args_at(at, argv), CliEnv::default()),
        };
        self.start_program(at, Command { run, stdin, owner }, because, log)
    }

    /// Starts a workload.
    pub(in crate::sim) fn start_load(
        &mut self,
        at: Place,
        entry_node: ContainerIx,
        load: &Load,
        entry: EntryId,
        log: &mut dyn Log,
    ) -> ClientId {
        let workload = Workload::new(load, self.clients.next_id(), self.local_address(entry_node));
        let run = ProgramKind::Workload(Box::new(workload));
        self.start_program(at, Command { run, stdin: None, owner: None }, Some(entry), log)
    }

    /// Starts the `redis-cli` of a script.
    pub(in crate::sim) fn start_cli(
        &mut self,
        spawn: &Spawn,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) {
        let variable = |name: &str| spawn.variables.get(name).map(String::as_str);
        let argv =
            self.cli_args_at(spawn.at, &with_password(&spawn.argv[1..], variable("REDISCLI_AUTH")));
        let yes_env = variable("REDISCLI_CLUSTER_YES") == Some("1");
        let env = CliEnv {
            term_xterm: spawn.tty,
            yes_env,
            stdin_tty: spawn.input.is_none(),
            stdout_tty: spawn.tty,
        };
        let run = self.redis_cli(spawn.at, &argv, env);
        self.start_program(
            spawn.at,
            Command { run, stdin: spawn.input.as_deref(), owner: None },
            because,
            log,
        );
    }

    /// Starts `nc -z` or `ping` for a script that probes a host or port.
    pub(in crate::sim) fn start_probe(&mut self, at: Place, argv: Vec<String>, log: &mut dyn Log) {
        let run = ProgramKind::Shell(Box::new(ContainerScript::new(
            StartCommand { argv, ..StartCommand::default() },
            self,
            at,
        )));
        self.start_program(at, Command { run, stdin: Some(""), owner: None }, None, log);
    }
}
