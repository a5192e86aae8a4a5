//! Determines which server a pasted command was sent to, from its prompt, its options or a heading.

use super::words;
use crate::shell::prompt::{Prompt, split_prompt};

pub(super) const DEFAULT_PORT: u16 = 6379;

/// The server that a command was sent to. Any part may be missing.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Origin {
    pub(super) host: Option<String>,
    pub(super) port: Option<u16>,
    /// The arguments of `exec` or `ssh`, one of which names the pod, container or machine.
    pub(super) places: Vec<String>,
}

impl Origin {
    /// Parses a line with a redis-cli command or prompt.
    pub(super) fn of_command(line: &str) -> Option<Origin> {
        let Some((before, args)) = line.split_once("-cli ") else {
            return match line.contains('>').then(|| split_prompt(line, false))?? {
                (Prompt::Redis(address), _) => Some(Origin::at(address)),
                _ => None,
            };
        };
        let option = |name: &str| {
            let value = args.split_whitespace().skip_while(|it| *it != name).nth(1)?;
            Some(value.trim_matches(['"', '\'']))
        };
        if let Some(uri) = option("-u") {
            let address = uri.rsplit_once('@').or(uri.split_once("//")).map_or(uri, |it| it.1);
            return Some(Origin::at(address.split('/').next()?));
        }
        let host = option("-h").map(str::to_owned);
        let port = option("-p").map_or(Some(DEFAULT_PORT), |it| it.parse().ok());
        let places = before.split_whitespace().skip_while(|it| !["exec", "ssh"].contains(it));
        // With a host, the client may have asked another pod.
        let places = places.skip(1).take_while(|it| *it != "--" && host.is_none());
        let places = places.filter_map(|it| it.rsplit(['/', '@']).next()).map(Into::into).collect();
        Some(Origin { host, port, places })
    }

    /// Parses a heading that a loop prints before each reply, such as `10.0.0.1:6379`, `== 7001 ==` or `--- cache-1`.
    pub(super) fn of_heading(line: &str) -> Option<Origin> {
        const MARKS: [char; 8] = ['=', '-', '#', '*', '>', '<', ':', ' '];
        let name = line.trim_matches(MARKS);
        let is_marked = name.len() < line.len() || name.contains('.') && words::is_address(name);
        let is_plain = name.chars().all(|c| c.is_ascii_alphanumeric() || "-.:".contains(c));
        (is_marked && is_plain && name.contains(|c: char| c.is_ascii_digit()))
            .then(|| Origin::at(name))
    }

    /// `host:port`, or either alone.
    pub(super) fn at(address: &str) -> Origin {
        let (host, port) = address.rsplit_once(':').unwrap_or(("", address));
        let port = port.parse().ok();
        let host = if port.is_some() { host.trim_matches(['[', ']']) } else { address };
        Origin { host: (!host.is_empty()).then(|| host.into()), port, places: Vec::new() }
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.host.iter().chain(&self.places).map(String::as_str)
    }
}
