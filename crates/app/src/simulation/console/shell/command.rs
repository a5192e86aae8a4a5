//! Parses a shell line into one of the commands that the console displays specially: a `redis-cli` with its prompt,
//! Docker's progress table, followed logs, and entering a container.
//!
//! Every other line runs in the simulated shell. The results for `cat`, `ls` and pipes are only for recordings of
//! version 1, whose lines are not followed by a script.

use super::pipe_filters::Filter;
use slotlab_client_tools::shell::{is_program, pipelines};
use slotlab_common::model::Spec;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_engine::script::DIRECTIVES;
use slotlab_engine::sim::Place;
use slotlab_engine::sim::terminal::Failure;
use slotlab_engine::sim::terminal::docker::args::{DockerTool, Invocation};
use slotlab_engine::sim::terminal::docker::command::{ContainerTable, LifecycleCommand, Logs};
use slotlab_engine::sim::terminal::docker::containers;

/// A command and the filters that its output is piped through.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PipedCommand {
    /// The first command of the pipeline.
    pub command: ConsoleCommand,
    /// The later stages, such as `| grep master | wc -l`.
    pub filters: Vec<Filter>,
}

/// A parsed console command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ConsoleCommand {
    /// A call of `redis-cli`.
    Cli {
        /// Where it runs.
        place: Place,
        /// Its arguments.
        argv: Vec<String>,
        /// The text that is piped into it.
        stdin: Option<String>,
        /// Whether it has a terminal. Without one it prints raw replies and asks no questions.
        has_tty: bool,
    },
    /// A Docker command that changes the state of containers, such as `stop` or `up`.
    Lifecycle(LifecycleCommand),
    /// `docker ps`, `docker compose ps`
    List(ContainerTable),
    /// `docker logs`, `docker compose logs`
    Logs(Logs),
    /// `docker exec -it NODE sh`: the shell inside begins.
    Enter(ContainerIx),
    /// `exit`: the shell ends, if it is one inside a container.
    Leave,
    /// `clear`
    Clear,
    /// `help`
    Help,
    /// `cat nodes.conf`, as it is in the server's folder.
    NodesConf(ContainerIx),
    /// A command whose output is known at once, with that output.
    Output(String),
    /// The program or its subcommand is not simulated.
    Unknown(Unknown),
}

/// Why a line is not understood.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Unknown {
    /// A program that does not exist.
    Program(String),
    /// A command for Redis, typed into a shell.
    Redis(String),
    /// A Docker command that is not simulated, such as `docker compose build`.
    Docker(String),
}

/// First words that mark a line as a shell command, besides the names of the simulated shell's programs.
const SHELL_WORDS: [&str; 44] = [
    "redis-cli",
    "docker",
    "docker-compose",
    "sudo",
    "winpty",
    "redis-server",
    "valkey-cli",
    "valkey-server",
    "redis-benchmark",
    "for",
    "while",
    "until",
    "if",
    "case",
    "export",
    "unset",
    "source",
    ".",
    "sh",
    "bash",
    "cd",
    "pwd",
    "printf",
    "env",
    "xargs",
    "chmod",
    "kill",
    "pkill",
    "pgrep",
    "killall",
    "read",
    "make",
    "git",
    "curl",
    "wget",
    "vi",
    "vim",
    "nano",
    "nohup",
    "chown",
    "sysctl",
    "systemctl",
    "firewall-cmd",
    "redis-trib.rb",
];

/// After any other word, `function` is the shell's keyword.
const FUNCTION_SUBCOMMANDS: [&str; 9] =
    ["delete", "dump", "flush", "help", "kill", "list", "load", "restore", "stats"];

/// Whether a line is a shell command, wherever it is typed. At a `redis-cli` prompt, any other line goes to the node.
pub fn is_shell_command(line: &str) -> bool {
    let line = line.trim_start().trim_start_matches("$ ");
    let first = line.split_whitespace().next().unwrap_or_default();
    if is_redis(first) || ["sort", "function"].contains(&first) || first.is_empty() {
        // `echo yes | redis-cli`, `echo $ID`, `set -e`, `time redis-cli`
        let second = line.split_whitespace().nth(1).unwrap_or_default();
        return match first {
            "echo" => line.contains(['$', '|', '>']),
            "set" => ["-e", "-x", "-eu", "-ex", "-eux", "-euo", "-o"].contains(&second),
            "sort" => {
                second.starts_with('-') || line.split(' ').any(|it| it.starts_with(['|', '<', '>']))
            }
            "function" => !FUNCTION_SUBCOMMANDS.iter().any(|it| it.eq_ignore_ascii_case(second)),
            "time" | "watch" => line.contains("redis-cli") || line.contains("docker"),
            _ => false,
        };
    }
    let is_assignment = first.split_once('=').is_some_and(|(name, _)| {
        name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
    });
    let is_path = first.starts_with(['/', '(', '~'])
        || first.starts_with("./")
        || first.starts_with("../")
        || first.contains("/redis-");
    SHELL_WORDS.contains(&first)
        || is_program(first)
        || directive_of(line).is_some()
        || is_assignment
        || is_path
        || first.ends_with("()")
}

/// Whether a line begins with the command-line client of Redis or Valkey.
pub(crate) fn starts_redis_cli(line: &str) -> bool {
    matches!(line.split_whitespace().next(), Some("redis-cli" | "valkey-cli"))
}

/// Whether a line begins with Docker, which only the host has.
pub(crate) fn is_docker(line: &str) -> bool {
    line.trim_start_matches("sudo ").starts_with("docker")
}

/// The directive after `SLOTLAB`, if the line has one, or `heal` for its real command.
pub(super) fn directive_of(line: &str) -> Option<String> {
    if line.split_whitespace().skip_while(|it| *it == "sudo").eq(["iptables", "-F"]) {
        return Some("heal".into());
    }
    let (first, rest) = line.trim().split_once(' ')?;
    let rest = first.eq_ignore_ascii_case("slotlab").then(|| rest.trim_start())?;
    let (name, args) = rest.split_once(' ').unwrap_or((rest, ""));
    let known = DIRECTIVES.iter().find(|it| it.is_live() && it.name.eq_ignore_ascii_case(name))?;
    Some(format!("{} {args}", known.name))
}

/// Strips a leading wrapper, such as `sudo` or `exec`, from a command line.
pub(super) fn without_wrapper(words: &[String]) -> &[String] {
    match words {
        [first, rest @ ..] if ["sudo", "$", "#", "exec", "winpty"].contains(&first.as_str()) => {
            rest
        }
        _ => words,
    }
}

/// Parses a line that is typed into a shell in `at`. Of several commands (`a && b`), only the first is read.
pub fn parse(line: &str, spec: &Spec, at: Place) -> Option<PipedCommand> {
    let stages = pipelines(line).into_iter().next()?;
    let mut stdin = None;
    let mut stages = stages.as_slice();
    if let [first, rest @ ..] = stages
        && !rest.is_empty()
        && let Some(echoed) = echo_output(first)
    {
        (stdin, stages) = (Some(echoed), rest);
    }
    let [words, filters @ ..] = stages else { return None };
    let filters: Vec<Filter> = filters.iter().filter_map(|words| Filter::parse(words)).collect();
    let command = of_words(words, spec, at);
    Some(PipedCommand { command: piped(command, stdin, !filters.is_empty()), filters })
}

/// Adjusts a command for its place in a pipeline: piped input or output leaves `redis-cli` without a terminal.
fn piped(command: ConsoleCommand, input: Option<String>, is_output_piped: bool) -> ConsoleCommand {
    match command {
        ConsoleCommand::Cli { place, argv, stdin, has_tty } => {
            let has_tty = has_tty && input.is_none() && !is_output_piped;
            ConsoleCommand::Cli { place, argv, stdin: input.or(stdin), has_tty }
        }
        other => other,
    }
}

/// The output of `echo`, `printf` or `yes` at the start of a pipeline.
fn echo_output(words: &[String]) -> Option<String> {
    let (name, words) = words.split_first()?;
    let words = words.strip_prefix(&["-e".to_owned()]).unwrap_or(words);
    match name.as_str() {
        "echo" => Some(words.join(" ") + "\n"),
        "printf" => Some(words.concat().replace("\\n", "\n")),
        "yes" => Some("yes\n".repeat(16)),
        _ => None,
    }
}

/// Parses one command from its words.
pub fn of_words(words: &[String], spec: &Spec, place: Place) -> ConsoleCommand {
    let words = without_wrapper(words);
    let Some((name, rest)) = words.split_first() else {
        return ConsoleCommand::Output(String::new());
    };
    let is_in_container = matches!(place, Place::Container(_));
    match name.rsplit('/').next().unwrap_or(name) {
        "redis-cli" | "valkey-cli" => {
            ConsoleCommand::Cli { place, argv: rest.to_vec(), stdin: None, has_tty: true }
        }
        "docker" | "docker-compose" if !is_in_container => {
            docker(words, spec).unwrap_or_else(|failure| match failure {
                Failure::NotSimulated(what) => ConsoleCommand::Unknown(Unknown::Docker(what)),
                Failure::Error(text) => ConsoleCommand::Output(text),
                _ => ConsoleCommand::Unknown(Unknown::Docker(words.join(" "))),
            })
        }
        "exit" | "logout" => ConsoleCommand::Leave,
        "clear" | "reset" => ConsoleCommand::Clear,
        "help" | "man" | "?" => ConsoleCommand::Help,
        "redis-server" => redis_server(rest, spec.tool_profile(place)),
        "cat" => cat(rest, place),
        "ls" => ls(place, spec),
        "hostname" => hostname(place, spec),
        "echo" => ConsoleCommand::Output(rest.join(" ") + "\n"),
        "pwd" => ConsoleCommand::Output(
            if is_in_container { "/data\n" } else { "/home/slotlab\n" }.into(),
        ),
        "sh" | "bash" => script(rest, spec, place),
        // Programs of the image run there as in a script.
        program if is_in_container && is_program(program) => {
            let quoted = words.iter().map(|word| format!("'{}'", word.replace('\'', r"'\''")));
            let line: Vec<String> = quoted.collect();
            let argv = vec!["sh".to_owned(), "-c".to_owned(), line.join(" ")];
            ConsoleCommand::Cli { place, argv, stdin: None, has_tty: false }
        }
        _ if is_redis(name) => ConsoleCommand::Unknown(Unknown::Redis(words.join(" "))),
        _ => ConsoleCommand::Unknown(Unknown::Program(name.clone())),
    }
}

fn docker(words: &[String], spec: &Spec) -> Result<ConsoleCommand, Failure> {
    let (call, scope) = (Invocation::parse(words)?, containers(spec));
    if let Some(lifecycle) = call.lifecycle_command(spec, &scope) {
        return lifecycle.map(ConsoleCommand::Lifecycle);
    }
    match call.verb {
        "ps" => call.table(spec, &scope).map(ConsoleCommand::List),
        "logs" => call.logs(spec, &scope).map(ConsoleCommand::Logs),
        "exec" => {
            // `docker compose exec` has a terminal unless it is told otherwise.
            let tty =
                if call.tool == DockerTool::Docker { call.has("tty") } else { !call.has("no-TTY") };
            call.exec(spec, &scope).map(|(ix, words)| in_container(ix, words, spec, tty))
        }
        "help" => Ok(ConsoleCommand::Help),
        "version" => Ok(ConsoleCommand::Output(call.version().into())),
        _ => Err(Failure::NotSimulated(call.title())),
    }
}

/// Parses a command that `docker exec` runs in a container.
fn in_container(ix: ContainerIx, words: &[String], spec: &Spec, tty: bool) -> ConsoleCommand {
    match of_words(words, spec, Place::Container(ix)) {
        ConsoleCommand::Cli { place, argv, stdin, has_tty } => {
            ConsoleCommand::Cli { place, argv, stdin, has_tty: has_tty && tty }
        }
        // Without a terminal a shell reads the end of its input at once.
        ConsoleCommand::Enter(_) if !tty => ConsoleCommand::Output(String::new()),
        ConsoleCommand::Unknown(Unknown::Redis(command)) => {
            let name = command.split(' ').next().unwrap_or_default();
            ConsoleCommand::Output(format!(
                "OCI runtime exec failed: exec failed: unable to start container process: exec: \
                 \"{name}\": executable file not found in $PATH: unknown\n"
            ))
        }
        other => other,
    }
}

/// Characters that make a line a script rather than one program with its arguments.
const SCRIPT_CHARS: [char; 8] = ['|', ';', '&', '$', '`', '\n', '<', '>'];

/// `sh -c "redis-cli ..."`, or a shell in a container.
fn script(words: &[String], spec: &Spec, place: Place) -> ConsoleCommand {
    match (words, place) {
        // More than one program is a script, which runs in the container as any other.
        ([flag, script, ..], Place::Container(_))
            if flag.starts_with('-') && flag.ends_with('c') && script.contains(SCRIPT_CHARS) =>
        {
            let argv = ["sh", "-c", script].map(str::to_owned).into();
            ConsoleCommand::Cli { place, argv, stdin: None, has_tty: false }
        }
        ([flag, script, ..], _) if flag.starts_with('-') && flag.ends_with('c') => {
            parse(script, spec, place)
                .map_or(ConsoleCommand::Output(String::new()), |line| line.command)
        }
        (_, Place::Container(ix)) => ConsoleCommand::Enter(ix),
        (_, Place::Host) => ConsoleCommand::Output(String::new()),
    }
}

fn redis_server(words: &[String], profile: slotlab_common::model::Profile) -> ConsoleCommand {
    match words {
        [flag, ..] if ["-v", "--version"].contains(&flag.as_str()) => {
            ConsoleCommand::Output(format!(
                "{} server v={} sha=00000000:0 malloc=jemalloc-5.2.1 bits=64 build=0\n",
                profile.product(),
                profile.version()
            ))
        }
        _ => ConsoleCommand::Unknown(Unknown::Docker("redis-server".into())),
    }
}

fn cat(words: &[String], at: Place) -> ConsoleCommand {
    let path = words.first().map(String::as_str).unwrap_or_default();
    match at {
        Place::Container(ix) if path.rsplit('/').next() == Some("nodes.conf") => {
            ConsoleCommand::NodesConf(ix)
        }
        _ => ConsoleCommand::Output(format!("cat: {path}: No such file or directory\n")),
    }
}

/// The output of `ls`: the files in a server's folder, or on the host those of the project.
fn ls(at: Place, spec: &Spec) -> ConsoleCommand {
    let Place::Container(ix) = at else {
        return ConsoleCommand::Output("docker-compose.yml\n".into());
    };
    let mut files = String::new();
    if let Some(Program::Server(server)) = spec.container(ix).map(|it| &it.program) {
        files += if server.config.appendonly { "appendonlydir  " } else { "" };
        files += "dump.rdb  ";
        files += if server.config.cluster_enabled { "nodes.conf" } else { "" };
    }
    ConsoleCommand::Output(files.trim_end().to_owned() + "\n")
}

/// The output of `hostname -i`: the container's IP address.
fn hostname(at: Place, spec: &Spec) -> ConsoleCommand {
    let address = match at {
        Place::Host => None,
        Place::Container(ix) => super::address::internal_address(spec, ix).map(|(ip, _)| ip),
    };
    ConsoleCommand::Output(address.map_or("localhost\n".into(), |ip| format!("{ip}\n")))
}

/// Whether Redis has a command of this name.
fn is_redis(name: &str) -> bool {
    let name = name.to_uppercase();
    let mut known = slotlab_client_tools::cli::help::commands();
    known.any(|command| command.name.split(' ').next() == Some(name.as_str()))
}
