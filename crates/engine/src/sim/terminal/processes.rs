//! Simulates `ps`, `pgrep`, `kill` and similar commands. The only processes are the servers, and the host sees all of
//! them, as on Linux.

use super::{Failure, Outcome};
use crate::sim::World;
use crate::sim::entry::Log;
use crate::sim::ids::ClientId;
use slotlab_client_tools::cli::OutputPart;
use slotlab_client_tools::shell::SyscallResult;
use slotlab_common::model::action::{Action, Place};
use slotlab_common::model::spec::ContainerIx;

/// The host's process id of the first container's server.
pub(super) const FIRST_PID: u32 = 1001;

struct ServerProcess {
    ix: ContainerIx,
    pid: u32,
    /// The ids that an article shows for it: one for each start.
    article_pids: Vec<u32>,
    title: String,
}

impl ServerProcess {
    fn has_pid(&self, pid: &str) -> bool {
        self.article_pids.iter().chain([&self.pid]).any(|it| it.to_string() == pid)
    }
}

impl World {
    fn processes(&self, at: Place) -> Vec<ServerProcess> {
        let process = |(ix, node): (ContainerIx, &crate::node::Node)| {
            let listed = self.article_host().into_iter().flat_map(|host| &host.pids);
            let article_pids: Vec<u32> = listed
                .filter(|it| at == Place::Host && it.0 == node.config().port)
                .map(|it| it.1)
                .collect();
            let pid = match at {
                Place::Container(here) if here == ix => 1,
                Place::Container(here) if self.spec.container(ix)?.parent != Some(here) => {
                    return None;
                }
                Place::Host | Place::Container(_) => FIRST_PID + u32::from(ix.0),
            };
            let config = node.config();
            let address = config.bind.first().map_or("*".to_owned(), ToString::to_string);
            let mode = if config.cluster_enabled { " [cluster]" } else { "" };
            Some(ServerProcess {
                ix,
                pid: article_pids.first().copied().unwrap_or(pid),
                article_pids,
                title: format!("redis-server {address}:{}{mode}", config.port),
            })
        };
        self.nodes().filter_map(process).collect()
    }

    /// Runs `ps`, `pgrep`, `kill` or a similar tool, as given by `name`.
    pub(super) fn process_tool(
        &mut self,
        client: ClientId,
        at: Place,
        name: &str,
        args: &[String],
        log: &mut dyn Log,
    ) -> Result<Outcome, Failure> {
        let all = self.processes(at);
        if name == "ps" {
            return table(&all, &args.join(" "));
        }
        let unsupported = || Failure::NotSimulated(format!("{name} {}", args.join(" ")));
        let (mut signal, mut whole_title, mut targets) = ("TERM", false, Vec::new());
        let mut words = args.iter();
        while let Some(word) = words.next() {
            match word.strip_prefix('-') {
                Some("f") => whole_title = true,
                Some("s" | "-signal") => signal = words.next().ok_or_else(unsupported)?,
                Some(candidate) if name.contains("kill") => signal = candidate,
                Some(_) => return Err(unsupported()),
                None => targets.push(word.as_str()),
            }
        }
        let matches = |candidate: &ServerProcess, target: &str| match name {
            "kill" => candidate.has_pid(target),
            _ => has_in_order(if whole_title { &candidate.title } else { "redis-server" }, target),
        };
        let found: Vec<&ServerProcess> = all
            .iter()
            .filter(|candidate| targets.iter().any(|target| matches(candidate, target)))
            .collect();
        // Not simulated: a real machine has other processes that could match, and a container's PID 1 ignores most
        // signals.
        let is_ignored = |it: &&ServerProcess| {
            it.pid == 1 && ["KILL", "9", "STOP", "19"].contains(&signal.trim_start_matches("SIG"))
        };
        if name.contains("kill") && signal != "0" && found.iter().all(is_ignored) {
            self.note_unsupported(client, &format!("{name} {}", args.join(" ")));
        }
        if !name.contains("kill") {
            return Ok(list_pids(name, &found));
        }
        for process in &found {
            let action = match signal.trim_start_matches("SIG") {
                "TERM" | "15" | "INT" | "2" => Action::Terminate(process.ix),
                // Inside its container the first process gets only the signals that it handles.
                "KILL" | "9" | "STOP" | "19" if process.pid == 1 => continue,
                "KILL" | "9" => Action::Crash(process.ix),
                "STOP" | "19" => Action::Pause(process.ix),
                "CONT" | "18" => Action::Resume(process.ix),
                "0" => continue,
                _ => return Err(unsupported()),
            };
            // A process that is already in that state ignores the signal.
            _ = self.apply_for_script(&action, log);
        }
        let missing = targets.iter().filter(|target| {
            name == "kill" && !found.iter().any(|candidate| matches(candidate, target))
        });
        let err: String =
            missing.map(|pid| format!("bash: kill: ({pid}) - No such process\n")).collect();
        Ok(Outcome::Ended(SyscallResult::Ended {
            code: i32::from(found.is_empty() || !err.is_empty()),
            stdout: String::new(),
            stderr: vec![OutputPart::Text(err)],
        }))
    }
}

/// What `pgrep` or `pidof` prints.
fn list_pids(name: &str, found: &[&ServerProcess]) -> Outcome {
    let pids: Vec<String> = found.iter().map(|process| process.pid.to_string()).collect();
    let stdout = pids.join(if name == "pidof" { " " } else { "\n" })
        + if pids.is_empty() { "" } else { "\n" };
    Outcome::Ended(SyscallResult::Ended {
        code: i32::from(pids.is_empty()),
        stdout,
        stderr: Vec::new(),
    })
}

/// Whether a title has the parts of a pattern such as `redis-server.*:7001`.
fn has_in_order(title: &str, pattern: &str) -> bool {
    let pattern = pattern.replace(".*", "*").replace('\\', "");
    pattern.split('*').try_fold(title, |rest, part| Some(rest.split_once(part)?.1)).is_some()
}

/// The output of `ps` with these options.
fn table(processes: &[ServerProcess], options: &str) -> Result<Outcome, Failure> {
    let (heading, row): (&str, fn(&ServerProcess) -> String) = match options.trim_start_matches('-')
    {
        "aux" | "auxww" => (
            "USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND",
            |process| {
                format!(
                    "redis    {:7}  0.0  0.0      0     0 ?        Ssl  00:00   0:00 {}",
                    process.pid, process.title
                )
            },
        ),
        "ef" | "eaf" => ("UID          PID    PPID  C STIME TTY          TIME CMD", |process| {
            format!(
                "redis    {:7}       0  0 00:00 ?        00:00:00 {}",
                process.pid, process.title
            )
        }),
        "" | "e" | "A" | "ax" => ("    PID TTY          TIME CMD", |process| {
            format!("{:7} ?        00:00:00 {}", process.pid, process.title)
        }),
        _ => return Err(Failure::NotSimulated(format!("ps {options}"))),
    };
    let rows: String = processes.iter().map(|process| row(process) + "\n").collect();
    Ok(Outcome::with_output(&format!("{heading}\n{rows}")))
}
