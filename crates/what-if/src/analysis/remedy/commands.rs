//! Formats a remedy as shell commands.
//!
//! The user's text appears only as quoted words or within a comment, and a password only as a variable.

use super::plan::{Line, Target, Word};
use super::{Names, Remedy};
use slotlab_common::i18n::{Lang, text};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::quote::for_shell;
use std::net::{IpAddr, Ipv4Addr};

/// A command for more nodes than this is written as a loop.
const MAX_REPEATS: usize = 3;

/// How the user reaches the nodes.
pub struct Shell<'a> {
    /// A node's host and port.
    pub address: &'a dyn Fn(ContainerIx) -> (String, u16),
    /// The name of its container, if commands go through Docker.
    pub container: &'a dyn Fn(ContainerIx) -> Option<String>,
}

impl Remedy {
    /// The shell lines that perform the remedy. A step without a command, such as starting a server without Docker,
    /// becomes a comment.
    pub fn commands(&self, lang: Lang, names: Names<'_>, shell: &Shell<'_>) -> Vec<String> {
        let comment = |part: &str, node: String| {
            let id = ["remedy-comment", part].join(".");
            format!(
                "# {}",
                text(lang, &id, &[("node", node.into())]).replace(char::is_control, " ")
            )
        };
        let (mut lines, mut needs_password) = (Vec::new(), false);
        for line in &self.plan.lines {
            match line {
                Line::Sleep(span) => lines.push(format!("sleep {}", span.0 / 1000)),
                Line::Container(verb, ix) => lines.push(match (shell.container)(*ix) {
                    Some(name) => format!("docker {verb} {}", for_shell(&name)),
                    None => comment(verb, names(*ix)),
                }),
                Line::Heal => lines.push(comment("heal", String::new())),
                Line::Meet(node, peer) => {
                    lines.push(comment("meet", format!("{} → {}", names(*node), names(*peer))));
                }
                Line::Cli(targets, words) => {
                    needs_password |= targets.iter().any(|it| it.has_password)
                        || words.iter().any(|it| matches!(it, Word::Password));
                    lines.extend(shell.lines(targets, words));
                }
            }
        }
        if needs_password {
            lines.insert(0, format!("# {}", text(lang, "remedy-comment", &[])));
        }
        lines
    }
}

impl Shell<'_> {
    fn lines(&self, targets: &[Target], words: &[Word]) -> Vec<String> {
        let is_like_first =
            |it: &Target| (self.container)(it.node).is_none() && it.user == targets[0].user;
        if MAX_REPEATS < targets.len() && targets.iter().all(is_like_first) {
            let nodes: Vec<String> = targets.iter().map(|it| self.host_and_port(it.node)).collect();
            let (nodes, arguments) = (nodes.join(" "), self.arguments(&targets[0], words));
            let cli = r#"redis-cli -h "${node%:*}" -p "${node##*:}""#;
            return vec![format!("for node in {nodes}; do {cli} {arguments}; done")];
        }
        let line = |it| format!("{} {}", self.cli(it, words), self.arguments(it, words));
        targets.iter().map(line).collect()
    }

    fn cli(&self, target: &Target, words: &[Word]) -> String {
        let (program, options) = match (self.container)(target.node) {
            Some(name) => {
                let variable = if target.has_password { "-e REDISCLI_AUTH " } else { "" };
                let (ip, port) = (*target.local.ip(), target.local.port());
                let host =
                    if ip == Ipv4Addr::LOCALHOST { String::new() } else { format!(" -h {ip}") };
                (
                    format!("docker exec {variable}{} redis-cli", for_shell(&name)),
                    format!("{host} -p {port}"),
                )
            }
            None => {
                let (host, port) = self.address_of(target.node);
                ("redis-cli".to_owned(), format!(" -h {} -p {port}", for_shell(&host)))
            }
        };
        let has_address = words.iter().any(|word| matches!(word, Word::OwnAddress));
        if has_address { program } else { program + &options }
    }

    fn arguments(&self, target: &Target, words: &[Word]) -> String {
        let is_inside = (self.container)(target.node).is_some();
        let word = |word: &Word| match word {
            Word::Text(text) => for_shell(text),
            Word::Password => "\"$REDISCLI_AUTH\"".to_owned(),
            Word::OwnAddress if is_inside => target.local.to_string(),
            Word::OwnAddress => self.host_and_port(target.node),
            Word::IpAndPort(_, address) if is_inside => {
                format!("{} {}", address.ip(), address.port())
            }
            Word::IpAndPort(peer, _) => match self.address_of(*peer) {
                (host, port) if host.parse::<IpAddr>().is_ok() => format!("{host} {port}"),
                // `CLUSTER MEET` takes no hostname, so resolve it first.
                (host, port) => format!(
                    "\"$(getent hosts {} | awk 'NR == 1 {{ print $1 }}')\" {port}",
                    for_shell(&host)
                ),
            },
        };
        let user = target.user.iter().map(|user| format!("--user {}", for_shell(user)));
        user.chain(words.iter().map(word)).collect::<Vec<_>>().join(" ")
    }

    fn address_of(&self, ix: ContainerIx) -> (String, u16) {
        let (host, port) = (self.address)(ix);
        (host.trim_matches(['[', ']']).to_owned(), port)
    }

    fn host_and_port(&self, ix: ContainerIx) -> String {
        let (host, port) = self.address_of(ix);
        for_shell(&format!("{host}:{port}"))
    }
}
