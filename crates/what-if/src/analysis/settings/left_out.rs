//! Checks the directives that are not applied to a copy of the cluster. Some rule out a verdict, and others must be
//! mentioned with it.

use super::directives::{is_listed, key};
use crate::analysis::{Cluster, Error, listing};
use crate::redact::conf_text::words;
use slotlab_client_tools::compose::gaps::REQUIRED_COMMANDS;
use slotlab_common::i18n::{Lang, text};
use std::net::IpAddr;

/// Patterns of the left-out directives whose value can keep real servers from working together.
const QUALIFYING: &str = "bind bind-source-addr cluster-announce-*ip* cluster-announce-*port \
    cluster-announce-hostname *-announce-ip *-announce-port loadmodule rename-command";

impl Cluster {
    /// The left-out directives that a headline must name.
    pub(in crate::analysis) fn unchecked_directives(&self) -> Vec<&str> {
        self.ignored.iter().map(String::as_str).filter(|name| is_listed(QUALIFYING, name)).collect()
    }

    /// Fails at the first of the applied `settings` with which real servers would not form this cluster.
    pub(super) fn check_left_out(
        &self,
        settings: &[(String, String)],
    ) -> Result<(), (usize, Error)> {
        let keys: Vec<String> =
            settings.iter().map(|(name, value)| key(&name.trim().to_lowercase(), value)).collect();
        for (index, ((name, value), key)) in settings.iter().zip(&keys).enumerate() {
            let args = words(&value.to_lowercase()).unwrap_or_default();
            let first = args.first().map_or("", String::as_str);
            let id = match key.as_str() {
                "rename-command" if REQUIRED_COMMANDS.contains(&&*first.to_uppercase()) => {
                    "what-if-differs-renamed"
                }
                _ if keys[index + 1..].contains(key) => continue,
                "replicaof" | "slaveof" if first != "no" => "what-if-differs-no-cluster",
                "cluster-enabled" if first == "no" => "what-if-differs-no-cluster",
                "port" if first == "0" && keys.iter().all(|it| it != "tls-port") => {
                    "what-if-differs-no-cluster"
                }
                _ if self.is_local_only(key, &args) && self.has_remote_nodes() => {
                    "what-if-differs-local-only"
                }
                _ => continue,
            };
            let args = [
                ("command", first.to_uppercase().into()),
                ("line", format!("{} {}", name.trim(), value.trim()).into()),
            ];
            return Err((
                index,
                Error::InputMismatch(Lang::ALL.map(|it| text(it, id, &args)).into()),
            ));
        }
        Ok(())
    }

    /// Whether a server with this directive can only be used from its own machine.
    fn is_local_only(&self, key: &str, args: &[String]) -> bool {
        match key {
            "bind" | "bind-source-addr" | "cluster-announce-ip" => {
                !args.is_empty() && args.iter().all(|it| is_loopback(it))
            }
            "protected-mode" => args == ["yes"] && self.configs().any(|it| it.users()[0].nopass),
            _ => false,
        }
    }

    fn has_remote_nodes(&self) -> bool {
        let namespace = |ix| self.spec.container(ix).map(|it| it.namespace);
        self.members.iter().any(|member| match listing::address(&self.spec, member.ix) {
            Some((host, _)) => !is_loopback(&host),
            None => namespace(member.ix) != namespace(self.members[0].ix),
        })
    }
}

/// Whether a host is a loopback address. A leading dash, with which `bind` marks an optional address, is ignored.
fn is_loopback(host: &str) -> bool {
    let host = host.trim_start_matches('-').trim_matches(['[', ']']);
    host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
}
