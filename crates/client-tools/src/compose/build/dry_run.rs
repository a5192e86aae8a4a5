//! Dry-runs a container's script before the simulation, to find the servers that it starts and the `redis-cli` calls
//! that it makes.
//!
//! System calls get guessed results: every server is assumed to be up and every name to resolve. Problems that follow
//! from a guess are never reported as the user's mistake.

use crate::cli::Output;
use crate::cli::args::parse;
use crate::shell::{Pause, ScriptRun, Syscall, SyscallResult};
use slotlab_common::model::start::StartCommand;
use slotlab_common::primitives::{Millis, Time};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A server that a script starts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct StartedServer {
    /// The program name and its arguments.
    pub(super) argv: Vec<String>,
    pub(super) folder: String,
    /// The container's files when the server starts.
    pub(super) files: ContainerFiles,
}

/// Text files by absolute path.
pub(super) type ContainerFiles = BTreeMap<String, Arc<str>>;

/// A `redis-cli` that a script runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct CliCall {
    /// Its arguments, without the program name.
    pub(super) argv: Vec<String>,
    pub(super) input: Option<String>,
    /// How long the script slept before.
    pub(super) slept: Millis,
    /// Whether the script has checked by then that a server responds.
    pub(super) waited_for_server: bool,
}

/// The result of a dry run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct DryRun {
    /// Servers in the background.
    pub(super) servers: Vec<StartedServer>,
    /// The foreground server, which replaces the shell or which the shell waits for.
    pub(super) foreground: Option<StartedServer>,
    pub(super) calls: Vec<CliCall>,
    /// Programs that are not known.
    pub(super) unknown_programs: Vec<String>,
    /// Whether the script does more than sleep and run one `redis-cli`.
    pub(super) needs_shell: bool,
    /// Its exit code, if it ends by itself.
    pub(super) exit_code: Option<i32>,
    /// What it printed since its last system call.
    pub(super) printed: String,
    /// Whether it exceeded the limits of the dry run.
    pub(super) exceeded_limit: bool,
    /// A command that deletes files in a way that is not simulated.
    deletion: Option<String>,
    /// The scripts with CRLF line ends that it runs.
    pub(super) crlf_scripts: Vec<String>,
}

impl DryRun {
    /// Whether it ends by itself.
    pub(super) fn ends(&self) -> bool {
        self.exit_code.is_some()
    }
}

/// The behaviour of a script when its container restarts and its server is then killed.
pub(super) struct SecondStart {
    /// The files that are left.
    pub(super) files: ContainerFiles,
    /// A command that deletes data without changing `files`.
    pub(super) deletion: Option<String>,
    /// Whether the server is started again.
    pub(super) is_supervised: bool,
    /// Whether it ends without starting a server.
    pub(super) fails: bool,
}

/// Words that make a command delete files, as in `find -exec rm`.
const DELETE_WORDS: [&str; 6] = ["rm", "mv", "unlink", "shred", "truncate", "-delete"];
/// The limit on a script's system calls, not counting calls of `redis-cli`.
const MAX_SYSCALLS: usize = 2000;
/// Enough to call `redis-cli` for each slot.
const MAX_CLI_CALLS: usize = 20_000;
/// A script that sleeps for a day is run as a script, and not as one delayed call.
const MAX_SLEEP: Millis = Millis(86_400_000);

/// Dry-runs a container's start command. `resolve` returns the addresses of a hostname.
pub(super) fn dry_run(start: StartCommand, resolve: &dyn Fn(&str) -> Option<String>) -> DryRun {
    let mut run = ScriptRun::new(start).into_dry_run();
    let found = answer_syscalls(&mut run, resolve);
    DryRun { crlf_scripts: run.crlf_scripts().to_vec(), ..found }
}

/// Runs a script on the files that its first start has left.
pub(super) fn dry_run_restart(mut start: StartCommand) -> SecondStart {
    let resolve = |_: &str| Some("127.0.0.1".to_owned());
    let mut run = ScriptRun::new(start.clone()).into_dry_run();
    let first_run = answer_syscalls(&mut run, &resolve);
    // `StartCommand` cannot hold empty directories, so each one that the script made gets a placeholder file.
    start
        .files
        .extend(run.session().folders().iter().map(|it| (format!("{it}/.keep"), String::new())));
    let second_run = answer_syscalls(&mut ScriptRun::new(start).into_dry_run(), &resolve);
    let mut is_repeated = first_run.servers.windows(2).any(|two| two[0] == two[1]);
    if first_run.foreground.is_some() {
        run.answer(SyscallResult::Ended { code: 137, stdout: String::new(), stderr: Vec::new() });
        is_repeated |= answer_syscalls(&mut run, &resolve).foreground.is_some();
    }
    let reset = first_run.calls.iter().find_map(|call| {
        let command = parse(&call.argv).ok()?.command.join(" ").to_ascii_uppercase();
        ["FLUSHALL", "FLUSHDB", "CLUSTER RESET"].into_iter().find(|it| command.starts_with(*it))
    });
    SecondStart {
        files: run.files().clone(),
        deletion: first_run.deletion.or(reset.map(str::to_owned)),
        fails: second_run.ends()
            && second_run.servers.is_empty()
            && second_run.foreground.is_none(),
        is_supervised: is_repeated || run.has_supervisor(),
    }
}

#[expect(clippy::too_many_lines, reason = "a table: what each question is answered")]
fn answer_syscalls(run: &mut ScriptRun, resolve: &dyn Fn(&str) -> Option<String>) -> DryRun {
    let mut result = DryRun::default();
    let (mut slept, mut waited_for_server) = (Millis(0), false);
    for syscall_count in 0.. {
        if MAX_SYSCALLS + result.calls.len() <= syscall_count || MAX_CLI_CALLS < result.calls.len()
        {
            break;
        }
        let pause = run.resume();
        let printed = run.take_printed();
        result.needs_shell |= !printed.is_empty();
        result.printed = printed.iter().map(Output::text).collect();
        let syscall = match pause {
            Pause::Syscall(syscall) => syscall,
            Pause::Ended(code) => {
                result.exit_code = Some(code);
                return result;
            }
            Pause::LimitExceeded => break,
        };
        let answer = match syscall {
            Syscall::Cli { argv, input, to_terminal, .. } => {
                let guess = guess_output(&argv);
                let is_read_only = guess != MAY_CHANGE_STATE;
                waited_for_server |= is_read_only;
                // A single call becomes a job and needs its whole input. Later inputs are truncated: only create's
                // confirmation is read from them, and a loop may pass a large file to each call.
                let kept_input = if result.calls.is_empty() {
                    input
                } else {
                    input.chars().take(1024).collect()
                };
                let input = Some(kept_input).filter(|input| !input.is_empty());
                let call = CliCall { argv, input, slept, waited_for_server };
                result.needs_shell |= is_read_only;
                result.calls.push(call);
                // The script does not read output that goes to the terminal.
                SyscallResult::success(match (to_terminal[0], is_read_only) {
                    (true, _) => "",
                    (false, true) => guess,
                    (false, false) => "OK\n",
                })
            }
            Syscall::Serve { argv, folder, background } => {
                result.needs_shell = true;
                let server = StartedServer { argv, folder, files: run.files().clone() };
                if !background {
                    result.foreground = Some(server);
                    return result;
                }
                result.servers.push(server);
                SyscallResult::Done(true)
            }
            Syscall::Sleep(span) => {
                slept = Millis(slept.0.saturating_add(span.0)).min(MAX_SLEEP);
                result.needs_shell |= slept == MAX_SLEEP;
                SyscallResult::Done(true)
            }
            Syscall::Resolve(name) => {
                result.needs_shell = true;
                SyscallResult::Resolved(resolve(&name))
            }
            Syscall::Now => SyscallResult::Time(Time(slept.micros())),
            Syscall::Ping(_) | Syscall::ProbePort { .. } => {
                (result.needs_shell, waited_for_server) = (true, true);
                SyscallResult::Done(true)
            }
            Syscall::Unknown(name) => {
                result.needs_shell = true;
                if run
                    .call()
                    .argv
                    .iter()
                    .any(|word| DELETE_WORDS.contains(&crate::shell::program(word)))
                {
                    result.deletion = Some(name.clone());
                }
                if !result.unknown_programs.contains(&name) {
                    result.unknown_programs.push(name);
                }
                SyscallResult::success("")
            }
            Syscall::BlockForever => return result,
        };
        run.answer(answer);
    }
    result.exceeded_limit = true;
    result
}

/// The value that `guess_output` returns for a `redis-cli` call that may change something.
const MAY_CHANGE_STATE: &str = "";

/// The output of a read-only `redis-cli` call on a fresh server, or `MAY_CHANGE_STATE` for any other call.
fn guess_output(argv: &[String]) -> &'static str {
    let Ok(options) = parse(argv) else { return "\n" };
    if let Some(cluster) = &options.cluster {
        return if matches!(cluster.name.as_str(), "check" | "info") {
            "\n"
        } else {
            MAY_CHANGE_STATE
        };
    }
    let words: Vec<String> = options.command.iter().map(|word| word.to_lowercase()).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match words.as_slice() {
        ["ping", ..] => "PONG\n",
        ["cluster", "info"] => {
            "cluster_state:fail\r\ncluster_slots_assigned:0\r\ncluster_known_nodes:1\r\ncluster_size:0\r\n"
        }
        ["cluster", "nodes" | "slots" | "shards" | "myid"]
        | ["info" | "get" | "exists" | "keys", ..] => "\n",
        ["dbsize"] => "0\n",
        ["role"] => "master\n0\n\n",
        _ => MAY_CHANGE_STATE,
    }
}

/// Whether a call may change something, so that it must also run in the simulation.
pub(super) fn may_change_state(call: &CliCall) -> bool {
    guess_output(&call.argv) == MAY_CHANGE_STATE
}
