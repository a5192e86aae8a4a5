//! Runs a container's shell script. [`slotlab_client_tools::shell`] interprets it, and this file performs its `redis-cli` calls,
//! sleeps and network probes.
//!
//! Servers that the script starts are modelled as separate containers (`Container::parent`) that are already running. A
//! script that starts one therefore continues at once, or blocks forever if it would wait for the server.

use crate::sim::World;
use crate::sim::entry::Log;
use crate::sim::ids::ClientId;
use bytes::Bytes;
use slotlab_client_tools::cli::CONNECTION_REFUSED;
use slotlab_client_tools::cli::io::{
    CliAnswer, CliEnv, CliStep, LinkId, Output, OutputPart, OutputStream, Request, StepOutcome,
};
use slotlab_client_tools::cli::pins::CreatePins;
use slotlab_client_tools::manager::Process;
use slotlab_client_tools::pins;
use slotlab_client_tools::shell::{Pause, ScriptRun, Syscall, SyscallResult};
use slotlab_common::model::Profile;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::model::start::StartCommand;
use slotlab_common::primitives::{Millis, Time};

/// The connection that a script uses to probe a host or port.
const PROBE_LINK: LinkId = LinkId(u32::MAX);
/// The port that simulates `ping`. Nothing listens on it, so a reachable host refuses the connection.
const ECHO: i32 = 7;
/// The sleep interval of a script that blocks forever.
const FOREVER: Millis = Millis(7 * 24 * 3_600_000);

/// A running script.
#[derive(Clone, Debug)]
pub(super) struct ContainerScript {
    run: ScriptRun,
    /// The `redis-cli` that the script is running, if any.
    cli: Option<Cli>,
    /// The system call that the script is blocked on, unless it is running `redis-cli`.
    pending_syscall: Option<Syscall>,
    /// The version of its `redis-cli`.
    profile: Profile,
    pins: CreatePins,
}

/// A `redis-cli` inside of a script.
#[derive(Clone, Debug)]
struct Cli {
    process: Process,
    input: Bytes,
    /// Whether its standard output and its standard error are shown. Otherwise they are kept in `captured`.
    shown: [bool; 2],
    captured: [String; 2],
}

impl ContainerScript {
    pub(super) fn new(start: StartCommand, world: &World, at: Place) -> ContainerScript {
        let profile = world.spec.tool_profile(at);
        let pins = pins::for_cli(&world.spec, world.pins.as_ref(), &[]);
        ContainerScript {
            run: ScriptRun::new(start),
            cli: None,
            pending_syscall: None,
            profile,
            pins,
        }
    }
    /// The `redis-cli` that the script is running, if any.
    pub(super) fn cli(&self) -> Option<&Process> {
        self.cli.as_ref().map(|cli| &cli.process)
    }

    pub(super) fn start(&mut self, now: Time) -> CliStep {
        self.advance(now, Vec::new())
    }
    pub(super) fn resume(&mut self, now: Time, answer: CliAnswer) -> CliStep {
        if let Some(cli) = &mut self.cli {
            let step = cli.process.resume(now, answer);
            let mut output = Vec::new();
            return match self.drive_cli(now, step, &mut output) {
                Some(outcome) => CliStep { output, outcome },
                None => self.advance(now, output),
            };
        }
        let result = match answer {
            CliAnswer::Resolved(address) => SyscallResult::Resolved(address),
            // A host that refuses the connection is reachable.
            CliAnswer::NotConnected(why)
                if matches!(self.pending_syscall, Some(Syscall::Ping(_))) =>
            {
                SyscallResult::Done(why == CONNECTION_REFUSED)
            }
            CliAnswer::NotConnected(_) => SyscallResult::Done(false),
            _ => SyscallResult::Done(true),
        };
        if let Some(Syscall::BlockForever | Syscall::Serve { .. }) = self.pending_syscall {
            return CliStep {
                output: Vec::new(),
                outcome: StepOutcome::Request(Request::Sleep(FOREVER)),
            };
        }
        self.pending_syscall = None;
        self.run.answer(result);
        self.advance(now, Vec::new())
    }

    /// Runs the script until it exits or needs the world to perform a request.
    fn advance(&mut self, now: Time, mut output: Vec<Output>) -> CliStep {
        loop {
            let pause = self.run.resume();
            output.extend(self.run.take_printed());
            let syscall = match pause {
                Pause::Syscall(syscall) => syscall,
                Pause::Ended(code) => return CliStep { output, outcome: StepOutcome::Exit(code) },
                Pause::LimitExceeded => return CliStep { output, outcome: StepOutcome::Exit(1) },
            };
            let request = match &syscall {
                Syscall::Cli { argv, input, password, to_terminal: shown } => {
                    let process = Process::of_version(
                        self.profile,
                        &with_password(argv, password.as_deref()),
                        CliEnv::default(),
                    )
                    .with_pins(|| self.pins.clone());
                    let (input, captured) = (input.clone().into(), Default::default());
                    let cli = self.cli.insert(Cli { process, input, shown: *shown, captured });
                    let step = cli.process.start(now);
                    match self.drive_cli(now, step, &mut output) {
                        Some(outcome) => return CliStep { output, outcome },
                        None => continue,
                    }
                }
                Syscall::Unknown(_) => {
                    self.run.answer(SyscallResult::success(""));
                    continue;
                }
                Syscall::Serve { background: true, .. } => {
                    self.run.answer(SyscallResult::Done(true));
                    continue;
                }
                Syscall::Serve { .. } | Syscall::BlockForever => Request::Sleep(FOREVER),
                Syscall::Sleep(span) => Request::Sleep(*span),
                Syscall::Resolve(host) => Request::Resolve { host: host.clone() },
                Syscall::Now => {
                    self.run.answer(SyscallResult::Time(now));
                    continue;
                }
                Syscall::Ping(host) => {
                    Request::Connect { link: PROBE_LINK, host: host.clone(), port: ECHO }
                }
                Syscall::ProbePort { host, port } => Request::Connect {
                    link: PROBE_LINK,
                    host: host.clone(),
                    port: i32::from(*port),
                },
            };
            self.pending_syscall = Some(syscall);
            return CliStep { output, outcome: StepOutcome::Request(request) };
        }
    }

    /// Runs `redis-cli` until it needs the world, and returns its request. `None` once it has exited, so that the
    /// script can continue.
    fn drive_cli(
        &mut self,
        now: Time,
        mut step: CliStep,
        printed: &mut Vec<Output>,
    ) -> Option<StepOutcome> {
        loop {
            let cli = self.cli.as_mut()?;
            for output in step.output {
                let stream_ix = usize::from(output.stream == OutputStream::Stderr);
                if cli.shown[stream_ix] {
                    printed.push(output)
                } else {
                    cli.captured[stream_ix] += &String::from_utf8_lossy(&output.bytes)
                }
            }
            let answer = match step.outcome {
                StepOutcome::Exit(code) => {
                    let [stdout, stderr] = std::mem::take(&mut cli.captured);
                    self.cli = None;
                    let stderr = vec![OutputPart::Text(stderr)];
                    self.run.answer(SyscallResult::Ended { code, stdout, stderr });
                    return None;
                }
                StepOutcome::Request(Request::ReadLine { .. }) if !cli.input.is_empty() => {
                    let end = cli.input.iter().position(|&byte| byte == b'\n');
                    let line = cli.input.split_to(end.unwrap_or(cli.input.len()));
                    _ = cli.input.split_to(cli.input.len().min(1));
                    CliAnswer::Line(Some(line))
                }
                StepOutcome::Request(Request::ReadBytes { max_bytes, .. })
                    if !cli.input.is_empty() =>
                {
                    CliAnswer::Line(Some(cli.input.split_to(max_bytes.min(cli.input.len()))))
                }
                // The world handles all other requests, including reads past the end of the input.
                StepOutcome::Request(request) => return Some(StepOutcome::Request(request)),
            };
            step = cli.process.resume(now, answer);
        }
    }
}

impl World {
    /// Starts the shell of a container, which ends with it.
    pub(in crate::sim) fn start_shell(
        &mut self,
        ix: ContainerIx,
        start: StartCommand,
        log: &mut dyn Log,
    ) -> ClientId {
        let run = super::ProgramKind::Shell(Box::new(ContainerScript::new(
            start,
            self,
            Place::Container(ix),
        )));
        let command = super::Command { run, stdin: Some(""), owner: Some(ix) };
        self.start_program(Place::Container(ix), command, None, log)
    }

    /// The arguments of a `redis-cli` run at `at`, with the password from that container's `REDISCLI_AUTH`.
    pub(super) fn cli_args_at(&self, at: Place, argv: &[String]) -> Vec<String> {
        let Place::Container(ix) = at else { return argv.to_vec() };
        let password =
            self.spec.container(ix).and_then(|container| container.variables.get("REDISCLI_AUTH"));
        with_password(argv, password.map(String::as_str))
    }

    /// The environment of a command that the user runs in a container: directory, variables, addresses and files.
    pub(in crate::sim) fn shell_start_in(
        &self,
        ix: ContainerIx,
        argv: &[String],
        stdin: Option<&str>,
    ) -> StartCommand {
        let children = self.spec.containers.iter().filter(|container| container.parent == Some(ix));
        let container = self.spec.containers[usize::from(ix.0)].clone();
        let start = std::iter::once(&container).chain(children).find_map(|container| {
            match &container.program {
                Program::Shell(start) => Some((**start).clone()),
                _ => None,
            }
        });
        let mut start = start.unwrap_or_else(|| StartCommand {
            folder: "/data".into(),
            variables: container.variables,
            ..StartCommand::default()
        });
        let namespace = self.spec.namespaces.get(usize::from(container.namespace.0));
        let addresses = namespace.iter().flat_map(|space| &space.addresses);
        start.addresses = addresses.map(|(_, ip)| ip.to_string()).collect();
        start.hostname = container.name;
        start.variables.retain(|name, _| !slotlab_client_tools::compose::gaps::is_hidden(name));
        (start.argv, start.input) = (argv.to_vec(), stdin.unwrap_or_default().to_owned());
        if let Some(conf) = self.node(ix).and_then(|node| node.disk().nodes_conf) {
            start.files.insert(format!("{}/nodes.conf", start.folder), conf.to_string());
        }
        start
    }
}

/// Adds the `REDISCLI_AUTH` password to the arguments, without the warning that a password on the command line causes.
pub(super) fn with_password(argv: &[String], password: Option<&str>) -> Vec<String> {
    let has_password = argv.iter().any(|word| word == "-a" || word == "--pass");
    let auth_args =
        password.filter(|_| !has_password).map(|text| ["--no-auth-warning", "-a", text]);
    auth_args.into_iter().flatten().map(str::to_owned).chain(argv.iter().cloned()).collect()
}
