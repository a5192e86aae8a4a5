//! Dispatches the subcommands of `redis-cli --cluster` by name, and checks their number of arguments.
//!
//! In Redis: `clusterManagerCommands`, `validateClusterManagerCommand`, `getClusterHostFromCmdArgs`.

use super::findings::Fix;
use super::load::parse_address;
use super::shell::{Job, ManagerIo};
use super::{
    add_node, backup, call, check, create, del_node, import, info, rebalance, reshard, set_timeout,
};
use crate::cli::args::{Options, PASSWORD_WARNING, atoi};
use crate::cli::io::{CliAnswer, Request};
use crate::cli::replay_log::Flow;
use std::sync::Arc;

/// The text of `redis-cli --cluster help`.
const HELP: &str = include_str!("help.txt");
/// The error for an invalid address.
pub const INVALID_HOST: &str = "[ERR] Invalid arguments: you need to pass either a valid address \
                                (ie. 120.0.0.1:7000) or space separated IP and port (ie. 120.0.0.1 \
                                7000)\n";

/// The number of arguments that a subcommand takes.
enum Arity {
    Exactly(usize),
    AtLeast(usize),
}

/// A subcommand. `run` returns the exit code.
struct Command {
    name: &'static str,
    arity: Arity,
    run: fn(&mut ManagerIo) -> Flow<i32>,
}

const COMMANDS: [Command; 13] = [
    Command { name: "create", arity: Arity::AtLeast(2), run: create::create },
    Command { name: "check", arity: Arity::AtLeast(1), run: |sh| check::command(sh, Fix::No) },
    Command { name: "info", arity: Arity::AtLeast(1), run: info::command },
    Command { name: "fix", arity: Arity::AtLeast(1), run: |sh| check::command(sh, Fix::Yes) },
    Command { name: "reshard", arity: Arity::AtLeast(1), run: reshard::command },
    Command { name: "rebalance", arity: Arity::AtLeast(1), run: rebalance::command },
    Command { name: "add-node", arity: Arity::Exactly(2), run: add_node::command },
    Command { name: "del-node", arity: Arity::Exactly(2), run: del_node::command },
    Command { name: "call", arity: Arity::AtLeast(2), run: call::command },
    Command { name: "set-timeout", arity: Arity::Exactly(2), run: set_timeout::command },
    Command { name: "import", arity: Arity::Exactly(1), run: import::command },
    Command { name: "backup", arity: Arity::Exactly(2), run: backup::command },
    Command { name: "help", arity: Arity::AtLeast(0), run: help },
];

/// Runs the subcommand, after prompting for the import source's password if that was requested.
pub fn run(io: &mut ManagerIo) -> Flow<i32> {
    if !io.job.options.cluster_options.from_askpass {
        return run_command(io);
    }
    let prompt = "Please input import source node password: ".to_owned();
    let answer = io.replay_log.request(Request::ReadLine { prompt })?;
    let mut options = Options::clone(&io.job.options);
    if let CliAnswer::Line(Some(line)) = answer {
        let password = String::from_utf8_lossy(&line).into_owned();
        options.cluster_options.from_pass = Some(password);
    }
    let job = Job { options: Arc::new(options), ..io.job.clone() };
    run_command(&mut ManagerIo { job: &job, replay_log: io.replay_log })
}

fn run_command(io: &mut ManagerIo) -> Flow<i32> {
    let options = &io.job.options;
    if options.auth.is_some() && options.warns_about_auth {
        io.replay_log.print_stderr(PASSWORD_WARNING);
    }
    let name = options.cluster.as_ref().map_or("", |command| command.name.as_str());
    let Some(command) = COMMANDS.iter().find(|command| command.name == name) else {
        io.replay_log.print_stderr("Unknown --cluster subcommand\n");
        return Ok(1);
    };
    let count = io.job.cluster_args().len();
    let fits = match command.arity {
        Arity::Exactly(words) => count == words,
        Arity::AtLeast(words) => count >= words,
    };
    if !fits {
        io.replay_log
            .print_stderr("[ERR] Wrong number of arguments for specified --cluster sub command\n");
        return Ok(1);
    }
    (command.run)(io)
}

fn help(io: &mut ManagerIo) -> Flow<i32> {
    let text: String = HELP.split_inclusive('\n').map(|line| io.replay_log.reword(line)).collect();
    io.plain(text);
    Ok(1)
}

impl Job {
    /// The arguments of the subcommand.
    pub fn cluster_args(&self) -> &[String] {
        self.options.cluster.as_ref().map_or(&[], |command| &command.args)
    }
}

impl ManagerIo<'_> {
    /// Parses the entry node's address from `host:port` or `host port`. Exits if it is invalid.
    pub fn entry_address(&mut self, words: &[String]) -> Flow<(String, i32)> {
        let entry = match words {
            [address] => parse_address(address),
            [host, port, ..] => Some((host.as_str(), atoi(port))),
            [] => None,
        };
        match entry.filter(|(host, port)| !host.is_empty() && *port != 0) {
            Some((host, port)) => Ok((host.to_owned(), port)),
            None => {
                self.replay_log.print_stderr(INVALID_HOST);
                self.exit(1)
            }
        }
    }
}
