//! Splits an article's commands and their output into words, and determines the server that each command goes to.

use crate::article::Command;
use crate::article::compare::is_omission;
use slotlab_common::model::pins::server_name::ServerName;

pub(super) const DEFAULT_PORT: u16 = 6379;
const LOCAL_HOSTS: [&str; 3] = ["127.0.0.1", "localhost", "host.docker.internal"];
/// The options of `docker exec` and `docker logs` that take a value.
const VALUE_OPTIONS: [&str; 8] = ["-e", "--env", "-u", "--user", "-w", "-n", "--tail", "--since"];

pub(super) struct Step<'a> {
    pub(super) words: Vec<&'a str>,
    /// The words of each line of output.
    pub(super) lines: Vec<Vec<&'a str>>,
    /// The container in which it runs, or whose log it prints. Empty on the host.
    pub(super) container: &'a str,
    pub(super) server: Option<ServerName>,
}

pub(super) fn read<'a>(commands: &[&'a Command]) -> Vec<Step<'a>> {
    let mut steps: Vec<Step> = Vec::new();
    let mut shell_container = "";
    for &command in commands {
        let lines = command.output.iter().map(|line| words(line)).collect();
        let mut step =
            Step { words: words(&command.text), lines, container: shell_container, server: None };
        let is_docker = step.has("docker") || step.has("docker-compose");
        if is_docker || step.has("exit") && command.target == "shell" {
            step.container =
                operand(step.after("exec")).or(operand(step.after("logs"))).unwrap_or("");
            let opens_shell = step.words.last().is_some_and(|it| it.ends_with("sh"));
            shell_container = if opens_shell { step.container } else { "" };
        }
        let previous = steps.last().and_then(|it| it.server.clone());
        let prompt =
            address(&command.target).or_else(|| Some(name("", command.target.parse().ok()?)));
        step.server = match prompt {
            // The prompt of a redis-cli in a container does not name the container.
            Some(prompt_server) => previous
                .filter(|it| prompt_server.host.is_empty() && it.port == prompt_server.port)
                .or(Some(prompt_server)),
            None if step.words.first().is_some_and(|it| it.eq_ignore_ascii_case("cluster")) => {
                previous
            }
            None => step.named_server(),
        };
        steps.push(step);
    }
    steps
}

impl<'a> Step<'a> {
    pub(super) fn has(&self, word: &str) -> bool {
        self.words.iter().any(|it| it.eq_ignore_ascii_case(word))
    }

    /// The words after this one, up to a pipe.
    pub(super) fn after(&self, word: &str) -> &[&'a str] {
        let rest = self.words.splitn(2, |it| *it == word).nth(1).unwrap_or_default();
        rest.split(|it| *it == "|").next().unwrap_or_default()
    }

    /// Whether the output is neither filtered nor shortened.
    pub(super) fn is_whole(&self) -> bool {
        !self.has("|") && !self.lines.iter().any(|line| is_omission(&line.join(" ")))
    }

    pub(super) fn is_refused(&self) -> bool {
        self.lines.first().is_some_and(|line| line.contains(&"ERR"))
    }

    /// The servers that a redirection or a role shows to be masters.
    pub(super) fn shown_masters(&self) -> Vec<ServerName> {
        let master = |line: &Vec<&str>| match line.as_slice() {
            [.., "located", "at", to] | [.., "MOVED", _, to] => address(to),
            ["role:master"] => self.server.clone(),
            [.., "master"] if self.has("role") => self.server.clone(),
            _ => None,
        };
        self.lines.iter().filter_map(master).collect()
    }

    /// The numbers in the command that may be ports, as in `cat 7001/nodes.conf`.
    pub(super) fn ports(&self) -> impl Iterator<Item = u16> {
        let numbers = self.words.iter().flat_map(|it| it.split(|c: char| !c.is_ascii_digit()));
        numbers.filter_map(|it| it.parse::<u16>().ok()).filter(|port| 1024 <= *port)
    }

    fn named_server(&self) -> Option<ServerName> {
        if self.has("--cluster") || self.container.contains('$') {
            return None;
        }
        if self.words.iter().any(|it| it.ends_with("-cli")) {
            let port = self.after("-p").first().map_or(Some(DEFAULT_PORT), |it| it.parse().ok())?;
            let host = self.after("-h").first().filter(|it| !LOCAL_HOSTS.contains(it));
            return Some(name(host.unwrap_or(&self.container), port));
        }
        if !self.container.is_empty() {
            return Some(ServerName { host: self.container.into(), port: None });
        }
        let logged = self.lines.iter().find_map(|line| match line.as_slice() {
            [.., "Port:", port] => port.parse().ok(),
            _ => line.last()?.strip_prefix("port=")?.trim_end_matches('.').parse().ok(),
        });
        Some(name("", logged.or_else(|| self.ports().next())?))
    }
}

fn words(line: &str) -> Vec<&str> {
    line.split_whitespace().map(|it| it.trim_matches(['"', '\'', ',', ';', '(', ')'])).collect()
}

/// The first word that is neither an option nor an option's value.
fn operand<'a>(words: &[&'a str]) -> Option<&'a str> {
    let is_value = |at: usize| 0 < at && VALUE_OPTIONS.contains(&words[at - 1]);
    (0..words.len()).find(|&at| !words[at].starts_with('-') && !is_value(at)).map(|at| words[at])
}

pub(super) fn name(host: &str, port: u16) -> ServerName {
    let host = if LOCAL_HOSTS.contains(&host) { "" } else { host };
    ServerName { host: host.into(), port: Some(port) }
}

/// Reads `host:port`, which a bus port or a colon may follow.
pub(super) fn address(word: &str) -> Option<ServerName> {
    let ipv4 = word.strip_prefix("::1:").map(|rest| format!("127.0.0.1:{rest}"));
    let word = ipv4.as_deref().unwrap_or(word);
    let (host, port) = word.split('@').next()?.trim_end_matches(':').split_once(':')?;
    Some(name(host, port.parse().ok()?))
}

/// Whether two names refer to one server. An equal port other than the default is enough, because a server has several
/// host names.
pub(super) fn is_same_server(a: &ServerName, b: &ServerName) -> bool {
    let is_ip = |it: &ServerName| it.host.parse::<std::net::Ipv4Addr>().is_ok();
    let has_own_port = a.port.is_some_and(|port| port != DEFAULT_PORT);
    a == b || a.port == b.port && has_own_port && !(is_ip(a) && is_ip(b))
}
