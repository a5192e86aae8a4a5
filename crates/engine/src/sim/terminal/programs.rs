//! Runs the programs that the shell does not implement itself because they need the world, such as `redis-cli`,
//! `docker` and `ps`.

use super::docker::Context;
use super::files::absolute;
use super::{Failure, Outcome, Spawn};
use crate::sim::World;
use crate::sim::entry::Log;
use crate::sim::ids::ClientId;
use slotlab_client_tools::cli::Note;
use slotlab_client_tools::shell::program;
use slotlab_common::model::Spec;
use slotlab_common::model::action::Place;
use slotlab_common::model::profile::Section;
use std::net::Ipv4Addr;

/// Programs that set up a real machine. They are skipped, and the script continues.
const SETUP_PROGRAMS: [&str; 11] = [
    "apt-get",
    "apt",
    "apk",
    "yum",
    "dnf",
    "brew",
    "gem",
    "pip",
    "sysctl",
    "ulimit",
    "firewall-cmd",
];

/// The host's address in its local network, unless the project names another.
const HOST_ADDRESS: Ipv4Addr = Ipv4Addr::new(192, 168, 0, 10);

const SERVER_VERSION: &str =
    "Redis server v=7.0.15 sha=00000000:0 malloc=jemalloc-5.2.1 bits=64 build=0\n";

impl World {
    /// Runs the program that a script is waiting for. `name` is the command name as the shell saw it.
    pub(super) fn run_program(
        &mut self,
        client: ClientId,
        at: Place,
        name: &str,
        log: &mut dyn Log,
    ) -> Option<Outcome> {
        if at == Place::Host {
            self.save_files(client);
        }
        let job = self.job_mut(client)?;
        let call = job.run.call().clone();
        let (session, data_files) = (job.run.session().clone(), job.data_files.clone());
        let cx = Context { client, call, session, data_files, tty: job.tty };
        let args = cx.call.argv.get(1..).unwrap_or_default();
        let outcome = match (program(name), at) {
            ("redis-cli", _) => Ok(Outcome::Spawn(Spawn {
                at,
                argv: cx.call.argv.clone(),
                input: cx.call.input.clone(),
                tty: cx.tty && cx.call.to_terminal[0],
                variables: cx.call.variables.clone(),
                folder: None,
                ends_container: None,
            })),
            ("read", _) => Ok(Outcome::Prompt(args.concat())),
            ("clear", _) => Ok(Outcome::with_output("\x1b[H\x1b[2J")),
            ("redis-server", _)
                if args.first().is_some_and(|flag| flag == "-v" || flag == "--version") =>
            {
                let profile = self.spec.tool_profile(at);
                Ok(Outcome::with_output(&profile.translate_text(Section::Server, SERVER_VERSION)))
            }
            ("hostname", Place::Host) => Ok(self.print_host_address()),
            ("ipconfig", Place::Host) if args.first().is_some_and(|verb| verb == "getifaddr") => {
                Ok(self.print_host_address())
            }
            ("redis-server", Place::Host) => self.run_host_server(&cx, log),
            ("docker" | "docker-compose", Place::Host) => self.run_docker(&cx, log),
            ("docker" | "docker-compose", Place::Container(_)) => {
                Err(Failure::Error(format!("bash: {name}: command not found")))
            }
            (name @ ("ps" | "pgrep" | "pidof" | "kill" | "pkill" | "killall"), _) => {
                self.process_tool(client, at, name, args, log)
            }
            (name, _) if SETUP_PROGRAMS.contains(&name) => {
                if name != "ulimit" {
                    self.note_unsupported(client, name);
                }
                Ok(Outcome::note(Note::new("shell-note-skipped", &[("line", name)])))
            }
            // The shell knows this program, but not the option or construct that was used.
            (name, _) if slotlab_client_tools::shell::is_program(name) => {
                Err(Failure::NotSimulated(cx.call.argv.join(" ")))
            }
            _ => self
                .article_host()
                .and_then(|_| skipped_in_article(name, &cx))
                .ok_or_else(|| Failure::NotSimulated(name.to_owned())),
        };
        if let Err(Failure::NotSimulated(what)) = &outcome {
            if let Some(procedure) = self.running_procedure(client) {
                procedure.unsupported_args.clone_from(&cx.call.argv);
            }
            self.note_unsupported(client, what);
        }
        Some(outcome.unwrap_or_else(Outcome::from))
    }

    fn print_host_address(&mut self) -> Outcome {
        if self.spec.host_addresses.is_empty() {
            let address = self.article_host().and_then(|it| it.address).unwrap_or(HOST_ADDRESS);
            self.replace_spec(Spec { host_addresses: vec![address], ..Spec::clone(&self.spec) });
        }
        Outcome::with_output(&format!("{}\n", self.spec.host_addresses[0]))
    }
}

/// Skips, with a note, a step of an article that has no effect in the simulation. `None` for any other command.
#[inline(never)]
fn skipped_in_article(name: &str, cx: &Context) -> Option<Outcome> {
    let words: Vec<&str> =
        cx.call.argv.iter().skip(1).map(|it| it.trim_end_matches(".service")).collect();
    let exists = |path: &str| cx.session.files().contains_key(&absolute(&cx.call.folder, path));
    Some(Outcome::note(match (name, &words[..]) {
        ("vi" | "vim" | "nvim" | "nano" | "gedit" | "code", &[path]) if exists(path) => {
            Note::new("shell-note-editor", &[("path", path)])
        }
        ("systemctl", ["stop" | "disable", "firewalld"] | ["start" | "enable", "docker"])
        | ("ufw", ["allow" | "disable", ..])
        | ("setenforce", ["0"]) => {
            Note::new("shell-note-skipped", &[("line", &cx.call.argv.join(" "))])
        }
        _ => return None,
    }))
}
